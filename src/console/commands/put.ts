/** The `put` command. */
import { type Bytes, fail, ok, type Result, toId64 } from '../../base/index.ts';
import type { PutRequest } from '../../engine/server/api/index.ts';
import { PUT } from '../parse/commandTable.ts';
import { boolFlag, textFlag } from '../parse/flags.ts';
import { goQuote, parseGoInt } from '../parse/goText.ts';
import { type ExitCode, readInput, type Steps } from '../program/effects.ts';
import { callAndDisplay } from './callAndDisplay.ts';
import { type CommandContext, exitWithUsage } from './commandHelpers.ts';
import { exitWithoutId } from './invalidId.ts';

const NEEDS_ARGUMENTS = 'put command needs 1 argument and input from stdin or 2 arguments';

/** `put [options] <key> <value>`; without a value all of standard input is the value. */
export function* put(context: CommandContext): Steps<ExitCode> {
  const request = yield* putRequest(context, readInput);
  if (!request.ok) return request.error;
  return yield* callAndDisplay(context, request.value);
}

/**
 * Builds the request from the arguments.
 * @param readValue supplies a value that is not among the arguments; '' = none
 */
export function* putRequest(
  context: Pick<CommandContext, 'name' | 'flags' | 'args'>,
  readValue: () => Steps<Bytes>,
): Steps<Result<PutRequest, ExitCode>> {
  const { flags, args } = context;
  const ignoreValue = boolFlag(flags, PUT.ignoreValue);
  const [key] = args;
  if (key === undefined) return fail(yield* exitWithUsage(context, NEEDS_ARGUMENTS));
  if (ignoreValue && args.length > 1)
    return fail(yield* exitWithUsage(context, "put command needs only 1 argument when 'ignore-value' is set"));
  let value = ignoreValue ? '' : args[1];
  if (value === undefined) {
    value = yield* readValue();
    if (value === '') return fail(yield* exitWithUsage(context, NEEDS_ARGUMENTS));
  }
  const leaseText = textFlag(flags, PUT.lease);
  const lease = parseGoInt(leaseText, 16);
  if (!lease.ok) {
    const parseError = `strconv.ParseInt: parsing ${goQuote(leaseText)}: ${lease.error}`;
    return fail(yield* exitWithoutId(leaseText, `bad lease ID (${parseError}), expecting ID in Hex`, 'leaseId'));
  }
  return ok({
    type: 'put',
    key,
    value,
    lease: toId64(BigInt.asUintN(64, lease.value)),
    prevKv: boolFlag(flags, PUT.prevKv),
    ignoreValue,
    ignoreLease: boolFlag(flags, PUT.ignoreLease),
  });
}
