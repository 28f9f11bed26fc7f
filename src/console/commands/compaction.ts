/** The `compaction` command. */

import { COMPACTION } from '../parse/commandTable.ts';
import { boolFlag } from '../parse/flags.ts';
import { goQuote, parseGoInt, toSafeInteger } from '../parse/goText.ts';
import { type ExitCode, print, type Steps } from '../program/effects.ts';
import { openClient } from './clientSetup.ts';
import { type CommandContext, callOrExit, commandTimeout, EXIT, exitWithUsage } from './commandHelpers.ts';

/** `compaction [--physical] REVISION`. The output is the same for every writer. */
export function* compaction(context: CommandContext): Steps<ExitCode> {
  const { args, flags } = context;
  const [typed] = args;
  if (typed === undefined || args.length !== 1) return yield* exitWithUsage(context, 'compaction command needs 1 argument');
  const revision = parseGoInt(typed, 10);
  if (!revision.ok)
    return yield* exitWithUsage(context, `strconv.ParseInt: parsing ${goQuote(typed)}: ${revision.error}`, EXIT.error);
  const timeout = commandTimeout(context);
  const client = yield* openClient(context);
  if (!client.ok) return client.error;
  const physical = boolFlag(flags, COMPACTION.physical);
  const number = toSafeInteger(revision.value);
  const response = yield* callOrExit(client.value, { type: 'compaction', revision: number, physical }, timeout, number);
  if (!response.ok) return response.error;
  yield* print(`compacted revision ${revision.value}\n`);
  return EXIT.success;
}
