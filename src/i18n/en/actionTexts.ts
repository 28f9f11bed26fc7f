/** The types of an action's texts. */
import type { ActionDescription } from '../../view/index.ts';

/** An `ActionDescription` with the members' names. `who` is the first name; '' if there is none. */
export interface ActionSubject extends Pick<ActionDescription, 'text' | 'variant'> {
  readonly names: readonly string[];
  readonly who: string;
  /** `n1–n2`; '' unless there are exactly two members. */
  readonly link: string;
}

export interface ActionTexts {
  /** Labels on the timeline, from longest to shortest. */
  label(subject: ActionSubject): readonly string[];
  /** While it waits for playback. Default: the longest label. */
  pending?(subject: ActionSubject): string;
  /** The toast. */
  done(subject: ActionSubject): string;
  /** In the list of active faults. Default: the toast. */
  active?(subject: ActionSubject): string;
  /** The name of a branch that has the action. Default: the toast. */
  branch?(subject: ActionSubject): string;
  /** The name of a branch that lacks it. */
  leftOut(subject: ActionSubject): string;
}
