/** Formats the console's structured hints (`Hint`) as translated sentences. */

import { memberName } from '../base/index.ts';
import type { Failure, Hint, HintOf } from '../console/index.ts';
import type { Messages } from './en/messages.ts';
import { formatDiagnosis } from './formatDiagnosis.ts';
import { formatKeyHint } from './formatKeyHint.ts';
import { formatResult } from './formatResult.ts';
import { joinRich, propose, proposeAs, type RichText, toPlainText } from './richText/proposals.ts';

/** The console's advice, merged with the member diagnoses that the rest of the page also uses. */
type Hints = Messages['consoleHints'] & Messages['diagnoses'];

/** Returns the one or two sentences shown beside an error or an empty result. */
export function formatHint(messages: Messages, hint: Hint, corrections: readonly string[] = []): string {
  return toPlainText(formatRichHint(messages, hint, corrections));
}

/**
 * The same with its proposed commands.
 * @param corrections the typed line with the hint applied; see `correctedLines`
 */
export function formatRichHint(messages: Messages, hint: Hint, corrections: readonly string[]): RichText {
  if (hint.code === 'unknownCommand' && corrections.length > 0) return messages.consoleHints.tryInstead(corrections);
  return joinRich([sentencesOf(messages, hint), ...corrections.map(propose)], ' ');
}

