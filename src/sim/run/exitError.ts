/** Finds the reason for a process's exit in its server log. */
import type { ServerLine } from '../../engine/server/index.ts';

/** The last panic, fatal error or server error, as one line; undefined after a crash or a shutdown. */
export function exitErrorOf(lines: readonly ServerLine[]): string | undefined {
  const line = lines.findLast(({ level, message }) => level === 'panic' || level === 'fatal' || message === 'server error');
  if (line === undefined) return undefined;
  const error = line.fields.find(([name]) => name === 'error')?.[1];
  return error === undefined ? `${line.level}: ${line.message}` : `${line.message}: ${error}`;
}
