// @vitest-environment happy-dom
/**
 * The real time that commands take at automatic speed, with the page's consoles and simulated animation frames.
 *
 * @module-tag long
 */
import { describe, expect, it, vi } from 'vitest';
import { freshScenario, SECOND } from '../../../src/sim/index.ts';
import { createAppServices } from '../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { highestTermLeader } from '../../../src/view/index.ts';
import type { RunAnnotations } from '../../../src/workers/index.ts';
import { openInlineRun, put } from '../../ui/inlineRun.ts';
import { consolesOf, printed } from '../../ui/learn/tutorial/inlineApp.ts';

const FRAME_MS = 50;
const SLOW = 1 / 50;
const IDLE = 1 / 10;
const LOOP = 'for i in $(seq 30); do etcdctl put k$i v; done';
const PASTE = 'put k v\n'.repeat(30);

function open(journal: Parameters<typeof openInlineRun>[1] = []) {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  const run = openInlineRun(freshScenario(5, 1), journal, 4 * SECOND);
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const { add, setMember, submit, shell } = consolesOf(app).getState();
  add();
  setMember(2, 2);
  let nowMs = 0;
  run.play();

  /** Plays for this many real seconds, or until `isDone`. Returns the speed of each frame. */
  async function play(seconds: number, isDone = () => false): Promise<number[]> {
    const speeds: number[] = [];
    while (speeds.length * FRAME_MS < seconds * 1000 && !isDone()) {
      while (shell(1)?.isBusy() || shell(2)?.isBusy()) await new Promise((resolve) => setImmediate(resolve));
      nowMs += FRAME_MS;
      const { revision } = run.state();
      run.animate(nowMs);
      speeds.push(run.state().factor);
      // The historian answers in order, so this awaits the clock's own query, which follows a change in the frame or the speed.
      const hasChanged = run.state().revision !== revision || speeds.at(-1) !== speeds.at(-2);
      if (hasChanged && run.frame().callIndex.leaseEntries.size > 0) await run.query('leases', run.live());
    }
    return speeds;
  }
  const isFree = (client = 1) => shell(client)?.state().running === undefined;
  function enter(text: string, client = 1): Promise<number[]> {
    submit(client, text);
    return play(30, () => isFree(client));
  }
  async function grant(ttl: number): Promise<string> {
    await enter(`lease grant ${ttl}`);
    return /lease (\w+) granted/.exec(printed(app))?.[1] ?? '';
  }
  const count = (line: string) =>
    printed(app)
      .split('\n')
      .filter((each) => each === line).length;
  return { app, run, shell, submit, play, isFree, enter, grant, count, seconds: () => nowMs / 1000 };
}

type Page = ReturnType<typeof open>;

const fastest = (speeds: readonly number[]) => Math.max(...speeds);
const slowest = (speeds: readonly number[]) => Math.min(...speeds);

describe('scripts', () => {
  it.each([
    ['a loop', LOOP],
    ['a paste', PASTE],
    ['a paste that needs the shell', `echo a | cat\n${PASTE}`],
    ['a background job', `${LOOP} &`],
  ])('%s shows its first put slowly, and ends 30 within 10 s beside a watch', async (_, text) => {
    const { run, submit, play, enter, count } = open();
    submit(2, 'watch k --prefix');
    submit(1, text);
    expect(fastest(await play(3, () => count('OK') === 1))).toBeLessThan(IDLE);
    await play(7, () => count('OK') === 30);
    expect([count('OK'), run.state().isScriptSpedUp]).toEqual([30, true]);
    expect((await play(1)).at(-1)).toBe(IDLE);
    expect(fastest(await enter('put a b'))).toBeLessThan(IDLE);
    expect(openInlineRun(run.scenario, run.journal(), run.live()).traceHash()).toBe(run.traceHash());
  });

  it('single commands stay slow: with several requests, in a pipe, or typed ahead', async () => {
    const { submit, enter } = open();
    submit(1, 'lock job echo done');
    submit(1, 'etcdctl get a | cat');
    expect(fastest(await enter('put a b'))).toBeLessThan(IDLE);
  });

  it.each([PASTE + PASTE, 'sleep 20'])('a command, a fault and an election slow it down (%#)', async (text) => {
    const { run, submit, play, enter, isFree } = open();
    const leader = () => highestTermLeader(run.frame())?.ordinal ?? 0;
    const speedUp = async () => expect(fastest(await play(8, () => run.state().factor === 1))).toBe(1);
    submit(1, text);
    await speedUp();
    expect(fastest(await enter('get a', 2))).toBeLessThan(IDLE);
    await speedUp();
    run.act({ type: 'crash', member: leader() === 5 ? 4 : 5 });
    expect(fastest(await play(0.6))).toBeLessThanOrEqual(IDLE);
    await speedUp();
    run.act({ type: 'crash', member: leader() });
    await play(9, () => run.frame().flights.some(({ kind }) => kind === 'vote'));
    const election = await play(5, () => leader() !== 0);
    expect([slowest(election), fastest(election) < IDLE, isFree()]).toEqual([SLOW, true, false]);
  });
});

