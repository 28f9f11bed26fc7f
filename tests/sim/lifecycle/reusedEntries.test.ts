/** A forced new cluster uses terms and indexes again. Queries about an entry or a term do not mix the two clusters. */
import { expect, test } from 'vitest';
import { eventLogOf } from '../../../src/sim/index.ts';
import { answerWhy, entryReport } from '../../../src/view/index.ts';
import { sourceOf } from '../../view/why/answerLines.ts';
import { playCase } from './playCase.ts';

/** n3 misses an election and some writes, and then fills the same terms and indexes on its own. */
const STEPS = [
  'stop 3',
  'put lost 1',
  'put lost 1',
  'stop 1',
  'start 1',
  'wait 4',
  'put lost 1',
  'put lost 1',
  'put lost 1',
  'stop 1,2',
];

test('an entry and a term are those of the cluster at the time of the query', () => {
  const { history, released } = playCase([...STEPS, 'start 3 --force-new-cluster', 'wait 2', 'put b 3', 'put b 3', 'wait 1']);
  const { now, journal } = history.run.kernel;
  const forcedAt = journal.find(({ action }) => action.type === 'forceNewCluster')?.at ?? 0;
  const log = eventLogOf(history);
  const entries = released.flatMap((output) => output.entries);
  const old = entries.filter(({ generation }) => generation === undefined);
  const reused = entries.filter(
    ({ term, index, generation }) => generation === 1 && old.some((one) => one.term === term && one.index === index),
  );
  expect(new Set(reused.map(({ kind }) => kind)).size).toBeGreaterThan(2);
  for (const { term, index } of reused) {
    const [before, after] = [forcedAt, now].map((time) => log.eventsOfEntry(term, index, time));
    expect(new Set(after?.map((event) => 'member' in event && event.member))).toEqual(new Set([3]));
    expect(log.eventsOfEntry(term, index, now, before?.[0])).toEqual(before);
  }
  const [removal] = reused;
  const contentAt = (time: number) => entryReport(history, time, removal?.term ?? 0, removal?.index ?? 0, [])?.type;
  expect([contentAt(forcedAt), contentAt(now)]).toEqual(['EntryNormal', 'EntryConfChange']);

  const term = reused.at(-1)?.term ?? 0;
  const winnerAt = (time: number) =>
    log.eventsOfTerm(term, time).flatMap((event) => (event.kind === 'role' && event.reason === 'elected' ? event.member : []));
  expect([winnerAt(forcedAt).length, winnerAt(now)]).toEqual([1, [3]]);
  expect(answerWhy(sourceOf(history), now, { type: 'role', member: 3 }, false)?.election).toBeUndefined();
});
