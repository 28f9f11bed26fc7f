/**
 * Checks every sentence that the page would show, at thousands of moments of random runs, against an oracle that reads the real
 * members. The same moments are also checked with corrupted frames, to show that each kind of mistake is caught.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import type { ChaosKind } from '../../src/sim/index.ts';
import type { Frame, MemberFrame } from '../../src/view/index.ts';
import { scaled } from '../scale.ts';
import { broken } from './groundTruth.ts';
import type { Moment } from './observedRun.ts';
import { isTrue } from './oracle.ts';
import { type Place, pageSentences } from './pageSentences.tsx';
import { observeRandomRun } from './randomRun.ts';

/** Rendering the stage, its menus, the log and the hints dominates the time, so most moments check only these regions. */
const CHEAP: readonly Place[] = ['statement', 'needed', 'call', 'refusal', 'repair'];

/** Runs with further faults, in which only the headline is checked. Their seeds reach the sentences below. */
const FAULTY_RUNS: readonly (readonly [seeds: readonly number[], kinds: readonly ChaosKind[]])[] = [
  [[18], ['drop', 'hold']],
  [[6], ['loss', 'duplicate', 'reorder', 'client']],
  [[4, 22], ['disk']],
  [[45], ['clock']],
  [
    [31, 84, 86],
    ['shutdown', 'pause'],
  ],
];

/** The sentences of rare situations, each of which the runs must reach. */
const REACHED: readonly RegExp[] = [
  /overwrites uncommitted entries: on .* from index \d+, on .* from \d+/,
  /Every member that can be elected has it/,
  /The next leader may keep it or overwrite it/,
  /No member that has it can be elected/,
  /so n\d needs a snapshot/,
  /so it sends n\d a snapshot at index/,
  /^n\d sends n\d a snapshot at index/,
  /^A txn is being replicated/,
  /a compare was false/,
  /returns FAILURE/,
  /the success branch ran/,
  /etcd jumps to just after the hint/,
  /resets nextIndex/,
  /Decrementing by one would have taken/,
  /^No progress, because/,
  /^Losing \d+% of the messages/,
  /cut off from all members/,
  /^Leader n\d is blocked in fsync/,
  /works normally until its next write/,
  /expires leases too/,
  /clock is .* (ahead|behind)/,
  /^After SIGTERM/,
  /is paused/,
];

const each = (change: (member: MemberFrame) => Partial<MemberFrame>) => (frame: Frame) => ({
  ...frame,
  members: frame.members.map((member) => ({ ...member, ...change(member) })),
});

/** A corruption of the frame, the region that shows it, and a sentence that must be caught. */
const MISTAKES: readonly (readonly [what: string, place: Place, plant: (frame: Frame) => Frame, caught: RegExp])[] = [
  [
    'a learner that counts',
    'statement',
    (frame) => {
      const voters = [...frame.config.voters, ...frame.config.learners];
      return { ...each((member) => ({ isVoter: voters.includes(member.ordinal) }))(frame), config: { ...frame.config, voters } };
    },
    /may fail|A quorum is/,
  ],
  ['links that are whole though they are cut', 'statement', (frame) => ({ ...frame, cut: [] }), /^Any \d of/],
  ['a member that reaches its leader through others', 'hint', (frame) => ({ ...frame, cut: [] }), /^By then, n\d had a leader/],
  [
    'a commit that is missing from the frame',
    'log',
    (frame) => ({ ...frame, committed: { ...frame.committed, end: 1 } }),
    /^[^·]+ · term \d+ · index \d+ · persisted on n\d$/,
  ],
  [
    'a timer that has run longest',
    'statement',
    each((member) => ({ timerAt: member.timerAt === 0 ? 0 : 1e12 - member.timerAt })),
    /times out first/,
  ],
  ['a stopped member that is asked for its commit', 'stage', each(() => ({ health: 'up' })), /commit index 0/],
  [
    'a vote that was given to another candidate',
    'refusal',
    each(({ refusals }) => ({
      refusals: refusals.map((one) => (one.type === 'voted' ? { ...one, vote: (one.vote % 3) + 1 } : one)),
    })),
    /already voted for/,
  ],
  [
    'a refusal for a log that is older',
    'refusal',
    each(({ refusals }) => ({
      refusals: refusals.map((one) => (one.type === 'newerLog' ? { ...one, term: one.candidateTerm, index: 0 } : one)),
    })),
    /rejected n\d: its l/,
  ],
  [
    'a snapshot of an earlier index',
    'statement',
    (frame) => ({
      ...frame,
      flights: frame.flights.map((one) => (one.kind === 'snapshot' ? { ...one, index: one.index - 1 } : one)),
    }),
    /a snapshot at index/,
  ],
  [
    'a failed compare that counts as a success',
    'call',
    (frame) => ({
      ...frame,
      calls: frame.calls.map((one) => ({ ...one, answer: one.answer && { ...one.answer, isCompareFailed: false } })),
    }),
    /returns OK/,
  ],
];

it('every sentence on the page is true, and each kind of corrupted frame is caught', { timeout: scaled(120_000) }, () => {
  /** The first complaint about each form of sentence. */
  const failures = new Map<string, string>();
  const seen = new Set<string>();
  const uncaught = new Set(MISTAKES);
  let moments = 0;
  const check = (seed: number, { frame, truth }: Moment, places: readonly Place[] | undefined) => {
    const fail = (problem: string, sentence: string) => {
      const form = `${problem} ${sentence.replace(/\d+/g, '')}`;
      if (!failures.has(form)) failures.set(form, `seed ${seed}, ${frame.time} µs, ${problem}: ${sentence}`);
    };
    for (const [place, sentence] of pageSentences(frame, places)) {
      seen.add(sentence);
      const holds = isTrue(truth, sentence);
      if (holds !== true) fail(`${place}, ${holds === false ? 'false' : 'no rule'}`, sentence);
    }
    for (const sentence of broken(truth)) fail('said before and false now', sentence);
  };
  for (let seed = 3; seed < 3 + scaled(8); seed++) {
    observeRandomRun(seed, 12, [], (moment) => {
      const places = moments++ % 8 === 0 ? undefined : CHEAP;
      check(seed, moment, places);
      for (const mistake of uncaught) {
        const [, place, plant, caught] = mistake;
        const texts = places?.includes(place) === false ? [] : pageSentences(plant(moment.frame), [place]);
        if (texts.some(([, sentence]) => caught.test(sentence) && isTrue(moment.truth, sentence) === false))
          uncaught.delete(mistake);
      }
    });
  }
  for (const [seeds, kinds] of FAULTY_RUNS)
    for (const seed of seeds) observeRandomRun(seed, 12, kinds, (moment) => check(seed, moment, ['statement']));
  expect([...failures.values()]).toEqual([]);
  expect(REACHED.filter((pattern) => ![...seen].some((sentence) => pattern.test(sentence)))).toEqual([]);
  expect([...uncaught].map(([what]) => what)).toEqual([]);
  expect(moments).toBeGreaterThan(1_500);
});
