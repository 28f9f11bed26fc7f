/**
 * The third demo of docs/guide/teach.md, paused at any moment of a heartbeat interval.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../src/sim/index.ts';
import { sendEntry } from '../../../src/ui/core/actions/sendEntry.ts';
import { appliedValue, progressOf } from '../../../src/view/index.ts';
import { defaultScenario } from '../../../src/workers/index.ts';
import { openInlineRun, put } from '../inlineRun.ts';

it.each([
  ['survives if its follower', 0, 'v'],
  ['is lost if another follower', 1, undefined],
])('on 100 seeds, the entry %s times out first', async (_, offset, value) => {
  for (let seed = 1; seed <= 100; seed++) {
    const run = openInlineRun(defaultScenario(seed), [], 5 * SECOND + seed * MILLISECOND, { actsAtOnce: false });
    run.act(put(1, 1, 'k', 'v'));
    await sendEntry(run);
    const copies = run.frame().flights.filter(({ kind }) => kind === 'append');
    expect(
      copies.map((copy) => Math.abs(progressOf(copy, run.playhead()) - 0.5) < 0.2),
      `seed ${seed}`,
    ).toEqual([true, true, true, true]);
    for (const { id, from, to } of copies.toSpliced(seed % 4, 1))
      run.act({ type: 'dropMessage', links: [[from, to]], message: 'MsgApp', id });
    const first = copies[(seed + offset * (1 + (seed % 3))) % 4]?.to ?? 0;
    run.act({ type: 'crash', member: run.frame().lastLeader });
    run.act({ type: 'timeoutFirst', member: first });
    await run.advanceTo(run.live() + 2 * SECOND);
    const frame = run.frame();
    const values = frame.members.filter(({ health }) => health === 'up').map((member) => appliedValue(frame, member, 'k').value);
    expect([frame.lastLeader, values], `seed ${seed}`).toEqual([first, Array(4).fill(value)]);
    run.dispose();
  }
});
