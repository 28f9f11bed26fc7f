/**
 * In seeded random situations, the headline's question concerns its large line, and the answer agrees with it and adds to it. For
 * 180 runs:
 *
 *     TEST_SCALE=90 npm run test:unit -- tests/view/why/headlineAgreement.test.ts
 *
 * @module-tag long
 */

import { expect, it } from 'vitest';
import { drawPlan, momentsOf } from '../../../src/cli/sim/claims/moments.ts';
import { ENGLISH, formatHeadline } from '../../../src/i18n/index.ts';
import {
  answerWhy,
  type Explanation,
  entryText,
  explain,
  type Frame,
  headlineQuestion,
  type Reason,
  type WhyAnswer,
  type WhySubject,
} from '../../../src/view/index.ts';
import { scaled, seedsOf } from '../../scale.ts';
import { headlineText } from '../headlineText.ts';
import { firstScreen, sourceOf } from './answerLines.ts';
import { TEXTS } from './texts.ts';

/** Reasons that only repeat the question, or the line below the headline. */
function isRepetition({ why }: Explanation, { question }: WhyAnswer, { type }: Reason): boolean {
  if (question.type === 'role') return type === 'notRunning' || type === 'paused' || type === 'learner';
  const repeated: Partial<Record<typeof why.type, Reason['type']>> = {
    sent: 'request',
    readChecks: 'waits',
  };
  return repeated[why.type] === type;
}

/** Whether the subject is the line's own request, entry or member. A line about the whole cluster names none. */
function concernsLargeLine(frame: Frame, explanation: Explanation, subject: WhySubject): boolean {
  const line = explanation.activity ?? explanation.leaderStatus;
  const call = 'result' in line ? line.result.call : 'call' in line && line.call;
  if (call)
    return (
      call ===
      (subject.type === 'entry' ? entryText(frame.texts, subject.term, subject.index)?.call : 'call' in subject && subject.call)
    );
  if ('index' in subject) return 'index' in line ? subject.index === line.index : line.type === 'conflicts';
  if (line.type.startsWith('watch')) return subject.type === 'watchEvent' || subject.type === 'lag';
  if (!('member' in subject)) return ['noLeader', 'noLeaderYet', 'noElection', 'majorityLost'].includes(line.type);
  if (line.type === 'twoLeaders') return frame.members[subject.member - 1]?.role === 'leader';
  if (line.type === 'splitVote') return 'term' in subject && subject.term === line.term;
  const { statement } = formatHeadline(ENGLISH, explanation);
  return subject.type === 'alarm' ? line.type === 'alarm' : statement.includes(`n${subject.member}`);
}

function questionAgrees({ leaderStatus, activity, why }: Explanation, { question, evidence }: WhyAnswer): boolean {
  const result = activity?.type === 'result' ? activity.result : undefined;
  const phase = activity?.type === 'command' ? activity.phase : undefined;
  switch (question.type) {
    case 'call':
      return (question.state !== 'waiting') === (result !== undefined || phase === 'answered');
    case 'compare':
      return result?.type === 'txn' ? result.succeeded === question.holds : phase === 'answered';
    case 'entry':
      return (question.state === 'committed') === (activity?.type === 'tookEffect');
    case 'quorum':
      if (leaderStatus.type === 'twoLeaders' && leaderStatus.canCommit) return question.outcome !== 'reached';
      if ((why.type === 'noElection' && why.obstacle.type === 'tooFew') || why.type === 'hearsNoQuorum')
        return question.outcome === 'missing';
      return !['idle', 'faultTolerance'].includes(why.type) || question.outcome !== 'missing';
    case 'noLeader':
      return why.type !== 'firstTimer' || evidence.type !== 'timers' || `n${question.member}` === why.member;
    case 'campaign':
      return (question.outcome === 'won') === (activity === undefined || activity.type === 'elected');
    case 'role':
      return question.role === 'down';
    default:
      return true;
  }
}

function reasonAgrees({ why }: Explanation, reason: Reason): boolean {
  switch (reason.type) {
    case 'noQuorum':
      if (why.type === 'hearsNoQuorum' && why.leader !== `n${reason.member}`) return true;
      return (
        !('have' in why) ||
        why.side !== undefined ||
        (reason.reached.members.length === why.have && reason.reached.limiting.needed === why.needed)
      );
    case 'waits':
      return why.type !== 'request' || why.state.type === reason.state.type;
    case 'awaitsAcks':
      return why.type !== 'counting' || reason.stored.limiting.have === why.have;
    case 'campaigning': {
      const name = `n${reason.member}`;
      if (why.type === 'splitVotes')
        return why.candidates.some((each) => each.name === name && each.votes === reason.cast.members.length);
      return !('candidate' in why) || why.candidate !== name || why.have === reason.granted.limiting.have;
    }
    default:
      return true;
  }
}

function problemsOf(explanation: Explanation, answer: WhyAnswer | undefined): string[] {
  if (answer === undefined || answer.statements.length === 0) return ['no answer'];
  const current = answer.statements.filter(({ asOf }) => asOf === undefined).map(({ reason }) => reason);
  const sentences = Object.values(TEXTS).flatMap((texts) => [
    ...firstScreen(answer, texts === TEXTS.zh ? 'zh' : 'en'),
    ...answer.statements.map(texts.explanation),
  ]);
  return [
    ...(answer.summary.every(({ reason }) => isRepetition(explanation, answer, reason)) ? ['adds nothing'] : []),
    ...(questionAgrees(explanation, answer) ? [] : [`asks ${JSON.stringify(answer.question)}`]),
    ...current.filter((reason) => !reasonAgrees(explanation, reason)).map((reason) => `says ${JSON.stringify(reason)}`),
    ...sentences.filter((sentence) => /undefined|NaN|\[object|\bn0\b/.test(sentence)),
  ];
}

it('answers each question about a headline, in agreement with it and with more than it says', { timeout: scaled(60_000) }, () => {
  const problems: string[] = [];
  const asked = new Set<string>();
  // Seed 7 asks about a quorum. In seed 22 a member returns. Seed 23 has a split vote that names no timer.
  for (const seed of seedsOf(2, [7, 22, 23]))
    for (const { run, frame } of momentsOf(drawPlan(seed), 12)) {
      const explanation = explain(frame, { exampleCalls: 0 });
      const { now, journal } = run.kernel;
      const headline = headlineText(explanation);
      const subject = headlineQuestion(frame, explanation, journal);
      if (subject === undefined) continue;
      asked.add(subject.type);
      const found = problemsOf(explanation, answerWhy(sourceOf({ run }), now, subject, false));
      if (!concernsLargeLine(frame, explanation, subject)) found.push('has another subject');
      problems.push(...found.map((problem) => `seed ${seed} at ${now}, “${headline}”, ${JSON.stringify(subject)}: ${problem}`));
    }
  expect(problems).toEqual([]);
  expect([...asked]).toEqual(expect.arrayContaining(['campaign', 'roleChange', 'quorum', 'noLeader', 'call', 'response']));
});
