/** Compiles a command line to a program: dispatches the command, parses its flags, and prints etcdctl 3.6.14's help and errors. */
import { assert, type Bytes, utf8Decode, utf8Encode } from '../../base/index.ts';
import {
  authDisable,
  authEnable,
  authStatus,
  roleAdd,
  roleDelete,
  roleGet,
  roleGrantPermission,
  roleList,
  roleRevokePermission,
  userAdd,
  userDelete,
  userGet,
  userGrantRole,
  userList,
  userPasswd,
  userRevokeRole,
} from '../commands/auth.ts';
import { isProgram, reportTokenizeError, runInShell, variablesOf } from '../commands/builtInPrograms.ts';
import { checkDatascale, checkPerf } from '../commands/check.ts';
import { type CommandContext, type CommandOptions, EXIT, exitWithError } from '../commands/commandHelpers.ts';
import { compaction } from '../commands/compaction.ts';
import { curl } from '../commands/curl.ts';
import { del } from '../commands/del.ts';
import { downgradeCancel, downgradeEnable, downgradeValidate } from '../commands/downgrade.ts';
import { endpointHashKv, endpointHealth, endpointStatus } from '../commands/endpoint.ts';
import { etcd } from '../commands/etcd.ts';
import { etcdutl } from '../commands/etcdutl.ts';
import { fault } from '../commands/fault.ts';
import { get } from '../commands/get.ts';
import { hintForIgnoredArguments } from '../commands/ignoredArguments.ts';
import { hintForClientFlags } from '../commands/ignoredFlags.ts';
import { leaseGrant, leaseKeepAlive, leaseList, leaseRevoke, leaseTimeToLive } from '../commands/lease.ts';
import { elect, lock } from '../commands/lock.ts';
import { alarmDisarm, alarmList, defrag, moveLeader, snapshotSave } from '../commands/maintenance.ts';
import { makeMirror } from '../commands/makeMirror.ts';
import { memberAdd, memberList, memberPromote, memberRemove, memberUpdate } from '../commands/member.ts';
import { put } from '../commands/put.ts';
import { txn } from '../commands/txn.ts';
import { watch } from '../commands/watch.ts';
import { type CommandSpec, HELP_FLAG, ROOT } from '../parse/commandTable.ts';
import { serverArgumentsOf } from '../parse/etcdRelease.ts';
import { escapeFaultOperators } from '../parse/faultOperators.ts';
import { commandName, findCommand, type UnknownCommand, visibleFlags } from '../parse/findCommand.ts';
import { boolFlag, type FlagError, parseFlags } from '../parse/flags.ts';
import { goBackquote, goQuote } from '../parse/goText.ts';
import { API_VERSION, ETCDCTL_VERSION, fallbackHelpTexts, renderHelp } from '../parse/help.ts';
import { formatMissingProgram, hintForProgram, isHostProgram } from '../parse/hostPrograms.ts';
import { replacementCommand, replacementFlag, toEtcdutlCommand } from '../parse/legacyCommands.ts';
import { locateContainer, stripWrappers } from '../parse/normalizeInvocation.ts';
import { withServerVariables } from '../parse/serverFlags.ts';
import { hintForCommand, hintForFlag, hintForNewer, hintForSubcommand, suggestName, withFlags } from '../parse/suggestCommands.ts';
import { tokenize } from '../parse/tokenize.ts';
import { changeVariables } from '../parse/variables.ts';
import { type ExitCode, emitHint, type Program, print, printError, type Steps } from '../program/effects.ts';
import type { Hint } from '../program/hints.ts';
import { hintForContainer, inContainer } from './container.ts';

export type { CommandOptions } from '../commands/commandHelpers.ts';

/** A typed line, ready to run. */
export interface CompiledLine {
  readonly program: Program;
  /** The environment that the next line starts with: the same object, unless this line only sets variables. */
  readonly env: Readonly<Record<string, string>>;
}

