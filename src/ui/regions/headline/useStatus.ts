/** The headline's two sentences: the consequence of the latest event, and its mechanism. */
import { formatHeadline, type Messages } from '../../../i18n/index.ts';
import type { Explanation, PlaybackStep } from '../../../view/index.ts';
import { userTextsOf } from '../../components/UserText.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useActivity, useIsStarting, usePageState, useRun, useRunState } from '../../core/hooks.ts';
import { tutorialRowOf } from '../../core/stores/activity.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import type { Drawn } from '../../core/views/drawnParts.ts';
import { useExplanation } from './useExplanation.ts';
import { useStepStatus } from './useStepStatus.ts';

/** The reasons that a lesson's stop shows unless it draws the part `card`. The others describe the mechanism. */
const OUTCOMES: readonly Explanation['why']['type'][] = [
  ...(['result', 'revoked', 'leasesRestarted', 'breach', 'splitBrain', 'lostWrite'] as const),
  ...(['request', 'noElection', 'hearsNoQuorum', 'stepsDown', 'waitsForSync', 'alarm', 'faults', 'condition'] as const),
  ...(['superseded', 'lateEvents', 'watchResumes', 'watchNeedsLeader', 'watchObstacle', 'timeoutIsNoFailure'] as const),
];

/** Simple leaves these out, so that its opening view stays calm. */
const IDLE: typeof OUTCOMES = ['idle', 'heartbeats', 'singleMember'];

export interface HeadlineStatus {
  /** Undefined while the cluster starts. */
  readonly explanation?: Explanation;
  /** '' if the picture has no headline. */
  readonly statement: string;
  readonly reason: string;
  /** The two sentences describe this step, and not `explanation`. */
  readonly step?: PlaybackStep;
  /** The keys, values, lock names and command lines in the two sentences, which are no glossary terms. */
  readonly userTexts?: readonly string[];
}

/** Returns the large line, and the small line if the picture has it. */
export function wordLines(messages: Messages, drawn: Drawn, explanation: Explanation): readonly [string, string] {
  const { statement, reason } = formatHeadline(messages, explanation, !drawn.card);
  const { type } = explanation.why;
  const hasReason = drawn.card || (drawn.quickActions ? !IDLE.includes(type) : OUTCOMES.includes(type));
  return [statement, hasReason ? reason : ''];
}

export function useStatus(standsAlone = false): HeadlineStatus {
  const messages = useMessages();
  const { chrome } = messages;
  const explanation = useExplanation(standsAlone);
  const run = useRun();
  const drawn = useDrawn();
  const { status: revealsStatus, explanations } = useDisclosure();
  const step = useStepStatus(explanation);
  const isFree = useActivity(({ type }) => type === 'free');
  const isUnplayed = useRunState(({ playing }) => !playing && run.live() <= 1) && isFree;
  const playsOnAction = useRunState((state) => state.playsOnAction);
  const row = useActivity(tutorialRowOf);
  const isAboutExhibit = usePageState(({ tutorialSubject }) => tutorialSubject?.row === row && tutorialSubject?.isAboutExhibit);
  const isStarting = useIsStarting();
  if (isStarting)
    return run.isReopened
      ? { statement: chrome.restoring, reason: chrome.restoringDetail }
      : { statement: chrome.starting, reason: chrome.startingDetail };
  if (!drawn.headline || isAboutExhibit) return { explanation, statement: '', reason: '' };
  if (step !== undefined) return { explanation, ...step };

  const [statement, reason] = wordLines(messages, drawn, explanation);
  const status: HeadlineStatus = {
    explanation,
    statement: revealsStatus ? statement : chrome.withheld,
    reason: '',
    userTexts: userTextsOf(explanation),
  };
  if (!explanations) return status;
  return { ...status, reason: isUnplayed || playsOnAction ? chrome.pressPlay(reason).trimStart() : reason };
}
