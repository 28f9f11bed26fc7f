/**
 * What a student reads first after pressing Why?: the question, the short answer and its evidence.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../src/sim/index.ts';
import { answerWhy, explain, headlineQuestion, type WhySubject } from '../../../src/view/index.ts';
import { act, ask, type Cluster, createCluster, get, healAll, isolate, leaderOf, pass, put } from '../../sim/support.ts';
import { firstScreen, sourceOf } from './answerLines.ts';
import { ledByN1, logOf, passUntil } from './clusters.ts';
import { stateOf } from './memberStates.ts';

/** Without a subject, it asks the headline's question. */
function screen(cluster: Cluster, asked?: WhySubject, language: 'en' | 'zh' = 'en'): string {
  const { now, journal } = cluster.run.kernel;
  const { frame } = sourceOf(cluster).stateAt(now);
  const subject = asked ?? headlineQuestion(frame, explain(frame), journal);
  const answer = subject && answerWhy(sourceOf(cluster), now, subject, false);
  return answer
    ? firstScreen(answer, language)
        .map((line) => line.trim())
        .join('\n')
    : 'no question';
}

it('names the majority that stored a write, which excludes a member that is down', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'crash', member: 2 });
  pass(cluster, SECOND);
  expect(screen(cluster)).toBe('no question');
  ask(cluster, put('a', '1'), [3]);
  pass(cluster, SECOND);
  expect(screen(cluster)).toMatchInlineSnapshot();
});

it('follows two writes in a minority until they are discarded', () => {
  const cluster = ledByN1();
  isolate(cluster, [1, 2]);
  pass(cluster, 100 * MILLISECOND);
  const call = ask(cluster, put('x', '2'), [1]);
  pass(cluster, 300 * MILLISECOND);
  expect(screen(cluster)).toMatchInlineSnapshot();
  ask(cluster, put('y', '3'), [1]);
  pass(cluster, 6 * SECOND);
  expect(screen(cluster, { type: 'entry', term: 1, index: 3 })).toMatchInlineSnapshot();
  expect(screen(cluster, { type: 'call', call })).toMatchInlineSnapshot();
  expect(screen(cluster, { type: 'roleChange', member: 1, change: 'steppedDown' })).toMatchInlineSnapshot();
  healAll(cluster);
  pass(cluster, SECOND);
  expect(screen(cluster)).toMatchInlineSnapshot();
  expect(screen(cluster, undefined, 'zh')).toMatchInlineSnapshot();
});

it('says why a read waits at a leader that is cut off', () => {
  const cluster = ledByN1();
  isolate(cluster, [1]);
  pass(cluster, 100 * MILLISECOND);
  ask(cluster, get('a'), [1]);
  pass(cluster, 300 * MILLISECOND);
  expect(screen(cluster)).toMatchInlineSnapshot();
});

it('follows an election from the timers to the old leader’s return', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'crash', member: 1 });
  pass(cluster, 300 * MILLISECOND);
  expect(screen(cluster)).toMatchInlineSnapshot();
  passUntil(cluster, () => stateOf(cluster.run, 3)?.role === 'StateCandidate');
  expect(screen(cluster)).toMatchInlineSnapshot();
  pass(cluster, SECOND);
  expect(screen(cluster)).toMatchInlineSnapshot();
  act(cluster, { type: 'restart', member: 1 });
  passUntil(cluster, () => stateOf(cluster.run, 1)?.lead === 3);
  expect(screen(cluster)).toMatchInlineSnapshot();
});

it.each([true, false])('does not say that the winner timed out first if the first candidate lost, with PreVote %s', (preVote) => {
  const cluster = ledByN1({ preVote, checkQuorum: false, electionTimeouts: { 1: [10], 2: [14], 3: [30], 4: [17], 5: [19] } });
  isolate(cluster, [3]);
  ask(cluster, put('a', '1'), [1]);
  pass(cluster, 200 * MILLISECOND);
  act(cluster, { type: 'crash', member: 1 });
  healAll(cluster);
  act(cluster, { type: 'electionTimeout', members: [3] });
  pass(cluster, 200 * MILLISECOND);
  expect(screen(cluster)).toMatch(
    /^Why was n3 not elected\?\n.*\nn3 \| triggered \| 1, term 1 .*\nn1 .* down\nn2 .* 2, term 1 \| no: has a newer log/,
  );
  pass(cluster, 2 * SECOND);
  expect(screen(cluster)).toMatch(/^Why did n2 win term \d\?\nn3 timed out earlier, but a voter found its log too old\./);
  expect(screen(cluster)).toMatch(/\nn3 \| [\d.]+ s earlier \| 1, term 1 \| for n2/);
});

it('Figure 8: says that a discarded entry was on a majority', () => {
  const logs = { 1: logOf('12', 2, 1), 2: logOf('12', 2, 1), 3: logOf('1', 3, 5), 4: logOf('1', 3, 5), 5: logOf('13', 3, 5) };
  const electionTimeouts = { 1: [10], 2: [90], 3: [90], 4: [90], 5: [12] };
  const cluster = createCluster(5, { scenario: { oneEntry: true, logs, electionTimeouts } });
  pass(cluster, MILLISECOND);
  for (const member of [4, 5]) act(cluster, { type: 'crash', member });
  passUntil(cluster, () => leaderOf(cluster) === 1 && stateOf(cluster.run, 1)?.holders(2).length === 3);
  const entry = { type: 'entry', term: 2, index: 2 } as const;
  expect(screen(cluster, entry)).toMatchInlineSnapshot();
  isolate(cluster, [1]);
  for (const member of [4, 5]) act(cluster, { type: 'restart', member });
  pass(cluster, 5 * SECOND);
  expect(screen(cluster, entry)).toMatchInlineSnapshot();
});
