/** The `del` command. */
import { fail, ok, type Result } from '../../base/index.ts';
import type { DeleteRangeRequest } from '../../engine/server/api/index.ts';
import { DEL } from '../parse/commandTable.ts';
import { boolFlag } from '../parse/flags.ts';
import { goQuote } from '../parse/goText.ts';
import { type ExitCode, emitHint, printError, type Steps } from '../program/effects.ts';
import { keyRange } from '../program/keyRange.ts';
import { openClient } from './clientSetup.ts';
import { type CommandContext, callOrExit, commandTimeout, display, exitWithUsage } from './commandHelpers.ts';
import { hintForKeys } from './keyHints.ts';

/** The delay (µs) during which the user can cancel a range deletion. */
const RANGE_PAUSE = 2_000_000;

/** `del [options] <key> [range_end]`. */
export function* del(context: CommandContext): Steps<ExitCode> {
  const request = yield* delRequest(context);
  if (!request.ok) return request.error;
  const client = yield* openClient(context);
  if (!client.ok) return client.error;
  const response = yield* callOrExit(client.value, request.value, commandTimeout(context));
  if (!response.ok) return response.error;
  const exit = yield* display(response.value, client.value);
  if (response.value.deleted > 0 || client.value.writer !== 'simple') return exit;
  const { args, flags } = context;
  const isPrefix = boolFlag(flags, DEL.prefix);
  yield* emitHint(hintForKeys({ name: 'del', args, flags, isPrefix, isFromKey: boolFlag(flags, DEL.fromKey) }));
  return exit;
}

/** Builds the request from the arguments. A range without `--range` first prints a warning and pauses. */
export function* delRequest(context: Pick<CommandContext, 'name' | 'flags' | 'args'>): Steps<Result<DeleteRangeRequest, ExitCode>> {
  const { flags, args } = context;
  const prefix = boolFlag(flags, DEL.prefix);
  const fromKey = boolFlag(flags, DEL.fromKey);
  const [first, end] = args;
  if (first === undefined || args.length > 2)
    return fail(yield* exitWithUsage(context, 'del command needs one argument as key and an optional argument as range_end'));
  if (prefix && fromKey)
    return fail(yield* exitWithUsage(context, '`--prefix` and `--from-key` cannot be set at the same time, choose one'));
  if (end !== undefined) {
    if (prefix || fromKey)
      return fail(
        yield* exitWithUsage(context, 'too many arguments, only accept one argument when `--prefix` or `--from-key` is set'),
      );
    if (!boolFlag(flags, DEL.range)) {
      yield* printError(
        `Warning: Keys between ${goQuote(first)} and ${goQuote(end)} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide \`--range\` flag to avoid the delay.\n`,
      );
      yield { type: 'sleep', duration: RANGE_PAUSE };
    }
  }

  return ok({ type: 'deleteRange', ...keyRange(first, prefix, fromKey, end ?? ''), prevKv: boolFlag(flags, DEL.prevKv) });
}
