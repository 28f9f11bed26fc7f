/** Types of a challenge: a task with a goal and rules. `src/lessons/challenges` judges attempts. */
import type { JournalEntry, SimTime } from '../../sim/index.ts';
import type { PicturePart } from './pictureParts.ts';
import type { ShownView } from './shownView.ts';

/** The kinds of requests that change the cluster. Requests that only read are always allowed. */
export const REQUEST_KINDS = ['write', 'lease', 'maintenance', 'member', 'moveLeader', 'auth'] as const;

export const FAULT_KINDS = [
  ...(['stop', 'start', 'pause', 'timeout', 'wipe', 'forceNewCluster'] as const),
  ...(['cut', 'heal', 'slow', 'messages', 'disk', 'clock', 'clients', 'workload'] as const),
] as const;

/** The default of a challenge's `allowed`. Released files and their digests depend on it, so it must not grow. */
export const DEFAULT_ACTION_KINDS = [...REQUEST_KINDS, ...FAULT_KINDS] as const;

/** The kinds of actions that a challenge can allow or forbid. */
export const ACTION_KINDS = [...DEFAULT_ACTION_KINDS, 'first'] as const;
export type ActionKind = (typeof ACTION_KINDS)[number];

/** The buttons of the action bar. */
export const QUICK_ACTIONS = ['stop', 'start', 'cut', 'split', 'heal', 'put', 'faults'] as const;
export type QuickAction = (typeof QUICK_ACTIONS)[number];

export interface BilingualText {
  readonly en: string;
  readonly zh: string;
}

/** Conditions are texts in the language of docs/lesson-reference.md. */
export interface ChallengeRules {
  /** The parts that the task is about, which its Simple view draws. Omitted: the challenge opens in the Detailed view. */
  readonly draw?: readonly PicturePart[] | undefined;
  readonly text: BilingualText;
  /** A drill's incident report, shown before the task. */
  readonly story?: BilingualText | undefined;
  /** Shown when the challenge is passed. */
  readonly why?: BilingualText | undefined;
  /** The panel or view that opens with the challenge. */
  readonly show?: ShownView['view'] | undefined;
  /** The condition to make true. */
  readonly goal: string;
  /** A condition that must hold at every moment until the goal is reached. */
  readonly always?: string | undefined;
  /** For a goal that cannot be reached: the condition under which the user has tried enough, and passes. */
  readonly impossibleAfter?: string | undefined;
  readonly allowed: readonly ActionKind[];
  /** Quick actions that are allowed but not offered, because they work against the task. They do not affect the verdict. */
  readonly hiddenActions?: readonly QuickAction[] | undefined;
  /** The longest duration of an attempt, in virtual time. */
  readonly limit: SimTime;
  /** Shown one by one on request. */
  readonly hints: readonly BilingualText[];
  /** Feedback during an attempt: the first entry whose condition holds is shown, and stays until another one holds. */
  readonly missed: readonly Miss[];
  /** The page takes no step for the user: `member add` neither wipes nor starts a machine, and a restore is done per member. */
  readonly manual?: boolean | undefined;
  /** Shown as "On a real cluster" once the attempt is over. */
  readonly runbook?: Runbook | undefined;
}

/** How to diagnose and repair the same incident on a real etcd. */
export interface Runbook {
  /** The observations that identify the cause. */
  readonly clues: readonly BilingualText[];
  readonly steps: readonly RunbookStep[];
  /** An https URL of further documentation. */
  readonly guide?: string | undefined;
}

export interface RunbookStep {
  readonly text: BilingualText;
  /** Shown before the commands. */
  readonly warning?: BilingualText | undefined;
  /** Lines for a real shell. The page never runs them. */
  readonly commands?: string | undefined;
}

export interface Miss {
  readonly when: string;
  readonly text: BilingualText;
}

/** The challenge of a run. What the run does from `at` on is an attempt. */
export interface RunChallenge extends ChallengeRules {
  readonly at: SimTime;
  /** The journal before `at`. A branch that begins earlier differs from it. */
  readonly setup: readonly JournalEntry[];
}
