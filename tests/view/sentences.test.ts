/**
 * Checks every sentence that the page would show, at thousands of moments of random runs, against an oracle that reads the real
 * members. Then repeats this with corrupted frames, to show that each kind of mistake is caught.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import type { Frame, MemberFrame } from '../../src/view/index.ts';
import { broken } from './groundTruth.ts';
import { isSo } from './oracle.ts';
import { type Place, pageSentences } from './pageSentences.tsx';
import { liveAndLook } from './randomRun.ts';

it('every sentence on the page is true', () => {
  const complaints = new Set<string>();
  let moments = 0;
  // In the last one a write waits with a member that is elected.
  for (const seed of [1, 2, 3, 4, 5, 13]) {
    liveAndLook(seed, 12, ({ frame, truth }) => {
      moments++;
      for (const [place, sentence] of pageSentences(frame)) {
        const holds = isSo(truth, sentence);
        if (holds !== true)
          complaints.add(`seed ${seed}, ${frame.time} µs, ${place}, ${holds === false ? 'false' : 'unheard of'}: ${sentence}`);
      }
      for (const sentence of broken(truth))
        complaints.add(`seed ${seed}, ${frame.time} µs, said before and false now: ${sentence}`);
    });
  }
  expect([...complaints].slice(0, 20)).toEqual([]);
  expect(moments).toBeGreaterThan(2_000);
});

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
    /may fail|are left|must agree/,
  ],
  ['links that are whole though they are cut', 'statement', (frame) => ({ ...frame, cut: [] }), /Everybody hears it/],
  ['a member that reaches its leader through others', 'hint', (frame) => ({ ...frame, cut: [] }), /^n\d had a leader and a quorum/],
  [
    'a commit that nobody told of',
    'log',
    (frame) => ({ ...frame, committed: { ...frame.committed, end: 1 } }),
    /^[^·]+ · term \d+ · index \d+ · n\d has it on disk$/,
  ],
  [
    'a timer that has run longest',
    'statement',
    each((member) => ({ timerAt: member.timerAt === 0 ? 0 : 1e12 - member.timerAt })),
    /’s timer/,
  ],
  ['a stopped member that is asked for its commit', 'stage', each(() => ({ health: 'up' })), /committed 0/],
  [
    'a vote that was given to somebody else',
    'refusal',
    each(({ refusals }) => ({
      refusals: refusals.map((one) => (one.type === 'voted' ? { ...one, vote: (one.vote % 3) + 1 } : one)),
    })),
    /has already voted for/,
  ],
  [
    'a refusal for a log that is older',
    'refusal',
    each(({ refusals }) => ({
      refusals: refusals.map((one) => (one.type === 'newerLog' ? { ...one, term: one.candidateTerm, index: 0 } : one)),
    })),
    /refused n\d: its l/,
  ],
];

it('each kind of corrupted frame is caught', () => {
  const uncaught = new Set(MISTAKES);
  for (let seed = 1; seed <= 30 && uncaught.size > 0; seed++) {
    liveAndLook(seed, 14, ({ frame, truth }) => {
      for (const mistake of uncaught) {
        const [, place, plant, caught] = mistake;
        const said = pageSentences(plant(frame), [place]);
        if (said.some(([, sentence]) => caught.test(sentence) && isSo(truth, sentence) === false)) uncaught.delete(mistake);
      }
    });
  }
  expect([...uncaught].map(([what]) => what)).toEqual([]);
});