function sentencesOf(messages: Messages, hint: Hint): RichText {
  const hints: Hints = { ...messages.consoleHints, ...messages.diagnoses };
  switch (hint.code) {
    case 'faultForbidden':
    case 'timeoutVariable':
    case 'peerPort':
    case 'clusterSize':
    case 'noTls':
    case 'uncheckedTls':
    case 'noDns':
    case 'noShell':
    case 'storeAsMemory':
    case 'mirrorsItself':
    case 'nothingRan':
    case 'longArgument':
    case 'historyExpansion':
    case 'unread':
    case 'notLoaded':
    case 'noInternet':
    case 'txnEnd':
    case 'txnTarget':
    case 'txnHeading':
    case 'txnComment':
    case 'txnSketch':
    case 'shortenedLease':
    case 'txnInput':
    case 'forceNewCluster':
    case 'noSnapshot':
      return hints[hint.code];
    case 'basicHelp': {
      const { examples, more } = hints.basicHelp;
      return joinRich(
        [...Object.entries(examples).map(([line, purpose]) => joinRich([propose(line), purpose], '  # ')), more],
        '\n',
      );
    }
    case 'leaseGranted': {
      const others = ['timetolive', 'keep-alive', 'revoke'].map((name) => proposeAs(name, `lease ${name} ${hint.id}`));
      return hints.leaseGranted(joinRich([propose(`put KEY VALUE --lease=${hint.id}`), ...others], ' · '));
    }
    case 'noEndpoints':
      return hints.noEndpoints(hint.endpoints.join(','));
    case 'unset':
      return hints.unset(hint.names, hint.line);
    case 'unknownCommand': {
      if (hint.line !== undefined) return hints.tryInstead([hint.line]);
      const [name, ...others] = hint.suggestions;
      return name === undefined || others.length > 0 ? hints.unknownCommand : hints.usage(name);
    }
    case 'unknownFlag':
      return hints.unknownFlag(hint.command, hint.suggestion);
    case 'meant':
      return hints.didYouMean(proposeIfCommand(hint.line));
    case 'ttl':
      return hints.ttl(hint.seconds, hint.put);
    case 'missingValue':
      return hints.missingValue(hint.instead);
    case 'dashValue':
      return hints.dashValue(hint.typed);
    case 'usage':
      return hints.usage(hint.command);
    case 'memberId':
      return hints.memberId(hint.typed);
    case 'leaseId':
      return hints.leaseId(hint.typed, `ID=$(etcdctl lease grant 60 | awk '{print $2}')`);
    case 'notConnected':
      return hints.unknownAddress(hint.endpoints.join(','), hint.members);
    case 'decimalId':
      return hints.decimalId(hint.hex);
    case 'noTimeLimit':
      return hints.noTimeLimit(hint.command, hint.line);
    case 'endsByInterrupt':
      return hints.endsByInterrupt[hint.command];
    case 'noConsole':
      return hints.noConsole(hint.command, hint.line);
    case 'unclosedQuote':
      return hints.unclosedQuote(hint.quote);
    case 'trailingBackslash':
      return hints.trailingBackslash;
    case 'unsupportedShell':
      return hints.unsupportedShell(hint.construct);
    case 'endless':
      return hints.endless(hint.command);
    case 'leftOut':
      if (hint.commands === undefined) return hints.leftOut(hint.count);
      return withNotRun(hints, hints.shellExited, hint.commands);
    case 'interrupted':
      return withNotRun(hints, hints.interrupted(hint.seconds, hint.commands.length), hint.commands);
    case 'endedByPage':
      return hints.endedByPage(listCommands(hints, [hint.line]));
    case 'notRun':
      return hints.notRun(listCommands(hints, hint.commands));
    case 'foreignComment':
      return hints.foreignComment(hint.line);
    case 'takenForOutput':
      return withNotRun(hints, hints.takenForOutput, hint.commands);
    case 'notHere':
    case 'noFile': {
      if (hint.code === 'notHere' && hint.shownBy === undefined) return hints.notHere(hint.name);
      // `--cluster` needs a quorum, to list the members.
      const all = hint.addresses === undefined ? '--cluster' : `--endpoints=${hint.addresses.join(',')}`;
      const name = memberName((hint.code === 'notHere' && hint.member) || 1);
      return hints.shownBy[hint.shownBy ?? 'host'](messages.panels.names.memberLog, name, all);
    }
    case 'faultInstead': {
      const place = /^(?:kubectl|oc)$/.test(hint.name) ? 'pod' : 'host';
      const reason = hints.faultReason[hint.name === 'etcd' ? 'startLine' : place];
      return hints.faultInstead(
        hint.lines.map((line) => propose(`fault ${line}`)),
        (hint.absent === undefined ? '' : hints.noSuchMember(hint.absent)) + reason,
        hint.lines.some((line) => /\bN\b/.test(line)),
      );
    }
    case 'ignoredContainer':
      return hints.ignoredContainer(hint.member);
    case 'ignoredFlags':
      return hints.ignoredFlags(hint.names);
    case 'clusterSetting':
      return hints.clusterSetting(hint.flag);
    case 'builtIn':
    case 'noPager':
      return hints[hint.code];
    case 'singleMember':
      return hints.singleMember;
    case 'without':
      return hints.without(hint.name, proposeIfCommand(hint.command));
    case 'placeholder':
      return hints.placeholder(hint.names);
    case 'plainHttp':
      return hints.https(hint.address);
    case 'noFolder':
      return hints.noFolder(hint.folder);
    case 'online':
      return hints.online(hint.command);
    case 'oldApi':
      return hints.oldApi(hint.typed, hint.today && proposeIfCommand(hint.today));
    case 'newerApi':
      return hints.newerApi(hint.name);
    case 'keysInstead':
      return hints.keysInstead(propose(hint.today));
    case 'lookalike':
      return hints.lookalike[lookalikeKind(hint.found, hint.meant)](hint.found, hint.meant);
    case 'powerShell':
      return hint.meant === undefined ? hints.powerShell(hint.found) : hints.powerShellContinuation(hint.found, hint.meant);
    case 'dropped':
      return hints.dropped(hint.words.join(' '), hint.instead);
    case 'txnCompare':
      return hints.txnCompare(hint.instead);
    case 'txnLookalike':
      return hints.txnLookalike(hint.found, hint.instead);
    case 'txnEmptyLine':
      return hints.txnEmptyLine(hint.before);
    case 'txnOperation':
      return hints.txnOperation(hint.instead);
    case 'noProgram':
      return hints.noProgram(hint.name);
    case 'etcdctlPanics':
      return hints.etcdctlPanics;
    case 'procedure': {
      const names = hint.members.map(memberName);
      const directories = names.map((name) => `${name}.etcd`).join(' ');
      // mktemp picks an unused name, so the command can be repeated.
      const moveAside = `mv ${directories} $(mktemp -d ${names.join('-')}.bak-XXX)`;
      const saveSnapshot = `etcdctl --endpoints=${names[0]}:2379 snapshot save s.db`;
      const operands = {
        names: names.join(hints.listSeparator),
        numbers: hint.members.join(','),
        directories,
        moveAside,
        saveSnapshot,
      };
      return messages.procedures[hint.type]({ ...hint, ...operands });
    }
    case 'restoreHere':
      return hints.restoreHere(messages.snapshotRestore.choose);
    case 'noSuchKey':
    case 'nothingFound':
    case 'nothingDeleted':
    case 'watchedKeys':
      return formatKeyHint(messages, hint);
    case 'deadline':
      return formatDeadline(messages, hints, hint);
    case 'unhealthy': {
      const { unhealthy } = hints;
      const unreachableMembers = hint.apart === undefined ? '' : unhealthy.unreachableMembers(hint.apart.stopped, hint.apart.cut);
      return [unhealthy[hint.request], unreachableMembers === '' ? unhealthy.wait : unreachableMembers].join(
        hints.sentenceSeparator,
      );
    }
    case 'notLeader':
      return hints.notLeader(hint.leader);
    case 'partlyHealthy':
    case 'watchCompacted':
      return hints[hint.code];
    case 'compacted':
    case 'futureRevision':
      return hint.result === undefined ? hints[hint.code] : formatResult(messages, hint.result).full;
    case 'watchWithoutLeader':
      return formatCause(messages, hints, hint) || hints.watchWithoutLeader(memberNames(hints, hint.endpoints));
    case 'refused': {
      if (hint.outcome === 'committed' && INDETERMINATE_ERRORS.has(hint.error)) return hints.outcome.committed;
      const outcome = INDETERMINATE_ERRORS.has(hint.error) ? formatOutcome(hints, hint.outcome ?? 'open', hint) : '';
      if (formatCause(messages, hints, hint)) return formatCause(messages, hints, hint, outcome);
      return joinSentences(hints, formatRequestError(hints, hint), outcome);
    }
  }
}

