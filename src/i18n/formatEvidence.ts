/** Formats the table that supports an answer. */
import type { BallotRow, Evidence, ReplicaRow } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import { duration } from './en/whyWording.ts';
import { formatAction } from './formatAction.ts';

export type TableEvidence = Exclude<Evidence, { type: 'events' }>;

/** Each row begins with a member's name. */
export interface EvidenceTable {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

export function formatEvidenceTable(messages: Messages, evidence: TableEvidence, name: (member: number) => string): EvidenceTable {
  const texts = messages.why.evidence;
  // The first row is the leader's or the candidate's.
  const first = name(evidence.rows[0]?.member ?? 0);
  const absences = texts.absences(first);

  function obstacleText({ obstacle }: ReplicaRow): string {
    if (obstacle === undefined) return '';
    return typeof obstacle === 'string' ? absences[obstacle] : formatAction(messages, obstacle, name).active;
  }
  function timerText({ timer }: BallotRow): string {
    if (timer === undefined) return '';
    if (timer === 'leader') return texts.leader;
    return 'lag' in timer ? texts.lag(timer.lag, first) : texts.timedOut(timer.timeout === 0);
  }
  function voteText({ member, vote, weight }: BallotRow): string {
    if (vote === undefined) return texts.noVote;
    if (typeof vote === 'string') return { ...absences, ...texts.refusals }[vote];
    return vote === member ? texts.forItself : texts.forMember(name(vote)) + (weight ? texts.weights[weight] : '');
  }

  const lastText = ({ last }: BallotRow) => (last ? texts.position(last.index, last.term) : '');
  if (evidence.type === 'timers')
    return {
      columns: [texts.member, texts.timeoutLength, texts.timeLeft],
      rows: evidence.rows.map(({ member, timeout, left }) => [name(member), duration(timeout), duration(left)]),
    };
  if (evidence.type === 'ballots') {
    // No timer plays a part in a handover.
    const ifTimed = (text: string) => (evidence.rows[0]?.timer === undefined ? [] : [text]);
    return {
      columns: [texts.member, ...ifTimed(texts.timer), texts.lastEntry, texts.vote(evidence.isPreVote)],
      rows: evidence.rows.map((row) => [name(row.member), ...ifTimed(timerText(row)), lastText(row), voteText(row)]),
    };
  }
  const count = evidence.rows.some(({ obstacle }) => obstacle) ? 3 : 2;
  return {
    columns: [texts.member, texts.entry(evidence.index), texts.obstacle].slice(0, count),
    rows: evidence.rows.map((row) => [name(row.member), texts.replicas[row.state], obstacleText(row)].slice(0, count)),
  };
}
