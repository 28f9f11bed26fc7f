/** Buffers Raft's log lines, filtered by level, until the driver takes them. */
import { LOG_LEVELS, type LogArgument, type LogLevel, type LogLine, type LogTemplate } from './logLines.ts';
import { RaftPanic } from './panic.ts';

export const DEBUG = 0;
export const INFO = 1;
export const WARN = 2;
export const ERROR = 3;
export const FATAL = 4;

export interface LineSink {
  /** The minimum level, as an index into {@link LOG_LEVELS}. */
  level: number;
  lines: LogLine[];
}

export function createLineSink(level: LogLevel): LineSink {
  return { level: LOG_LEVELS.indexOf(level), lines: [] };
}

/** Whether a level is enabled. Check it before building expensive arguments. */
export function isEnabled(sink: LineSink, level: number): boolean {
  return sink.level <= level;
}

export function writeLine(sink: LineSink, level: number, template: LogTemplate, args: readonly LogArgument[]): void {
  if (sink.level > level) return;
  sink.lines.push({ level: LOG_LEVELS[level] ?? 'NONE', template, args });
}

/** Stops the member: the text is logged and thrown, as etcd's logger does. */
export function fatal(sink: LineSink, text: string): never {
  writeLine(sink, FATAL, 'fatal', [text]);
  throw new RaftPanic(text);
}