it.each(['sleep 5', 'sleep 2; sleep 3'])('`%s` takes 5 to 7 s, also beside a held lock', async (text) => {
  const { submit, play, enter, seconds } = open();
  submit(2, 'lock --ttl 2 job');
  expect(fastest(await play(10))).toBe(IDLE);
  await enter(text);
  expect(seconds() - 10).toBeGreaterThanOrEqual(5);
  expect(seconds() - 10).toBeLessThan(7);
});

it.each([
  ['endpoint status --cluster', 3],
  ['defrag --cluster', 3],
  // This command also reads and writes through Raft.
  ['endpoint health --cluster', 8],
])('`%s` gets one reading time for all its requests, and ends within %d s', async (text, limit) => {
  const { enter, seconds } = open();
  await enter(text);
  expect(seconds()).toBeLessThan(limit);
});

it('`sleep` under a lock runs in real time', async () => {
  expect(fastest(await open().enter('lock job sleep 3'))).toBe(1);
});

describe('leases', () => {
  it('a key with a lease of 10 s is gone within 20 s of the grant, and its revocation is shown slowly', async () => {
    const { submit, play, enter, grant, count, seconds } = open();
    submit(2, 'watch k');
    await enter(`put k v --lease=${await grant(10)}`);
    const speeds = await play(20, () => count('DELETE') === 1);
    expect(seconds()).toBeLessThan(20);
    expect(fastest(speeds)).toBe(1);
    expect(fastest(speeds.slice(-20))).toBeLessThan(IDLE);
    expect(fastest(await play(3))).toBe(IDLE);
  });

  it('a lease counts only while it has keys, nobody renews it and nobody types', async () => {
    const { run, shell, submit, play, enter, grant } = open();
    const id = await grant(60);
    expect(fastest(await play(3))).toBe(IDLE);
    await enter(`put k v --lease=${id}`);
    expect(fastest(await play(3))).toBe(1);
    const before = run.live();
    run.setTyping(true);
    await play(1);
    expect(run.live()).toBe(before);
    run.setTyping(false);
    submit(2, `lease keep-alive ${id}`);
    expect(fastest(await play(5))).toBe(IDLE);
    shell(2)?.interrupt();
    expect(fastest(await play(3))).toBe(1);
    await enter('del k');
    expect(fastest(await play(3))).toBe(IDLE);
  });

  it('a lease with more than a minute left does not count', async () => {
    const { play, enter, grant } = open();
    await enter(`put k v --lease=${await grant(62)}`);
    expect(fastest(await play(3))).toBe(IDLE);
  });

  it('the lease of a paused lock holder counts', async () => {
    const { run, submit, play } = open();
    submit(1, 'lock job');
    await play(6);
    run.act({ type: 'pauseClient', client: 1 });
    expect(fastest(await play(10))).toBe(1);
  });
});

describe('scripts, `sleep` and leases do not change the speed', () => {
  async function fastestIn({ submit, play, enter, grant }: Page): Promise<number> {
    await enter(`put k v --lease=${await grant(10)}`);
    submit(1, 'put a 1\nput a 2\nsleep 5');
    return fastest(await play(10));
  }
  // Only the times of the annotations are read.
  const annotate =
    (part: object) =>
    ({ run }: Page) =>
      run.setAnnotations({ ...run.state().annotations, ...part } as RunAnnotations);

  it.each<[string, (page: Page) => void]>([
    ['in a lesson', ({ app }) => app.runs.getState().setActivity({ type: 'lesson', where: 'branch' })],
    ['in a scene’s task', ({ app }) => app.runs.getState().setActivity({ type: 'scene', task: 'leaseEnding' })],
    ['in a challenge', annotate({ challenge: { at: 0, text: { en: '', zh: '' }, allowed: [] } })],
    ['before a note', annotate({ marks: [{ at: 60 * SECOND }] })],
    ['at a fixed speed', ({ run }) => run.setSpeed(IDLE)],
  ])('%s', async (_, prepare) => {
    const page = open();
    prepare(page);
    expect(await fastestIn(page)).toBe(IDLE);
  });

  it('before a recorded action', async () => {
    expect(await fastestIn(open([{ at: 60 * SECOND, order: 0, action: put(1, 1, 'a', 'b') }]))).toBe(IDLE);
  });
});
