/** The `txn` command: reads comparisons and operations from standard input and sends them as one transaction. */
import { type Bytes, fail, ok, type Result, utf8Decode, utf8Encode } from '../../base/index.ts';
import type { Compare, TxnOperation } from '../../engine/server/api/index.ts';
import { type CommandSpec, HELP_FLAG, ROOT, TXN } from '../parse/commandTable.ts';
import { commandName, findCommandBelow, visibleFlags } from '../parse/findCommand.ts';
import { boolFlag, parseFlags } from '../parse/flags.ts';
import { goBackquote } from '../parse/goText.ts';
import { fallbackHelpTexts, type HelpTexts, renderUsage, renderUsageHelp } from '../parse/help.ts';
import { suspectCharacterIn } from '../parse/lookalikeCharacters.ts';
import { hintForNewer } from '../parse/suggestCommands.ts';
import { type ExitCode, emitHint, print, printError, type Steps } from '../program/effects.ts';
import type { Hint } from '../program/hints.ts';
import { openClient } from './clientSetup.ts';
import { type CommandContext, callOrExit, display, EXIT, exitWithError, exitWithUsage } from './commandHelpers.ts';
import { delRequest } from './del.ts';
import { getRequest } from './get.ts';
import { hintForIgnoredArguments } from './ignoredArguments.ts';
import { putRequest } from './put.ts';
import { hintForCompare, hintForOperation, lookalikeHint, suggestCompare } from './txnHints.ts';
import { parseCompare, splitWords, trimBlanks } from './txnParser.ts';

/** The commands allowed in a transaction block. Each line is resolved like a separate command line. */
const OPERATIONS: CommandSpec = {
  ...ROOT,
  persistent: [],
  children: ['put', 'get', 'del', 'help'].flatMap((name) => ROOT.children.filter((child) => child.name === name)),
};

/** `txn [-i]`: three blocks on standard input, each ended by an empty line. */
export function* txn(context: CommandContext): Steps<ExitCode> {
  if (context.args.length > 0) return yield* exitWithUsage(context, 'txn command does not accept argument');
  const client = yield* openClient(context);
  if (!client.ok) return client.error;
  const isInteractive = boolFlag(context.flags, TXN.interactive);
  const block = function* <T>(prompt: string, read: (line: Bytes) => Steps<Result<T, ExitCode>>): Steps<Result<T[], ExitCode>> {
    if (isInteractive) yield* print(`${prompt}\n`);
    return yield* readBlock(read);
  };
  const compare = yield* block('compares:', readCompare);
  if (!compare.ok) return compare.error;
  const success = yield* block('success requests (get, put, del):', (line) => readOperation(context, line, false));
  if (!success.ok) return success.error;
  const failure = yield* block('failure requests (get, put, del):', (line) => readOperation(context, line, true));
  if (!failure.ok) return failure.error;
  const request = { type: 'txn', compare: compare.value, success: success.value, failure: failure.value } as const;
  // etcdctl sets no deadline for a transaction, so the server's timeout applies.
  const response = yield* callOrExit(client.value, request, undefined);
  if (!response.ok) return response.error;
  return yield* display(response.value, client.value);
}

/** Reads lines up to an empty one. The end of input inside a block is an error. */
function* readBlock<T>(read: (line: Bytes) => Steps<Result<T, ExitCode>>): Steps<Result<T[], ExitCode>> {
  const items: T[] = [];
  for (;;) {
    const reply = yield { type: 'receive', input: true };
    if (reply.type !== 'line') {
      const exit = yield* exitWithError(EXIT.invalidInput, 'EOF');
      yield* emitHint({ code: 'txnEnd' });
      return fail(exit);
    }
    const line = trimBlanks(reply.line);
    if (line === '') return ok(items);
    const item = yield* read(line);
    if (!item.ok) return item;
    items.push(item.value);
  }
}

function* readCompare(line: Bytes): Steps<Result<Compare, ExitCode>> {
  const compare = parseCompare(line);
  if (compare.ok) return compare;
  const { text, isPanic } = compare.error;
  const typed = utf8Decode(line);
  if (isPanic) return fail(yield* panic(text, suggestCompare(typed) === undefined ? undefined : hintForCompare(typed)));
  const exit = yield* exitWithError(EXIT.invalidInput, text);
  yield* emitHint(hintForCompare(typed));
  return fail(exit);
}

/** Emulates a panic in etcdctl: prints the start of Go's trace and returns its exit code. */
export function* panic(text: Bytes, hint: Hint = { code: 'etcdctlPanics' }): Steps<ExitCode> {
  yield* printError(`panic: ${text}\n\ngoroutine 1 [running]:\n`);
  yield* emitHint(hint);
  return EXIT.badConnection;
}

/** @param isLast the line is in the last of the three blocks */
function* readOperation(context: CommandContext, line: Bytes, isLast: boolean): Steps<Result<TxnOperation, ExitCode>> {
  const words = splitWords(line);
  const rejectOperation = function* (
    text: Bytes,
    hint = hintForOperation(utf8Decode(line), isLast),
  ): Steps<Result<TxnOperation, ExitCode>> {
    const exit = yield* exitWithError(EXIT.invalidInput, text);
    yield* emitHint(hint);
    return fail(exit);
  };
  if (words === undefined) return yield* rejectOperation('invalid syntax');
  const invalid = (hint?: Hint) => rejectOperation(`invalid txn request: ${line}`, hint);
  if (words.length < 2) return yield* rejectOperation(`invalid txn compare request: ${line}`);
  const found = findCommandBelow(OPERATIONS, words);
  if (!found.ok) return yield* invalid();
  const { path, words: rest } = found.value;
  const help = context.options.helpTexts ?? fallbackHelpTexts;
  const flags = parseFlags([...visibleFlags(path), HELP_FLAG], rest);
  if (!flags.ok) {
    yield* printError(utf8Encode(`${renderUsage(path, help)}\n`));
    return yield* invalid(hintForNewer(commandName(path), flags.error.unknown));
  }
  // A line that names no operation prints help.
  if (path.length < 2 || boolFlag(flags.value, HELP_FLAG)) return yield* hang(print(utf8Encode(renderUsageHelp(path, help))));
  if (commandName(path) === 'help') return yield* hang(printHelpTopic(flags.value.args, help));
  const name = commandName(path);
  const operation = { name, flags: flags.value, args: flags.value.args };
  const lookalike = suspectCharacterIn(utf8Decode(line));
  yield* emitHint(lookalike === undefined ? hintForIgnoredArguments(name, flags.value) : lookalikeHint(lookalike));
  if (name === 'get') return yield* getRequest(operation);
  if (name === 'del') return yield* delRequest(operation);
  return yield* putRequest(operation, noValue);
}

/** Handles `help NAME` in place of an operation. */
function* printHelpTopic(topic: readonly Bytes[], help: HelpTexts): Steps<void> {
  const found = findCommandBelow(OPERATIONS, topic);
  if (found.ok) return yield* print(utf8Encode(renderUsageHelp(found.value.path, help)));
  const unknown = `Unknown help topic [${topic.map(goBackquote).join(' ')}]\n`;
  yield* printError(unknown + utf8Encode(renderUsage([OPERATIONS], help)));
}

/** Prints help and then blocks forever: etcdctl waits for an operation that the help command never produces. */
function* hang(help: Steps<void>): Steps<never> {
  yield* help;
  for (;;) yield { type: 'receive', input: false };
}

/** etcdctl would read the value from the rest of standard input, but it has already buffered all of it. */
// biome-ignore lint/correctness/useYield: there is nothing to read
function* noValue(): Steps<Bytes> {
  return '';
}
