/** Routes a finished command's output to the terminal or back to the script. */
import type { ExecResult } from 'just-bash/browser';
import type { Hint, ProgramIo } from '../../console/index.ts';
import { toBytes, toText } from '../system/binaryText.ts';

/**
 * Writes the streams that go to the terminal.
 * @param streams the command's stream letters
 * @returns the rest, for the script
 */
export function showResult(io: ProgramIo, result: ExecResult, streams: string, hint: Hint | undefined): ExecResult {
  const { stderr, exitCode, internalStdinConsumed } = result;
  const isBytes = result.stdoutKind === 'bytes' || (result.stdoutKind === undefined && result.stdoutEncoding === 'binary');
  const stdout = isBytes ? toText(result.stdout) : result.stdout;
  const captured: ExecResult = {
    stdout: '',
    stderr: '',
    exitCode,
    ...(internalStdinConsumed === undefined ? {} : { internalStdinConsumed }),
  };
  if (streams.includes('o')) Object.assign(captured, { stdout, stdoutKind: 'text' });
  else if (stdout !== '') {
    if (streams.includes('s')) io.stderr(toBytes(stdout));
    else io.stdout(toBytes(stdout), undefined);
  }
  if (streams.includes('e')) captured.stderr = stderr;
  else if (stderr !== '') io.stderr(toBytes(stderr));
  // Show a hint only if its subject is visible: an error, or an empty list.
  if (hint !== undefined && !streams.includes(exitCode === 0 ? 'o' : 'e')) io.hint(hint);
  return captured;
}
