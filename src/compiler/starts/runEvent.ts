/** The events of a run that become a lesson's steps. */
import type { ButtonStop, Mark } from '../../runs/index.ts';
import type { SimTime } from '../../sim/index.ts';

/** The typed line, action or stop of the run that a line is written from. Only its identity is used. */
export type LineSource = object;

export interface CommandEvent {
  readonly type: 'command';
  readonly at: SimTime;
  readonly source: LineSource;
  /** Such as `lease1 = n1$`. */
  readonly prompt: string;
  readonly line: string;
  /** Ctrl+C. */
  readonly interrupt: TimeEvent | undefined;
}

export interface ControlEvent {
  readonly type: 'control';
  readonly at: SimTime;
  readonly source: LineSource;
  readonly line: string;
}

export interface StopEvent {
  readonly type: 'stop';
  readonly at: SimTime;
  /** Without a type, it is a reveal. */
  readonly stop: Mark | ButtonStop;
}

/** A moment that the lesson must reach, but that has no line. */
export interface TimeEvent {
  readonly type: 'time';
  readonly at: SimTime;
}

export type LineEvent = CommandEvent | ControlEvent;
export type RecordedEvent = LineEvent | StopEvent | TimeEvent;

export interface ConvertedActions {
  readonly events: readonly LineEvent[];
  /** Descriptions of the actions that have no line. */
  readonly leftOut: readonly string[];
}
