/** bash's `history`, `history N` and `history -c`, on the history of the console session. */
import type { ExecResult } from 'just-bash/browser';
import type { Script } from '../../console/index.ts';
import { exitWith, failed } from '../system/commandResult.ts';

/** @param args have passed `checkOptions` */
export function runHistory(history: Script['history'], args: readonly string[]): ExecResult {
  if (args.includes('-c')) {
    history.clear();
    return exitWith(0);
  }
  const lines = history.list().map((command, index) => `${String(index + 1).padStart(5)}  ${command}\n`);
  const count = args[0] ?? String(lines.length);
  if (!/^\d+$/.test(count)) return failed(`bash: history: ${count}: numeric argument required`);
  if (args.length > 1) return failed('bash: history: too many arguments');
  const firstIndex = Math.max(0, lines.length - Number(count));
  return { ...exitWith(0), stdout: lines.slice(firstIndex).join(''), stdoutKind: 'text' };
}
