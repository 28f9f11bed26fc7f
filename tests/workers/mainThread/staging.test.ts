// @vitest-environment happy-dom
/** Pending faults in the drawn frame, the held clock, and Again, with the page's consoles and simulated animation frames. */
import { describe, expect, it, vi } from 'vitest';
import { freshScenario, MILLISECOND, SECOND } from '../../../src/sim/index.ts';
import { createAppServices } from '../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { openInlineRun } from '../../ui/inlineRun.ts';
import { consolesOf } from '../../ui/learn/tutorial/inlineApp.ts';

function open() {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  const run = openInlineRun(freshScenario(5, 1), [], 4 * SECOND);
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const { submit, shell } = consolesOf(app).getState();
  let nowMs = 0;
  /** Animates for this many real seconds, or until playback pauses. Returns the speed of each frame. */
  async function animate(seconds: number): Promise<number[]> {
    const speeds: number[] = [];
    while (speeds.length < seconds * 20 && run.state().playing) {
      while (shell(1)?.isBusy()) await new Promise((resolve) => setImmediate(resolve));
      nowMs += 50;
      run.animate(nowMs);
      speeds.push(run.state().factor);
    }
    return speeds;
  }
  return { app, run, submit, animate, leader: run.frame().lastLeader };
}

describe('while paused', () => {
  it('a crash is drawn and published, but is in neither the frame nor the journal, and Undo withdraws it', () => {
    const { app, run, leader } = open();
    const healths = () => [run.frame(), run.drawnFrame(), run.publishedFrame()].map(({ members }) => members[leader - 1]?.health);
    app.actions.stop(leader);
    expect(healths()).toEqual(['up', 'stopped', 'stopped']);
    run.seek(3.9 * SECOND);
    expect(healths()).toEqual(['up', 'up', 'up']);
    run.backToLive();
    expect(healths()).toEqual(['up', 'stopped', 'stopped']);
    app.actions.undo();
    expect(healths()).toEqual(['up', 'up', 'up']);
    expect(run.journal()).toEqual([]);
  });

  it('a start waits for Play', () => {
    const { app, run } = open();
    app.actions.stop(2);
    app.actions.start(2);
    expect(run.drawnFrame().members[1]?.health).toBe('stopped');
  });
});

it('a held clock stands still at a fixed speed, and runs its faults afterwards', async () => {
  const { app, run, animate } = open();
  run.setSpeed(1);
  run.play();
  run.holdClock(true);
  app.actions.stop(2);
  await animate(1);
  expect([run.live(), run.journal(), run.publishedFrame().members[1]?.health]).toEqual([4 * SECOND, [], 'stopped']);
  run.holdClock(false);
  await animate(1);
  expect(run.journal()).toMatchObject([{ at: 4 * SECOND, action: { type: 'crash' } }]);
  expect(run.live()).toBeGreaterThan(4.9 * SECOND);
});

describe('Again', () => {
  it('replays a put at half the automatic speed and the idle time at its own, pauses at live, and repeats', async () => {
    const { run, submit, animate } = open();
    expect(run.replayLastAction()).toBe(false);
    run.setSpeed(1);
    run.play();
    submit(1, 'put a 1');
    await animate(0.3);
    const [live, from] = [run.live(), (run.journal()[0]?.at ?? 0) - run.frame().timing.slowestStep];
    for (let i = 0; i < 2; i++) {
      run.replayLastAction();
      await animate(0.5);
      run.replayLastAction();
      expect(run.playhead()).toBe(from);
      const speeds = await animate(30);
      expect([Math.min(...speeds), Math.max(...speeds.slice(0, -1))]).toEqual([1 / 100, 1 / 10]);
      expect([run.playhead(), run.live()]).toEqual([live, live]);
      expect(run.state()).toMatchObject({ playing: false, atLive: true, speed: 1, factor: 1 });
    }
  });

  it('ends where the playhead was in the past', async () => {
    const { app, run, animate } = open();
    run.play();
    app.actions.stop(2);
    await run.advanceTo(5 * SECOND);
    run.seek(4_050 * MILLISECOND);
    run.replayLastAction();
    await animate(30);
    expect([run.playhead(), run.state().playing]).toEqual([4_050 * MILLISECOND, false]);
  });

  it("goes to a lock's first request, past its keep-alives, the workload and chaos", async () => {
    const { run, submit, animate } = open();
    run.setSpeed(1);
    run.play();
    submit(1, 'lock --ttl 3 job');
    await animate(1);
    run.act({ type: 'workload', rate: 1, reads: 0, keys: 1 });
    run.schedule([{ at: 6 * SECOND, action: { type: 'crash', member: 5 } }]);
    await animate(3);
    const journal = run.journal();
    expect(journal.map(({ action }) => (action.type === 'call' ? action.request.type : action.type))).toEqual(
      expect.arrayContaining(['leaseGrant', 'txn', 'leaseKeepAlive', 'workload', 'crash']),
    );
    run.replayLastAction();
    expect(run.playhead()).toBe((journal[0]?.at ?? 0) - run.frame().timing.slowestStep);
  });
});