/** Every command of the table that is not a group. */
const COMMANDS: ReadonlyMap<string, (context: CommandContext) => Steps<ExitCode>> = new Map([
  ['get', get],
  ['put', put],
  ['del', del],
  ['txn', txn],
  ['compaction', compaction],
  ['alarm list', alarmList],
  ['alarm disarm', alarmDisarm],
  ['defrag', defrag],
  ['endpoint health', endpointHealth],
  ['endpoint status', endpointStatus],
  ['endpoint hashkv', endpointHashKv],
  ['move-leader', moveLeader],
  ['watch', watch],
  ['version', version],
  ['lease grant', leaseGrant],
  ['lease revoke', leaseRevoke],
  ['lease timetolive', leaseTimeToLive],
  ['lease list', leaseList],
  ['lease keep-alive', leaseKeepAlive],
  ['member add', memberAdd],
  ['member remove', memberRemove],
  ['member update', memberUpdate],
  ['member list', memberList],
  ['member promote', memberPromote],
  ['snapshot save', snapshotSave],
  ['make-mirror', makeMirror],
  ['lock', lock],
  ['elect', elect],
  ['auth enable', authEnable],
  ['auth disable', authDisable],
  ['auth status', authStatus],
  ['user add', userAdd],
  ['user delete', userDelete],
  ['user get', userGet],
  ['user list', userList],
  ['user passwd', userPasswd],
  ['user grant-role', userGrantRole],
  ['user revoke-role', userRevokeRole],
  ['role add', roleAdd],
  ['role delete', roleDelete],
  ['role get', roleGet],
  ['role list', roleList],
  ['role grant-permission', roleGrantPermission],
  ['role revoke-permission', roleRevokePermission],
  ['check perf', checkPerf],
  ['check datascale', checkDatascale],
  ['completion', completion],
  ['downgrade validate', downgradeValidate],
  ['downgrade enable', downgradeEnable],
  ['downgrade cancel', downgradeCancel],
]);

/**
 * Compiles a line using shell quoting rules; the leading `etcdctl` is optional. NAME=value before a command applies to that
 * command, and alone or after `export` to all later ones. An invalid line compiles to a program that prints the error.
 *
 * @param status the exit code of the previous line, for `$?`
 */
export function compileLine(line: string, options: CommandOptions, status: ExitCode = 0): CompiledLine {
  const tokens = tokenize(escapeFaultOperators(line), variablesOf(options.env, status));
  if (!tokens.ok) return { program: reportTokenizeError(tokens.error), env: options.env };
  const { assignments, words } = stripWrappers(tokens.value);
  const env = assignments.length === 0 ? options.env : { ...options.env, ...Object.fromEntries(assignments) };
  if (words.length === 0) return { program: emptyProgram(), env };
  const changed = changeVariables(words, env);
  if (changed !== undefined) return { program: emptyProgram(), env: changed };
  const container = locateContainer(tokens.value.words).map((at) => tokens.value.words[at] ?? '');
  const program = inContainer(container, { ...options, env }, (inner) => programOf(words, inner));
  return { program: container.length === 0 ? program : afterHint(hintForContainer(container, options), program), env: options.env };
}

function* afterHint(hint: Hint, program: Program): Program {
  yield* emitHint(hint);
  return yield* program;
}

/** Returns the program for a list of words. The leading `etcdctl` is optional. */
export function programOf(words: readonly string[], options: CommandOptions): Program {
  const [name = ''] = words;
  const { encode = utf8Encode } = options;
  const serverArguments = serverArgumentsOf(words);
  if (serverArguments !== undefined)
    return options.canStartMember === true
      ? etcd(serverArguments, options.env)
      : reportMissingProgram([name === 'nohup' ? 'etcd' : name, ...withServerVariables(serverArguments, options.env)]);
  if (isHostProgram(name)) return reportMissingProgram(words);
  if (name === 'help' && words.length === 1 && options.offersGuidance) return basicHelp();
  if (name === 'etcdutl') return etcdutl(words.slice(1).map(encode), options);
  if (name === 'fault') return fault(words.slice(1));
  if (name === 'curl') return curl(words.slice(1).map(encode));
  if (isProgram(name))
    return runInShell(words.map(encode), options.env, (args, inner) =>
      etcdctl(args, { ...options, env: inner, offersGuidance: false }),
    );
  return etcdctl(name === 'etcdctl' ? words.slice(1) : words, options);
}

