/** Chooses the question about a step's large line. A step has none if the user caused it directly. */

import type { WhySubject } from '../why/subject.ts';
import type { PlaybackStep, StepDecision } from './step.ts';
import { countedEntry } from './stepMarks.ts';

export function stepQuestion({ subject }: PlaybackStep): WhySubject | undefined {
  if (subject.type === 'decision') return decisionQuestion(subject.alike[0]);
  if (subject.call !== undefined) return { type: 'call', call: subject.call };
  const { reason, ref } = subject;
  const isUsers = reason.type === 'action' || reason.type === 'cancelAction' || (reason.type === 'stop' && reason.how === 'crash');
  return isUsers || reason.type === 'boot' ? undefined : { type: 'event', ref };
}

function decisionQuestion({ member, use, ref }: StepDecision): WhySubject {
  if (use.rule === 'winElection' && use.isWon) return { type: 'campaign', member, term: use.term };
  if (use.rule === 'appendConflict' && use.conflict)
    return { type: 'entry', term: use.conflict.ownTerm, index: use.conflict.index };
  const { term, index = 0 } = use.rule === 'leaderCommit' ? countedEntry(use) : {};
  return term === undefined ? { type: 'event', ref } : { type: 'entry', term, index };
}
