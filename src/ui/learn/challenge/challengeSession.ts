/**
 * Judges the current run while it holds a challenge (`RunState.annotations.challenge`). Each run, and so each branch, is an attempt
 * of its own. The judge reads the recorded trace, so neither the speed nor the playhead affects the verdict. Until there is one,
 * the run refuses the actions that the challenge forbids.
 */

import { createStore, type StoreApi } from 'zustand/vanilla';
import { deepEqual } from '../../../base/index.ts';
import type { Language, Messages } from '../../../i18n/index.ts';
import {
  type Challenge,
  type ChallengeVerdict,
  challengeOf,
  forbiddenKind,
  isPassed,
  Judge,
  playingChallenge,
} from '../../../lessons/index.ts';
import { type Action, type JournalEntry, openSavedRun, type Run, type RunChallenge } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { revealChallenge } from '../../core/disclosureContext.tsx';
import { keptStateOf } from '../../core/keptState.ts';
import { perApp } from '../../core/perApp.ts';
import { originOf, SCENE } from '../../core/stores/activity.ts';
import { importSessions } from '../../persistence/importExport/importSessions.ts';
import { hasSameTask, matchesChallenge } from '../../session/challengeOfRun.ts';
import { replaceRun } from '../../session/replaceRun.ts';
import { saveCoursePass } from './saveCoursePass.ts';

/** `judgeChallenge(challenge, journal, end)` gives the same verdict. */
export interface Attempt {
  readonly verdict: ChallengeVerdict;
  /** From time 0 up to the verdict. */
  readonly journal: readonly JournalEntry[];
  readonly end: number;
}

/** Where the user goes from a passed challenge or a finished lesson. */
export interface Continuation {
  readonly id: 'tryIt' | 'nextLesson' | 'backToTasks' | 'explore';
  label(messages: Messages, language: Language): string;
  /** Undefined: there is nowhere to go, and the label says so. */
  readonly run: (() => void) | undefined;
}

/**
 * The feature that has opened a challenge: a lesson, an assignment or grading. It applies to every run that holds the challenge.
 */
export interface ChallengeOwner {
  /** Called once for each attempt that ends, including branches and retries. */
  readonly onVerdict?: (attempt: Attempt) => void;
  /** Offered after a pass. An owner that has one also has its own control for leaving, so the header has none. */
  readonly next?: Continuation;
}

export interface ChallengeState {
  /** Undefined: the current run has none. */
  readonly challenge?: Challenge | undefined;
  readonly owner?: ChallengeOwner | undefined;
  readonly verdict?: ChallengeVerdict | undefined;
  /** Index into `missed` of the latest feedback. */
  readonly miss?: number | undefined;
  readonly isMissEarlier?: boolean | undefined;
  /** Index of the hint that is shown; -1 if none is. It stays across attempts. */
  readonly hint: number;
}

interface ChallengeSession {
  readonly store: StoreApi<ChallengeState>;
  /** Replaces the previous owner. Returns a function that removes this one. */
  attach(challenge: Challenge, owner: ChallengeOwner): () => void;
  /** Whether the current run holds this challenge. */
  isOpen(challenge: Challenge): boolean;
  /** Replaces the current run with the challenge's start. */
  tryAgain(): void;
  /** Shows the next hint; after the last one, none. */
  nextHint(): void;
}

/** A long attempt that has been reopened is judged in slices of virtual time, for this long per animation frame. */
const FRAME_BUDGET_MS = 6;
const SLICE = 200_000;

interface JudgedRun {
  readonly runChallenge: RunChallenge;
  readonly challenge: Challenge;
  readonly owner: ChallengeOwner | undefined;
  readonly judge: Judge;
}

export const challengeSessionOf = perApp(createChallengeSession);

