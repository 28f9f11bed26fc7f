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
import { seedsOf } from '../../scale.ts';
import { openInlineRun, put } from '../inlineRun.ts';

it('an entry survives if its follower times out first, and the next is lost if another does', async () => {
  for (const seed of seedsOf(12)) {
    const offsetMs = (37 * seed) % 100;
    const run = openInlineRun(defaultScenario(seed), [], 5 * SECOND + offsetMs * MILLISECOND, { actsAtOnce: false });
    for (const [round, value] of ['survives', 'lost'].entries()) {
      const { lastLeader } = run.frame();
      run.act(put(round + 1, 1, 'k', value));
      await sendEntry(run);
      const copies = run.frame().flights.filter(({ kind }) => kind === 'append');
      expect(
        copies.filter((copy) => Math.abs(progressOf(copy, run.playhead()) - 0.5) < 0.2),
        `seed ${seed}`,
      ).toHaveLength(4);
      for (const { id, from, to } of copies.toSpliced(seed % 4, 1))
        run.act({ type: 'dropMessage', links: [[from, to]], message: 'MsgApp', id });
      const first = copies[(seed + round * (1 + (seed % 3))) % 4]?.to ?? 0;
      run.act({ type: 'crash', member: lastLeader });
      run.act({ type: 'timeoutFirst', member: first });
      await run.advanceTo(run.live() + 2 * SECOND);
      run.act({ type: 'restart', member: lastLeader });
      await run.advanceTo(run.live() + 400 * MILLISECOND);
      const frame = run.frame();
      const values = frame.members.map((member) => appliedValue(frame, member, 'k').value);
      expect([frame.lastLeader, values], `seed ${seed}`).toEqual([first, Array(5).fill('survives')]);
    }
    run.dispose();
  }
});
