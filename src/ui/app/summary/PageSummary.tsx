/**
 * The beginning of the page for screen readers: its title, what it is, the cluster's state, what to do, and the skip links. It is
 * no live region, and renders only when one of its sentences changes.
 */
import { useCallback } from 'react';
import { formatNow } from '../../../i18n/index.ts';
import { explain, type Frame, nowOf } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure, useIsOperatorView } from '../../core/disclosureContext.tsx';
import { useActivity, useArrangement, useFrame, useHasChallenge, useIsStarting, useRunState, useRuns } from '../../core/hooks.ts';
import { useKeyHints } from '../../core/keyboard/singleKeyShortcuts.ts';
import type { Activity } from '../../core/stores/activity.ts';
import { SkipLinks } from './SkipLinks.tsx';

type Task = 'lesson' | 'task' | 'challenge' | 'drill';

export function PageSummary({ isEmbedded }: { readonly isEmbedded: boolean }) {
  const { outline } = useMessages();
  const task = useTask();
  const isInAssignment = useRuns((runs) => runs.isInAssignment);
  const isFreePlay = task === undefined && !isInAssignment && !isEmbedded;
  const hasConsoleKey = useKeyHints().keysOf('/') !== undefined;
  const advice = [
    isFreePlay && outline.advice.free,
    task !== undefined && outline.advice[task],
    isInAssignment && outline.advice.homework,
    isEmbedded && outline.advice.embed,
    !isEmbedded && hasConsoleKey && outline.consoleKey,
    !isEmbedded && outline.searchKey,
  ];
  return (
    <section aria-label={outline.summary} data-region="summary">
      <h1 className="visually-hidden">etcdscope</h1>
      <p className="visually-hidden">{outline.about}</p>
      <ClusterState />
      <p className="visually-hidden">{advice.filter(Boolean).join(' ')}</p>
      <SkipLinks offersIntroduction={isFreePlay} />
    </section>
  );
}

function useTask(): Task | undefined {
  const isDrill = useIsOperatorView();
  const hasChallenge = useHasChallenge();
  const task = useActivity(taskOf);
  if (isDrill) return 'drill';
  return hasChallenge ? 'challenge' : task;
}

function taskOf(activity: Activity): Task | undefined {
  if (activity.type === 'lesson') return 'lesson';
  const isSceneTask = activity.type === 'scene' && activity.task !== undefined && activity.isTaskHidden !== true;
  return isSceneTask || activity.type === 'tutorial' || activity.type === 'mystery' ? 'task' : undefined;
}

/** Reveals no more than the list of changes or, where that is withheld, the headline. */
function ClusterState() {
  const messages = useMessages();
  const { chrome, outline } = messages;
  const { status, explanations, outcomes } = useDisclosure();
  const isSimple = useArrangement(({ drawn }) => !drawn.card);
  const hasHeadline = useArrangement(({ drawn }) => drawn.headline);
  const isStarting = useIsStarting();
  const hasFailed = useRunState(({ phase }) => phase === 'failed');
  const playback = useRunState(({ atLive, playing, playsOnAction, isWaitingToStart }) => {
    if (!atLive) return 'past';
    if (playsOnAction || (playing && isWaitingToStart)) return 'waiting';
    return playing ? 'playing' : 'paused';
  });
  const describe = useCallback(
    (frame: Frame): string => {
      if (!status) return outline.withheld;
      const members = outline.members(frame.members.length);
      if (!hasHeadline) return members;
      if (explanations && outcomes) return `${members} ${outline.state(formatNow(messages, nowOf(frame), isSimple))}`;
      return `${members} ${messages.headline.leaderStatus(explain(frame, { isWithheld: true }).leaderStatus)}`;
    },
    [messages, outline, status, explanations, outcomes, isSimple, hasHeadline],
  );
  const state = useFrame(describe);
  // The task's alert reports a failure.
  if (hasFailed) return undefined;
  return <p className="visually-hidden">{isStarting ? chrome.starting : `${state} ${outline.playback[playback]}`}</p>;
}