function createChallengeSession(app: AppServices): ChallengeSession {
  const { pageState, recent, runs, scheduler, toasts } = app;
  const store = createStore<ChallengeState>(() => ({ hint: -1 }));
  const kept = keptStateOf(app);
  kept.keep('challenge.hint', () => store.getState().hint);
  let judged = new WeakMap<Run, JudgedRun>();
  let attached: { readonly challenge: Challenge; readonly owner: ChallengeOwner } | undefined;

  function judgedOf(run: Run): JudgedRun | undefined {
    const { annotations } = run.state();
    const runChallenge = annotations.challenge;
    const known = judged.get(run);
    if (known?.runChallenge === runChallenge) return known;
    const own = attached && matchesChallenge(run, attached.challenge) ? attached : undefined;
    // A run keeps its own wording, which may be older or edited.
    const challenge =
      own && hasSameTask(run, own.challenge) ? own.challenge : challengeOf({ ...annotations, scenario: run.scenario });
    if (runChallenge === undefined || challenge === undefined) return undefined;
    const fresh = { runChallenge, challenge, owner: own?.owner, judge: new Judge(challenge, run.recording()) };
    judged.set(run, fresh);
    run.setGuard((actions) => allows(run, actions));
    return fresh;
  }

  function allows(run: Run, actions: readonly Action[]): boolean {
    const now = judgedOf(run);
    const kind = now === undefined || now.judge.verdict !== undefined ? undefined : forbiddenKind(now.challenge.allowed, actions);
    if (kind === undefined) return true;
    const text = (messages: Messages) => messages.challenge.notAllowed(messages.challenge.kinds[kind]);
    toasts.getState().show({ text, undo: undefined, tone: 'refused' });
    return false;
  }

  function advance(run: Run, { judge, owner }: JudgedRun): void {
    const { phase, missing } = run.state();
    if (judge.verdict !== undefined || phase !== 'ready' || missing !== undefined) return;
    const stopAt = performance.now() + FRAME_BUDGET_MS;
    let until = judge.judgedUntil;
    let verdict: ChallengeVerdict | undefined;
    do {
      until = Math.min(run.live(), until + SLICE);
      verdict = judge.advance(run.journal(), until);
    } while (verdict === undefined && until < run.live() && performance.now() < stopAt);
    if (verdict !== undefined) {
      const end = verdict.at + 1;
      owner?.onVerdict?.({ verdict, journal: run.journal().filter(({ at }) => at < end), end });
      // A solved run that the user has only opened, such as a student's, is not their own pass.
      if (isPassed(verdict) && recent.getState().infoOf(run).isEdited) void saveCoursePass(run, runs.getState().activity);
    } else if (until < run.live()) scheduler.invalidate();
  }

  function update(): void {
    const { run } = runs.getState();
    const now = judgedOf(run);
    if (now !== undefined) advance(run, now);
    if (now?.judge.verdict !== undefined) revealChallenge(app);
    const before = store.getState();
    const { challenge, owner } = now ?? {};
    const { verdict, miss, isMissEarlier } = now?.judge ?? {};
    const hasSameResult = verdict === before.verdict && miss === before.miss && isMissEarlier === before.isMissEarlier;
    if (challenge === before.challenge && owner === before.owner && hasSameResult) return;
    const hint = deepEqual(challenge?.hints, before.challenge?.hints) ? before.hint : kept.restoredOr('challenge.hint', -1);
    pageState.setState({ challengeActions: verdict === undefined ? challenge : undefined });
    store.setState({ challenge, owner, verdict, miss, isMissEarlier, hint });
  }

  function setAttached(next: typeof attached): void {
    attached = next;
    judged = new WeakMap();
    update();
  }

  scheduler.register(update, 'publish');
  runs.subscribe(update);
  update();

  return {
    store,
    attach(challenge, owner) {
      const own = { challenge, owner };
      setAttached(own);
      return () => {
        if (attached === own) setAttached(undefined);
      };
    },
    nextHint: () => store.setState(({ challenge, hint }) => ({ hint: hint + 1 < (challenge?.hints.length ?? 0) ? hint + 1 : -1 })),
    isOpen: (challenge) => matchesChallenge(runs.getState().run, challenge),
    tryAgain() {
      const { challenge } = store.getState();
      if (challenge === undefined) return;
      const saved = playingChallenge(challenge);
      const run = openSavedRun(saved);
      const { activity } = runs.getState();
      // Retries are not the user's own runs, so they never push those out of the recent runs.
      replaceRun(app, {
        run,
        activity: originOf(activity) === 'guided' ? activity : SCENE,
        sessions: importSessions(saved.consoles),
      });
    },
  };
}
