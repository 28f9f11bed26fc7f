/** Parses the control lines of a served cluster: `stop 2`, `slow 1-3 200ms`, `time x10`. */

import { describeFullWidth, fail, ok, type Result } from '../../base/index.ts';
import {
  FAULT_HELP,
  FAULT_NOTES,
  FAULT_WORDS,
  type FaultContext,
  faultsOfLine,
  formatFaultHelp,
  parseFaultLine,
} from '../../runs/index.ts';
import type { Action } from '../../sim/index.ts';
import { MAX_SEED } from '../shared/parseArguments.ts';

export type ControlCommand =
  | { readonly type: 'act'; readonly actions: readonly Action[] }
  /** Virtual seconds per second; 0 freezes time. */
  | { readonly type: 'time'; readonly pace: number }
  /** Replaces the cluster by a fresh one; without `seed`, with the same seed. */
  | { readonly type: 'reset'; readonly seed?: number }
  | { readonly type: 'status' };

const COMMAND_HELP = [
  ['reset, seed 7', 'start a fresh cluster; with another seed'],
  ['time x10', 'run at ten times real time; x0 freezes time'],
  ['status', 'show the member states and the leader'],
] as const;

export const CONTROL_HELP = `${formatFaultHelp([...FAULT_HELP.map(([example, { en }]) => [example, en] as const), ...COMMAND_HELP])}\n${FAULT_NOTES.en}`;

const NAMES = [...FAULT_WORDS, 'reset', 'seed', 'time', 'status'];
const MAX_PACE = 100;

/** Parses one line. Fails with a message if it is malformed or names a member that does not exist. */
export function parseControlLine(line: string, context: FaultContext): Result<ControlCommand, string> {
  const [command = '', ...rest] = line.trim().split(/\s+/);
  const argument = rest.join(' ');
  const text = [command, ...rest].join(' ');
  const fullWidth = describeFullWidth(text);
  if (fullWidth !== undefined) return fail(fullWidth);
  const fault = parseFaultLine(text);
  if (fault !== undefined) {
    const actions = fault.ok ? faultsOfLine(fault.value, context) : fault;
    return actions.ok ? ok({ type: 'act', actions: actions.value }) : fail(actions.error.en);
  }
  switch (command) {
    case 'time': {
      const pace = Number(/^x?(\d{1,3}(?:\.\d+)?)$/.exec(argument)?.[1] ?? Number.NaN);
      return pace <= MAX_PACE ? ok({ type: 'time', pace }) : fail(`time needs a speed from x0 to x${MAX_PACE}, not "${argument}"`);
    }
    case 'reset':
      return argument === '' ? ok({ type: 'reset' }) : fail(`reset takes no argument, not "${argument}"`);
    case 'seed':
      return /^\d{1,10}$/.test(argument) && Number(argument) <= MAX_SEED
        ? ok({ type: 'reset', seed: Number(argument) })
        : fail(`seed needs a number up to ${MAX_SEED}, not "${argument}"`);
    case 'status':
      return ok({ type: 'status' });
    default:
      return fail(`unknown word "${command}": there is ${NAMES.join(', ')}`);
  }
}
