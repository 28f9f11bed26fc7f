/** Replaces a command's hint with an `unset` hint when an unset variable in the line probably caused the missing argument. */

import { isShellVariable } from '../parse/detectExpansions.ts';
import type { Hint } from '../program/hints.ts';
import type { ProgramIo } from '../program/programIo.ts';
import { hintForMissingKey, withInputHint } from './inputHints.ts';
import { withLabelHint } from './labelHints.ts';
import { withLookalikeHint } from './lookalikeHints.ts';
import type { SessionState } from './sessionState.ts';

/** The session state when the line starts. */
type LineContext = Pick<SessionState, 'env' | 'endpoints' | 'queue'>;

/**
 * Wraps `io` to add the hints for unset variables, lookalike characters and missing input.
 * @param line the line as typed
 */
export function withLineHints(line: string, context: LineContext, sessionIo: ProgramIo): ProgramIo {
  const io = withLabelHint(line, sessionIo);
  const { env, endpoints } = context;
  const onHint = (hint: Hint): void => {
    const names = suggestsMissingArgument(hint) ? unsetVariablesIn(line, env) : [];
    const isAddress = (name: string) => new RegExp(`--endpoints[= ]\\S*\\$\\{?${name}\\b`).test(line);
    const set = names.map((name) => `${name}=${isAddress(name) ? endpoints.join(',') : 'VALUE'}`);
    const missingKeyHint = hint.code === 'usage' ? hintForMissingKey(line) : undefined;
    io.hint(names.length === 0 ? (missingKeyHint ?? hint) : { code: 'unset', names, line: set.join(' ') });
  };
  const wrapped = withLookalikeHint(line, { ...io, hint: onHint });
  return context.queue.length > 0 ? wrapped : withInputHint(line, wrapped);
}

/** Whether a missing argument could have caused this hint. */
function suggestsMissingArgument(hint: Hint): boolean {
  switch (hint.code) {
    case 'noEndpoints':
    case 'usage':
    case 'leaseId':
      return true;
    case 'unknownCommand':
      return hint.suggestions.length === 0;
    default:
      return hint.code === 'refused' && hint.error === 'emptyKey';
  }
}

/** Returns the variables that a line uses but that neither the environment nor the line itself sets. */
function unsetVariablesIn(line: string, env: LineContext['env']): readonly string[] {
  const used = line.replace(/'[^']*'|\\[\s\S]/g, '_').matchAll(/\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g);
  const names = new Set([...used].map(([, plain, braced]) => plain ?? braced ?? ''));
  return [...names].filter((name) => {
    const sets = new RegExp(
      `(?:^|[\\s;(])${name}\\+?=|\\bfor\\s+${name}\\b|\\b(?:read|readarray|mapfile|getopts)\\b[^\\n;]*\\s${name}\\b`,
    );
    return !Object.hasOwn(env, name) && !isShellVariable(name) && !sets.test(line);
  });
}
