/** The headline's two sentences: the cluster's state, and its reason or a command's result. */
import type { Explanation } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useActivity, useHasChallenge, useIsStarting, useRun, useRunState } from '../../core/hooks.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { useExplanation } from './useExplanation.ts';
import { useStepCaption } from './useStepCaption.ts';

/** The reasons that give a command's result or say why it waits. The others describe the mechanism, and go with the quorum card. */
const OUTCOMES: readonly Explanation['why']['type'][] = [
  ...(['result', 'neverCommitted', 'revoked', 'leasesRestarted', 'breach', 'splitBrain'] as const),
  ...(['request', 'tooFew', 'hearsNoQuorum', 'stepsDown', 'waitsForSync', 'alarm', 'faults'] as const),
];

export interface HeadlineStatus {
  /** Undefined while the cluster starts. */
  readonly explanation?: Explanation;
  /** '' if the picture has no headline. */
  readonly statement: string;
  readonly reason: string;
  readonly isStepCaption?: boolean;
  /** The command's result, if the reason gives it. */
  readonly outcome?: Extract<Explanation['why'], { readonly type: 'result' }> | undefined;
  /** For screen readers, which hear only a change of leader, a step and a result. */
  readonly announcements?: { readonly leader: string; readonly step: string };
}

export function useStatus(): HeadlineStatus {
  const { chrome, headline, clientName } = useMessages();
  const explanation = useExplanation();
  const run = useRun();
  const drawn = useDrawn();
  const { status: revealsStatus, explanations } = useDisclosure();
  const stepCaption = useStepCaption();
  const isFree = useActivity(({ type }) => type === 'free');
  const isUnplayed = useRunState(({ playing }) => !playing && run.live() <= 1);
  const hasChallenge = useHasChallenge();
  const isStarting = useIsStarting();
  if (isStarting)
    return run.isReopened
      ? { statement: chrome.restoring, reason: chrome.restoringDetail }
      : { statement: chrome.starting, reason: chrome.startingDetail };
  if (!drawn.headline) return { explanation, statement: '', reason: '' };

  const { why, leaderStatus } = explanation;
  const statement = revealsStatus ? headline.statement(explanation) : chrome.withheld;
  const leader = revealsStatus ? headline.leaderStatus(leaderStatus) : '';
  if (!explanations) return { explanation, statement, reason: '', announcements: { leader, step: '' } };

  const rationale = drawn.card || OUTCOMES.includes(why.type) ? headline.why(why, clientName) : '';
  return {
    explanation,
    statement,
    reason: stepCaption ?? (isFree && isUnplayed ? chrome.pressPlay(rationale) : rationale),
    isStepCaption: stepCaption !== undefined,
    outcome: why.type === 'result' && stepCaption === undefined && !hasChallenge ? why : undefined,
    announcements: { leader, step: stepCaption ?? (why.type === 'overwrites' || why.type === 'result' ? rationale : '') },
  };
}

/** The statement as plain text, below a caption that has taken its place. */
export function StatusText(): string {
  return useStatus().statement;
}