/**
 * Runs etcdctl once.
 *
 * @param args the arguments after `etcdctl`, as text
 */
export function* etcdctl(args: readonly string[], options: CommandOptions): Program {
  const words = args.map(options.encode ?? utf8Encode);
  const found = findCommand(words);
  if (!found.ok) {
    const { typed, suggestions } = found.error;
    const suggestionText =
      suggestions.length === 0 ? '' : `\n\nDid you mean this?\n${suggestions.map((name) => `\t${name}\n`).join('')}`;
    yield* printError(`Error: unknown command ${goQuote(typed)} for "etcdctl"${suggestionText}\nRun 'etcdctl --help' for usage.\n`);
    yield* emitHint(hintForUnknownCommand(args, found.error));
    return EXIT.error;
  }
  const { path, firstArgument } = found.value;
  const name = commandName(path);
  const spec = path.at(-1) ?? ROOT; // a path is never empty
  const help = options.helpTexts ?? fallbackHelpTexts;
  const flags = parseFlags([...visibleFlags(path), HELP_FLAG], found.value.words);
  const etcdutlCommand = name === 'snapshot' ? toEtcdutlCommand(args) : undefined;
  let subcommandHint: Hint | undefined;
  if (etcdutlCommand !== undefined) subcommandHint = oldApi(`snapshot ${etcdutlCommand.command}`, etcdutlCommand.today);
  else if (firstArgument !== undefined && spec.children.length > 0)
    subcommandHint = hintForSubcommand(spec, args, utf8Decode(firstArgument));
  if (!flags.ok) {
    return yield* reportFlagError(
      path,
      flags.error,
      help,
      hintForNewer(name, flags.error.unknown) ??
        subcommandHint ??
        hintForFlag(name, args, flags.error.unknown ?? '', visibleFlags(path)),
    );
  }
  if (boolFlag(flags.value, HELP_FLAG) || spec.children.length > 0) {
    yield* print(utf8Encode(renderHelp(path, help)));
    yield* emitHint(subcommandHint);
    return EXIT.success;
  }
  if (name === 'help') return yield* helpCommand(flags.value.args, help);
  const inherited = path.slice(1, -1).flatMap((ancestor) => ancestor.persistent);
  const context: CommandContext = {
    name,
    flags: flags.value,
    args: flags.value.args,
    words,
    inherited,
    options,
    etcdctl: (nested, env) => etcdctl(nested, { ...options, env, offersGuidance: false }),
  };
  const command = COMMANDS.get(name);
  assert(command !== undefined, 'every command of the table is there', { name });
  yield* emitHint(hintForClientFlags(flags.value, options.env));
  if (options.env.ETCDCTL_COMMAND_TIMEOUT) yield* emitHint({ code: 'timeoutVariable' });
  const exit = yield* command(context);
  if (exit === EXIT.success) yield* emitHint(hintForIgnoredArguments(name, flags.value));
  return exit;
}

/** Reports a program that exists only on a real host. */
function* reportMissingProgram(words: readonly string[]): Program {
  yield* printError(utf8Encode(formatMissingProgram(words)));
  yield* emitHint(hintForProgram(words));
  return 127;
}

function hintForUnknownCommand(args: readonly string[], unknown: UnknownCommand): Hint {
  const hint = hintForOtherName(args, utf8Decode(unknown.typed));
  // etcdctl has already asked "Did you mean".
  if (hint?.code === 'meant' && unknown.suggestions.length > 0) return { code: 'unknownCommand', ...unknown, line: hint.line };
  return hint ?? { code: 'unknownCommand', ...unknown };
}

