/** Constructors for command results without stdout. */
import type { ExecResult } from 'just-bash/browser';

export function exitWith(exitCode: number): ExecResult {
  return { stdout: '', stderr: '', exitCode };
}

export function failed(text: string, exitCode = 1): ExecResult {
  return { stdout: '', stderr: `${text}\n`, exitCode };
}
