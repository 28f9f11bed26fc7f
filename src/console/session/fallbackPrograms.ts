/** The programs that run in place of an entry that is invalid, was meant as input, was not stored, or lacks its shell. */
import { utf8Encode } from '../../base/index.ts';
import { reportTokenizeError } from '../commands/builtInPrograms.ts';
import { type ExitCode, emitHint, type Program, printError } from '../program/effects.ts';
import type { ProgramIo, RunningProgram } from '../program/programIo.ts';
import type { ScriptShell } from './scriptRunnerInterface.ts';
import type { RejectedInput } from './splitInput.ts';

/** A placeholder program that stands in while the shell is loading. */
export function loadingPlaceholder(
  loading: Promise<ScriptShell>,
  io: ProgramIo,
  onLoaded: (shell: ScriptShell | undefined) => void,
): RunningProgram {
  let isSettled = false;
  const end = (signal: 'SIGINT' | 'SIGKILL'): void => {
    if (isSettled) return;
    isSettled = true;
    io.exited({ code: undefined, signal });
  };
  const settle = (shell: ScriptShell | undefined): void => {
    if (isSettled) return;
    isSettled = true;
    onLoaded(shell);
  };
  loading.then(settle, () => settle(undefined));
  return {
    waiting: () => undefined,
    write: () => {},
    closeInput: () => {},
    interrupt: () => end('SIGINT'),
    kill: () => end('SIGKILL'),
  };
}

export function* reportRejected({ fault, line, isPart }: RejectedInput): Program {
  let exit: ExitCode = 2;
  if (fault.code === 'shell') {
    yield* printError(utf8Encode(`bash: ${isPart ? `line ${line}: ` : ''}${fault.text}\n`));
    yield* emitHint(fault.hint);
  } else exit = yield* reportTokenizeError(fault, 'Error', isPart ? line : undefined);
  if (isPart) yield* emitHint({ code: 'nothingRan' });
  return exit;
}

/** Reports an unread input line as bash would: command not found. */
export function* reportUnreadInput(name: string, isKnown: boolean): Program {
  yield* printError(utf8Encode(`bash: ${name}: command not found\n`));
  if (!isKnown) yield* emitHint({ code: 'unread' });
  return 127;
}

export function* reportWithheld(summary: string): Program {
  yield* emitHint({ code: 'notRun', commands: [summary] });
  return 1;
}

export function* reportShellNotLoaded(): Program {
  yield* printError('bash: not loaded\n');
  yield* emitHint({ code: 'notLoaded' });
  return 126;
}
