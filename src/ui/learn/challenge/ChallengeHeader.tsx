/** The header of a challenge or drill that is open without a lesson: its kind, title and state, and the button to leave. */
import { isPassed } from '../../../lessons/index.ts';
import styles from '../../components/TaskHeader.module.css';
import { TaskHeader } from '../../components/TaskHeader.tsx';
import { type AppServices, useApp, useMessages } from '../../core/appContext.tsx';
import { useRunState, useStore } from '../../core/hooks.ts';
import { useChallengeTitle } from './ChallengeTitle.ts';
import { challengeSessionOf } from './challengeSession.ts';
import { useIsDeadEnd } from './useIsDeadEnd.ts';

export function ChallengeHeader() {
  const app = useApp();
  const texts = useMessages().challenge;
  const { challenge, owner } = useStore(challengeSessionOf(app).store);
  const title = useChallengeTitle();
  if (challenge === undefined) return undefined;
  const close = { label: texts.leave, action: 'leaveChallenge', onClick: () => leave(app) };
  return (
    <TaskHeader
      data-region="challengeHeader"
      prefix={challenge.story ? texts.drill : texts.region}
      title={title}
      state={<ChallengeStatus />}
      close={owner?.next === undefined ? close : undefined}
    />
  );
}

/** Stands where a lesson shows its progress. */
export function ChallengeStatus() {
  const { states } = useMessages().challenge;
  const { challenge, verdict } = useStore(challengeSessionOf(useApp()).store);
  const isWaiting = useIsWaitingToStart();
  const isDeadEnd = useIsDeadEnd(challenge);
  function currentState(): keyof typeof states {
    if (verdict !== undefined) return isPassed(verdict) ? 'passed' : 'failed';
    if (isDeadEnd) return 'deadEnd';
    return isWaiting ? 'waiting' : 'open';
  }
  const state = currentState();
  return (
    <span className={styles.status} data-challenge-state={state}>
      {states[state]}
    </span>
  );
}

/** The top bar offers Pause meanwhile, so that the first actions can be taken at one instant. */
export function useIsWaitingToStart(): boolean {
  return useRunState((run) => run.playing && run.isWaitingToStart === true);
}

/** Removes the challenge from the run, with Undo. The cluster stays. */
function leave({ runs, toasts }: AppServices): void {
  const { run } = runs.getState();
  const { challenge } = run.state().annotations;
  const set = (next: typeof challenge) => run.setAnnotations({ ...run.state().annotations, challenge: next });
  set(undefined);
  toasts.getState().show({ text: (messages) => messages.challenge.left, undo: () => set(challenge), tone: 'done' });
}