/** A legacy command or a synonym. Its replacement keeps the global flags that precede it. */
function hintForOtherName(args: readonly string[], typed: string): Hint | undefined {
  const at = args.indexOf(typed);
  const leading = parseFlags(visibleFlags([ROOT]), args.slice(0, at).map(utf8Encode));
  const withLeading = (line: string): string => (leading.ok && line !== '' ? withFlags(line, leading.value) : line);
  const replacement = replacementCommand(args.slice(at));
  if (replacement !== undefined) return oldApi(typed, withLeading(replacement));
  const hint = hintForNewer('etcdctl', typed) ?? hintForCommand(args.slice(at));
  return hint?.code === 'meant' ? { ...hint, line: withLeading(hint.line) } : hint;
}

function oldApi(typed: string, replacement: string): Hint {
  return { code: 'oldApi', typed, today: replacement === '' ? undefined : replacement };
}

/** `completion SHELL`: prints no script, because the console has its own completion. */
function* completion(context: CommandContext): Steps<ExitCode> {
  const [shell, ...more] = context.args;
  const known = shell !== undefined && more.length === 0 && /^(?:bash|zsh|fish|powershell)$/.test(shell);
  if (known) {
    const exit = yield* exitWithError(EXIT.error, `there is no ${shell} here that could run a completion script`);
    yield* emitHint({ code: 'noShell' });
    return exit;
  }
  const unknown = more.length === 0 && shell !== undefined ? shell : undefined;
  const text =
    unknown === undefined
      ? `accepts 1 arg(s), received ${context.args.length}`
      : `invalid argument ${goQuote(unknown)} for "etcdctl completion"`;
  yield* printError(`Error: ${text}\n`);
  const found = findCommand(['completion']);
  assert(found.ok, 'completion is a command');
  yield* print(utf8Encode(renderHelp(found.value.path, context.options.helpTexts ?? fallbackHelpTexts)));
  yield* printError('\n');
  yield* emitHint({ code: 'usage', command: context.name });
  return EXIT.error;
}

function* version(): Steps<ExitCode> {
  yield* print(`etcdctl version: ${ETCDCTL_VERSION}\nAPI version: ${API_VERSION}\n`);
  return EXIT.success;
}

function* basicHelp(): Program {
  yield* emitHint({ code: 'basicHelp' });
  return EXIT.success;
}

function* helpCommand(topic: readonly Bytes[], words: NonNullable<CommandOptions['helpTexts']>): Steps<ExitCode> {
  const found = findCommand(topic);
  if (!found.ok) {
    yield* printError(`Unknown help topic [${topic.map(goBackquote).join(' ')}]\n`);
    yield* print(utf8Encode(renderHelp([ROOT], words, false)));
    yield* emitHint(hintForNewer('etcdctl', found.error.typed));
  } else yield* print(utf8Encode(renderHelp(found.value.path, words)));
  return EXIT.success;
}

/**
 * Prints a flag error to standard error and the command's help to standard output.
 *
 * @param specific a hint that replaces the general ones
 */
function* reportFlagError(
  path: readonly CommandSpec[],
  error: FlagError,
  words: NonNullable<CommandOptions['helpTexts']>,
  specific: Hint | undefined,
): Steps<ExitCode> {
  const command = commandName(path) || 'etcdctl';
  yield* printError(`Error: ${error.text}\n`);
  yield* print(utf8Encode(renderHelp(path, words)));
  yield* printError('\n');
  const typed = error.unknown;
  const replacement = typed === undefined ? undefined : replacementFlag(typed, visibleFlags(path));
  if (specific !== undefined) yield* emitHint(specific);
  else if (typed === undefined) yield* emitHint({ code: 'usage', command });
  else if (replacement !== undefined) yield* emitHint(oldApi(typed.replace(/=[\s\S]*$/, ''), replacement));
  else if (!typed.startsWith('--') && path.at(-1)?.children.length === 0) yield* emitHint({ code: 'dashValue', command, typed });
  else {
    const suggestion = suggestName(
      typed,
      visibleFlags(path).map((flag) => `--${flag.name}`),
    );
    yield* emitHint({ code: 'unknownFlag', command, typed, suggestion });
  }
  return EXIT.error;
}

// biome-ignore lint/correctness/useYield: this program has no effects
function* emptyProgram(): Program {
  return EXIT.success;
}
