/**
 * Why says where PreVote or CheckQuorum departs from Figure 2, and never speaks of them on the paper's cluster.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { type Action, type CausalEvent, eventLogOf, type Scenario, SECOND } from '../../../src/sim/index.ts';
import { PRESET_FIELDS } from '../../../src/sim/run/clusterKind.ts';
import { answerWhy, clusterOptionEffects, type OptionEffect, type WhySubject } from '../../../src/view/index.ts';
import { act, ask, type Cluster, createLedCluster, healAll, isolate, leaderOf, pass, put } from '../../sim/support.ts';
import { sourceOf } from './answerLines.ts';
import { TEXTS } from './texts.ts';

/** A number is a wait in seconds. */
type Step = Action | number | ((cluster: Cluster) => unknown);

/** Starts with five members, led by n1. */
function play(scenario: Partial<Scenario>, steps: readonly Step[], afterWait?: (cluster: Cluster) => void): Cluster {
  const electionTimeouts = { 1: [10], 2: [14], 3: [15], 4: [17], 5: [19] };
  const cluster = createLedCluster(5, { scenario: { electionTimeouts, ...scenario } });
  for (const step of steps) {
    if (typeof step === 'function') step(cluster);
    else if (typeof step === 'object') act(cluster, step);
    else {
      pass(cluster, Math.round(step * SECOND));
      afterWait?.(cluster);
    }
  }
  return cluster;
}

const crash = (member: number): Step => ({ type: 'crash', member });
const restart = (member: number): Step => ({ type: 'restart', member });
const cut = (...links: [number, number][]): Step => ({ type: 'cut', cause: 'hand', links });
const partition =
  (...group: number[]): Step =>
  (cluster) =>
    isolate(cluster, group);
const write =
  (member: number): Step =>
  (cluster) =>
    ask(cluster, put('a', `${member}`), [member]);
const CRASH_THREE = [1, 2, 3].map(crash);
const CUT_TO_LEADER = cut([2, 1], [3, 1], [4, 1], [5, 1]);

const label = ({ type, member }: OptionEffect): string => `${type} n${member}`;
const effectsOf = (cluster: Cluster) => clusterOptionEffects(sourceOf(cluster), cluster.run.kernel.now);
const answerOf = (cluster: Cluster, subject: WhySubject) => answerWhy(sourceOf(cluster), cluster.run.kernel.now, subject, false);
const eventsOf = (cluster: Cluster) => [...eventLogOf(sourceOf(cluster).history).between(0, cluster.run.kernel.now)];

it.each<[string, Step[], string[], string[]?]>([
  ['a healthy cluster', [0.1], []],
  ['an ordinary election', [crash(1), 2], []],
  ['no quorum', [...CRASH_THREE, 4], ['termKept n4', 'termKept n5']],
  ['a leader that is cut off', [partition(1, 2), 0.5], ['stepsDown n1'], []],
  ['a leader that has stepped down', [partition(1, 2), 2.2], ['stepsDown n1']],
  ['a leader that receives nothing', [CUT_TO_LEADER, 6], ['stepsDown n1']],
  ['one cut link', [cut([1, 3], [3, 1]), 2], ['requestIgnored n3', 'termKept n3']],
  ['a member that has just rejoined', [partition(3), 4, healAll, 1], ['termKept n3']],
  ['a member that rejoined long ago', [partition(3), 4, healAll, 7], []],
])('finds the effects for %s, in the cluster and in the members’ roles', (_name, steps, expected, expectedOfRoles = expected) => {
  const cluster = play({}, steps);
  expect(effectsOf(cluster).map(label)).toEqual(expected);
  const ofRoles = [1, 2, 3, 4, 5].flatMap((member) => answerOf(cluster, { type: 'role', member })?.optionEffects ?? []);
  expect(ofRoles.map(label)).toEqual(expectedOfRoles);
});

it('finds the effects of decisions', () => {
  const cluster = play({}, [cut([1, 3]), 2, healAll, CUT_TO_LEADER, 2.2]);
  const found = eventsOf(cluster)
    .filter(({ kind }) => kind === 'role' || kind === 'vote')
    .flatMap((ref) => answerOf(cluster, { type: 'event', ref })?.optionEffects.map(label) ?? []);
  expect(new Set(found)).toEqual(new Set(['termKept n1', 'termKept n3', 'requestIgnored n3', 'stepsDown n1']));
});

