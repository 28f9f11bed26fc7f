/** The frame does not depend on where a batch of rows ended. */
import { expect, test } from 'vitest';
import { freshScenario, SECOND } from '../../src/sim/index.ts';
import { openInlineRun } from '../ui/inlineRun.ts';

test('a vote request is known to be lost, also if a batch ended at the instant of its arrival', async () => {
  const journal = [1, 2].map((member, order) => ({ at: 0, order, action: { type: 'crash', member } as const }));
  const open = (until: number) => openInlineRun({ ...freshScenario(3, 1), electionTimeouts: { 3: [10] } }, journal, until);
  const end = 1.5 * SECOND;
  const whole = open(end);
  const lostVotes = whole.frame().members[2]?.lostVotes ?? [];
  whole.seek(lostVotes[0]?.sentAt ?? 0);
  const split = open(whole.frame().flights[0]?.arrivesAt ?? 0);
  await split.advanceTo(end);
  expect(lostVotes).toHaveLength(2);
  expect(split.frame().members[2]?.lostVotes).toEqual(lostVotes);
});
