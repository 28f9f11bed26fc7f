/** The `trap` builtin, and the table of each shell's traps. */
import type { ExecResult } from 'just-bash/browser';
import { exitWith, failed } from '../system/commandResult.ts';

const NAMES: Readonly<Record<string, string>> = { 0: 'EXIT', 1: 'HUP', 2: 'INT', 3: 'QUIT', 15: 'TERM' };
const KNOWN = /^(?:EXIT|HUP|INT|QUIT|TERM|ERR|DEBUG|RETURN|USR[12]|PIPE|CHLD|TSTP|WINCH)$/;

/** Trap actions by shell and signal. */
export class Traps {
  /** Keyed by the shell's id; the prompt's is ''. */
  readonly #shells = new Map<string, Map<string, string>>([['', new Map()]]);

  of(shell: string): Map<string, string> {
    const traps = this.#shells.get(shell) ?? new Map<string, string>();
    this.#shells.set(shell, traps);
    return traps;
  }

  /** Removes a job's traps. @returns its EXIT action */
  take(shell: string): string | undefined {
    const action = this.#shells.get(shell)?.get('EXIT');
    this.#shells.delete(shell);
    return action;
  }

  /** Removes the traps of a shell's finished subshells. @returns their EXIT actions */
  takeInner(shell: string): readonly string[] {
    const inner = [...this.#shells.keys()].filter(
      (each) => each.startsWith(shell) && /^(?:\d+\.)+$/.test(each.slice(shell.length)),
    );
    const actions = inner.reverse().map((each) => this.#shells.get(each)?.get('EXIT') ?? '');
    for (const each of inner) this.#shells.delete(each);
    return actions.filter((action) => action !== '');
  }
}

/** @param traps by signal name; changed in place */
export function setTrap(traps: Map<string, string>, args: readonly string[]): ExecResult {
  const [action, ...signals] = args.filter((arg, at) => !(at === 0 && /^-(?:p|-)$/.test(arg)));
  if (action === undefined) {
    const lines = [...traps].map(
      ([name, text]) =>
        `trap -- '${text.replaceAll("'", "'\\''")}' ${/^(?:EXIT|ERR|DEBUG|RETURN)$/.test(name) ? '' : 'SIG'}${name}\n`,
    );
    return { ...exitWith(0), stdout: lines.join('') };
  }
  for (const signal of signals.length === 0 ? [action] : signals) {
    const name = NAMES[signal] ?? signal.toUpperCase().replace(/^SIG/, '');
    if (!KNOWN.test(name)) return failed(`bash: trap: ${signal}: invalid signal specification`);
    if (action === '-' || signals.length === 0) traps.delete(name);
    else traps.set(name, action);
  }
  return exitWith(0);
}
