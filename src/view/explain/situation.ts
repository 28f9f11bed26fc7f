/** The input of the functions that explain a change at the playhead. */
import type { Frame, MemberFrame } from '../frame/frame.ts';
import type { Explanation } from './explanation.ts';

export interface Situation {
  readonly frame: Frame;
  /** The leader is undefined unless there is only one, and it reaches a quorum. */
  readonly leader: MemberFrame | undefined;
  readonly leadership: Explanation;
  readonly isWithheld: boolean;
}