/** A console may have only four lines. */
const MAX_LISTED_COMMANDS = 4;
const MAX_LABEL_LENGTH = 48;

/** Proposes the first commands one by one, and the rest together. */
function listCommands(hints: Hints, commands: readonly string[]): RichText {
  const proposals = commands.slice(0, MAX_LISTED_COMMANDS).map((command) => proposeAs(labelOf(command), command));
  const rest = commands.slice(MAX_LISTED_COMMANDS);
  if (rest.length > 0) proposals.push(proposeAs(hints.andMore(rest.length), rest.join('\n')));
  return joinRich(proposals, ' · ');
}

/** A short comment at the end stays whole, because it may count the lines that a summary leaves out. */
function labelOf(command: string): string {
  const line = command.trim().replace(/\n\s*/g, ' ⏎ ');
  const [comment = ''] = / # [^#⏎]{1,48}$/.exec(line) ?? [];
  const characters = [...line.slice(0, line.length - comment.length)];
  const label = characters.slice(0, MAX_LABEL_LENGTH).join('');
  return (characters.length > MAX_LABEL_LENGTH ? `${label}…` : label) + comment;
}

function withNotRun(hints: Hints, cause: string, commands: readonly string[]): RichText {
  if (commands.length === 0) return cause;
  return joinSentences(hints, cause, hints.notRun(listCommands(hints, commands)));
}