it('names only the option that is on', () => {
  const textsOf = (scenario: Partial<Scenario>, language: keyof typeof TEXTS) =>
    TEXTS[language].optionEffects(effectsOf(play(scenario, [partition(1), partition(5), 2.2])));
  expect(textsOf({ preVote: false }, 'en')).toEqual([expect.stringMatching(/^CheckQuorum is on\. .* n1 would keep leading/)]);
  expect(textsOf({ checkQuorum: false }, 'zh')).toEqual([expect.stringMatching(/^当前开启了 PreVote.*n5 选举超时/)]);
});

/** A member that was down may need two timeouts to pass the others' term. */
const elect = (member: number): Step[] => [
  0.05,
  (cluster) => {
    for (let attempt = 0; attempt < 2 && leaderOf(cluster) !== member; attempt++) {
      act(cluster, { type: 'electionTimeout', members: [member] });
      pass(cluster, SECOND / 10);
    }
    expect(leaderOf(cluster)).toBe(member);
  },
  0.2,
];
const dropAppends = (from: number, ...others: number[]): Step => ({
  type: 'drop',
  message: 'MsgApp',
  links: others.map((to) => [from, to]),
});
const release = (from: number, ...others: number[]): Step => ({ type: 'release', links: others.map((to) => [from, to]) });
/** Up to (c), before n1 sends its entry of the earlier term to n3. */
const FIGURE_8 = [
  dropAppends(1, 3, 4, 5),
  write(1),
  0.1,
  crash(1),
  dropAppends(5, 1, 2, 3, 4),
  ...elect(5),
  crash(5),
  restart(1),
  ...elect(1),
];

it.each<[string, Step[]]>([
  ['the first election', [0.1]],
  ['an overwritten entry', [dropAppends(1, 2, 3, 4, 5), write(1), 0.1, crash(1), 0.5, 1.5, restart(1), 0.5]],
  ['three stopped members', [...CRASH_THREE, 0.5, 3, restart(1), 2]],
  ['two leaders', [partition(1, 2), write(1), 0.5, 2, write(3), 1, healAll, 0.3]],
  ['a leader that receives nothing', [CUT_TO_LEADER, write(1), 0.5, 5]],
  ['Figure 8, if n5 returns', [...FIGURE_8, crash(1), restart(5), release(5, 1, 2, 3, 4), ...elect(5)]],
  ['Figure 8, if n1 commits', [...FIGURE_8, release(1, 3), 0.5]],
])('speaks of neither option on the paper’s cluster: %s', (_name, steps) => {
  const sentences = new Set<string>();
  function collect(cluster: Cluster, subject: WhySubject): void {
    const answer = answerOf(cluster, subject);
    if (answer === undefined) return;
    expect(answer.optionEffects).toEqual([]);
    for (const texts of Object.values(TEXTS)) {
      sentences.add(texts.question(answer.question));
      for (const statement of [...answer.summary, ...answer.statements]) sentences.add(texts.explanation(statement));
    }
  }
  const ended = play({ ...PRESET_FIELDS.paper, oneEntry: true }, steps, (cluster) => {
    expect(effectsOf(cluster)).toEqual([]);
    for (const member of [1, 2, 3, 4, 5]) {
      for (const type of ['role', 'term', 'quorum'] as const) collect(cluster, { type, member });
      collect(cluster, { type: 'election', term: 1, other: member });
    }
    collect(cluster, { type: 'noLeader' });
    collect(cluster, { type: 'call', call: 1 });
    collect(cluster, { type: 'entry', term: 1, index: 2 });
  });
  // Of events that repeat, such as the heartbeats on a link in one term, the last stands for all.
  const keyOf = (event: CausalEvent) =>
    event.kind === 'message' || event.kind === 'receive'
      ? [event.kind, event.from, event.to, event.message.type, event.message.term].join()
      : event.id;
  for (const ref of new Map(eventsOf(ended).map((event) => [keyOf(event), event])).values()) collect(ended, { type: 'event', ref });
  expect(sentences.size).toBeGreaterThan(50);
  const rest = [...sentences].map((text) => text.replace(/without PreVote and CheckQuorum|未启用 PreVote 和 CheckQuorum/, ''));
  expect(rest.filter((text) => /pre-?(vote|candidate)|CheckQuorum|step\w* down|预投票|退位/i.test(text))).toEqual([]);
});
