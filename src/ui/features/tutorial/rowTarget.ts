/** Types for the target that a tutorial row opens. */
import type { PanelId } from '../../core/stores/panels.ts';

export type RowTarget =
  /** A lesson at one of its steps, counted from 0. */
  | { readonly type: 'lesson'; readonly id: string; readonly step: number }
  | { readonly type: 'scene'; readonly id: string }
  | PageTarget;

/** A prepared cluster, with a command typed into the prompt. */
export interface PageTarget {
  readonly type: 'page';
  /** Default: 3. */
  readonly members?: number;
  /** Keys written beforehand, in this order. */
  readonly puts?: readonly (readonly [key: string, value: string])[];
  /** The second session watches this prefix already. */
  readonly watches?: string;
  /** Typed, but not run. */
  readonly command?: string;
  /** Makes the second session the active one. */
  readonly isSecond?: boolean;
  /** Connects the session to a follower. */
  readonly asksFollower?: boolean;
  /** The key whose value is shown under each member. Default: the last one written. */
  readonly follows?: string;
  readonly panel?: PanelId;
  /** The tab that a phone shows. Default: the stage, or the panel. */
  readonly tab?: 'log';
  readonly dialog?: 'goCode';
}