/** A replacement may also be a flag, a comparison of a txn, the program's name, or the two commands that give a key a TTL. */
function proposeIfCommand(text: string): RichText {
  if (/^(?:-\S+$|\w+\(|etcdctl$)/.test(text)) return text;
  return joinRich(text.split(/(?<=^lease grant SECONDS), /).map(propose), ', ');
}

function formatRequestError({ refused, noSpace }: Hints, { error, room }: HintOf<'refused'>): RichText {
  if (error === 'noSpace') return noSpace[room ?? 'compaction'];
  return refused[error in refused ? (error as keyof typeof refused) : 'other']; // the check before it makes it one of the keys
}

function formatDeadline(messages: Messages, hints: Hints, hint: HintOf<'deadline'>): RichText {
  const { request, endpoints, timeout, isOwnStore, diagnosis, outcome } = hint;
  // The write was committed despite the timeout, so the cause does not matter.
  if (outcome === 'committed') return hints.outcome.committed;
  const seconds = (timeout ?? 0) / 1_000_000;
  const retry = diagnosis?.advice.find(({ remedy, retryAt }) => remedy === undefined && retryAt === undefined);
  const isShort = diagnosis !== undefined && retry?.isAtOnce === true && timeout !== undefined && seconds < SHORT_TIMEOUT_SECONDS;
  const hasFact = isShort || hint.unreached !== undefined || (diagnosis?.request ?? diagnosis?.obstacle) !== undefined;
  // No member has read the request, and a serializable read would fare no better.
  const isUnread = hint.unreached !== undefined || ['stopped', 'paused', 'removed'].includes(diagnosis?.obstacle?.type ?? '');
  const isStatedByCause = diagnosis?.obstacle?.type === 'election' && diagnosis.obstacle.isChange;
  const isWrite = request === 'put' || request === 'deleteRange';
  const fate = isWrite
    ? formatOutcome(hints, outcome ?? (isUnread && hint.unreached?.type !== 'isolatedClient' ? 'none' : 'open'), hint)
    : '';
  // A low console shows only the first lines of a hint, so a certain loss comes before its cause.
  const [first, last] = outcome === 'lost' ? [fate, ''] : ['', fate];
  const cause = isShort
    ? joinSentences(hints, hints.timeoutTooShort(diagnosis.member, String(seconds)), last)
    : formatCause(messages, hints, hint, last);
  return joinSentences(
    hints,
    first,
    hasFact ? '' : hints.deadline(memberNames(hints, endpoints), String(seconds)),
    /^member(?!List)/.test(request) && !isUnread && !isStatedByCause ? hints.changeIsWrite : '',
    cause,
    request === 'range' && isOwnStore !== true && retry === undefined && !isUnread ? hints.afterRead : '',
  );
}

/** Only `outcome` if the cause is unknown. */
function formatCause(messages: Messages, hints: Hints, { unreached, diagnosis }: Failure, outcome = ''): RichText {
  if (unreached === undefined) return diagnosis === undefined ? outcome : formatDiagnosis(messages, diagnosis, true, outcome);
  if (unreached.type === 'isolatedClient') return joinSentences(hints, hints.isolatedClient(unreached.client), outcome);
  const { address, members } = unreached;
  return joinSentences(hints, /^https:/.test(address) ? hints.https(address) : hints.unknownAddress(address, members), outcome);
}

function joinSentences({ sentenceSeparator }: Hints, ...sentences: readonly RichText[]): RichText {
  return joinRich(sentences, sentenceSeparator);
}

/** Describes a write's outcome at the time of the error and, once known, whether it was later committed or lost. */
function formatOutcome(
  { outcome: text, since, sentenceSeparator: separator }: Hints,
  outcome: NonNullable<Failure['outcome']>,
  { open }: Failure,
): string {
  const became = open?.became;
  if (became === undefined) return text[outcome];
  return text[outcome] + separator + (became > 0 ? since.committed(became) : since.lost);
}

/** Errors after which a write may or may not have been committed. */
const INDETERMINATE_ERRORS: ReadonlySet<string> = new Set([
  'leaderChanged',
  'timeout',
  'timeoutDueToLeaderFail',
  'timeoutDueToConnectionLost',
  'connectionLost',
]);

/** Below this timeout, in seconds, even a healthy cluster may not respond in time. */
const SHORT_TIMEOUT_SECONDS = 1;

/** Classifies a lookalike character, such as a curly quote or full-width punctuation. */
function lookalikeKind(found: string, intended: string): keyof Hints['lookalike'] {
  if (found.startsWith('&')) return 'entity';
  if (intended === ' ') return 'blank';
  if (intended.startsWith('-') && intended.length > 1) return 'flag';
  return /[、。\uff01-\uff5e]/.test(found) && !/["']/.test(intended) ? 'fullWidth' : 'quote';
}

/** Lists the endpoints by member name, without the scheme and the default client port. */
function memberNames({ listSeparator }: Hints, endpoints: readonly string[]): string {
  return endpoints.map((endpoint) => endpoint.replace(/^http:\/\/|:2379$/g, '')).join(listSeparator);
}
