/** Hints that explain a command's error or empty result to a student. They are plain data; src/i18n has their texts. */

import type { ApiError, ApiErrorCode } from '../../engine/server/api/errors.ts';
import type { CommandResult, Diagnosis, ProcedureHint, RequestedRange, UnreachableVoters, WriteOutcome } from '../../view/index.ts';

/**
 * Discriminated by `code`. Run files store a hint's text, but autosave stores this data, so codes and fields keep their spelling.
 */
export type Hint =
  | ProcedureHint
  /** The response to a bare `help`: the basic commands, with an example each. */
  | { readonly code: 'basicHelp' }
  /** The next steps with a new lease. `id` is in hexadecimal. */
  | { readonly code: 'leaseGranted'; readonly id: string }
  /** A flag requests TLS or names a TLS file, but members do not support TLS and the file does not exist. */
  | { readonly code: 'noTls' }
  /** A command written for a TLS cluster was served without checking its certificates. */
  | { readonly code: 'uncheckedTls' }
  /** An `https://` address was used without an option that trusts its certificate. */
  | { readonly code: 'plainHttp'; readonly address: string }
  /** `--endpoints` is empty. `endpoints` lists the console's defaults. */
  | { readonly code: 'noEndpoints'; readonly endpoints: readonly string[] }
  /** The line uses unset variables where an argument is required. `line` is a command that sets them. */
  | { readonly code: 'unset'; readonly names: readonly string[]; readonly line: string }
  /** A flag needs DNS, which is not simulated. */
  | { readonly code: 'noDns' }
  /** A shell completion script was requested, but the console has its own Tab completion. */
  | { readonly code: 'noShell' }
  /** Memory use is reported as the growth of the member's store, because there is no process to measure. */
  | { readonly code: 'storeAsMemory' }
  /** The mirror's destination prefix is inside its source prefix, so every copy is mirrored again. */
  | { readonly code: 'mirrorsItself' }
  /** An unknown command; `suggestions` as in etcdctl's "Did you mean". `line` is the command that was meant, if known. */
  | { readonly code: 'unknownCommand'; readonly typed: string; readonly suggestions: readonly string[]; readonly line?: string }
  /** An unknown flag; `suggestion` is the closest known one. */
  | { readonly code: 'unknownFlag'; readonly command: string; readonly typed: string; readonly suggestion: string | undefined }
  /** `line` is the command that was probably meant. */
  | { readonly code: 'meant'; readonly line: string }
  /** `put --ttl`: keys expire through leases. `put` is the line without that flag. */
  | { readonly code: 'ttl'; readonly seconds: string; readonly put: string }
  /** `put` waits for its value on standard input. `instead` is the line with a value. */
  | { readonly code: 'missingValue'; readonly instead: string }
  /** `txn` waits for its three blocks on standard input. */
  | { readonly code: 'txnInput' }
  /** `etcd --force-new-cluster`. Only stored sessions have it; see `faultInstead`. */
  | { readonly code: 'forceNewCluster' }
  /** A value that begins with a dash was parsed as flags; it needs `--` before it. */
  | { readonly code: 'dashValue'; readonly command: string; readonly typed: string }
  /** The number of arguments or the value of a flag is invalid. */
  | { readonly code: 'usage'; readonly command: string }
  /** A member name was given where a member ID is required. */
  | { readonly code: 'memberId'; readonly typed: string }
  /** Something else was given where a lease ID is required, such as another word of the output of `lease grant`. */
  | { readonly code: 'leaseId'; readonly typed: string }
  /** A lease or member ID was given in decimal. */
  | { readonly code: 'decimalId'; readonly hex: string }
  /** A time limit for a command that has none. `line` runs the command under timeout(1). */
  | { readonly code: 'noTimeLimit'; readonly command: string; readonly line: string }
  /** A command such as `unlock`, meant to end `command`. */
  | { readonly code: 'endsByInterrupt'; readonly command: 'lock' | 'elect' | 'watch' }
  /** The same if no console runs it, as after taking over a lesson. `line` deletes its key; a watch has none. */
  | { readonly code: 'noConsole'; readonly command: 'lock' | 'elect' | 'watch'; readonly line: string | undefined }
  /** The line ended inside a quote that began at column `at` (0-based). */
  | { readonly code: 'unclosedQuote'; readonly quote: "'" | '"'; readonly at: number }
  /** The line ends in a backslash at column `at`. */
  | { readonly code: 'trailingBackslash'; readonly at: number }
  /** A shell construct (pipe, redirection, substitution …) at column `at`. */
  | { readonly code: 'unsupportedShell'; readonly construct: string; readonly at: number }
  /** The command never exits by itself, but a pipe or a substitution waits for it to exit. */
  | { readonly code: 'endless'; readonly command: string }
  /** Part of a paste is invalid, so none of it ran. */
  | { readonly code: 'nothingRan' }
  /** An argument exceeds the operating system's length limit; standard input has no such limit. */
  | { readonly code: 'longArgument' }
  /** The shell exited in the middle of a paste, e.g. by `exit`. Earlier releases stored only the `count` of skipped commands. */
  | { readonly code: 'leftOut'; readonly count: number; readonly commands?: readonly string[] }
  /** A command ran too long and was interrupted. `commands` were queued behind it. Only `etcdscope shell` has this hint. */
  | { readonly code: 'interrupted'; readonly seconds: number; readonly commands: readonly string[] }
  /** A branch, a reload or a file could not continue the program that this line had started. */
  | { readonly code: 'endedByPage'; readonly line: string }
  /** Ctrl-C or a change of run discarded these commands, which were waiting for the running one. */
  | { readonly code: 'notRun'; readonly commands: readonly string[] }
  /** A comment such as `// note` was read as arguments. `line` has `#` instead. */
  | { readonly code: 'foreignComment'; readonly line: string }
  /** `!!` or the like was read as ordinary text. */
  | { readonly code: 'historyExpansion' }
  /** These lines of a copied session look like commands, but lack its prompt. */
  | { readonly code: 'takenForOutput'; readonly commands: readonly string[] }
  /** The line was pasted as input for a command that exited before reading it. */
  | { readonly code: 'unread' }
  /** A program that exists only on a real host. `shownBy` names the equivalent feature of the page, and `addresses` the members. */
  | {
      readonly code: 'notHere';
      readonly name: string;
      readonly shownBy: HostFeature | undefined;
      readonly member?: number | undefined;
      readonly addresses?: readonly string[];
    }
  /**
   * A command for a member's host. `lines` are the faults that do the same, with `N` if it names no member, or the `absent` one.
   */
  | { readonly code: 'faultInstead'; readonly name: string; readonly lines: readonly string[]; readonly absent?: string }
  /** The same, in a challenge that does not allow those faults. */
  | { readonly code: 'faultForbidden' }
  /** `docker exec NAME` runs in the console, and asks `member`; 0 if the name has no member's number. */
  | { readonly code: 'ignoredContainer'; readonly member: number }
  /** Flags or variables that are accepted, but not simulated. */
  | { readonly code: 'ignoredFlags'; readonly names: readonly string[] }
  /** ETCDCTL_COMMAND_TIMEOUT, which the real etcdctl ignores too. */
  | { readonly code: 'timeoutVariable' }
  /** A request to a member's peer port or metrics port. */
  | { readonly code: 'peerPort' }
  /** `etcd --initial-cluster`, for a new cluster. */
  | { readonly code: 'clusterSize' }
  /** `etcd` got a flag that is a cluster setting here. */
  | { readonly code: 'clusterSetting'; readonly flag: string }
  /** An etcd release was downloaded or unpacked, which creates only empty files. */
  | { readonly code: 'builtIn' }
  /** `less` or `more` has printed all of its input. */
  | { readonly code: 'noPager' }
  /** `etcd` got a flag or an address that its single simulated member does not support. */
  | { readonly code: 'singleMember' }
  /** A host program such as ssh wraps a command that can be run directly here. */
  | { readonly code: 'without'; readonly name: string; readonly command: string }
  /** A file that exists only on a real host. */
  | { readonly code: 'noFile'; readonly shownBy: HostFeature; readonly addresses?: readonly string[] }
  /** A host name that would need DNS to resolve. */
  | { readonly code: 'noInternet'; readonly host: string }
  /** curl could not connect. The hint is shown only if the address is no member's, in which case `members` lists theirs. */
  | { readonly code: 'notConnected'; readonly endpoints: readonly string[]; readonly members: readonly string[] }
  /** A command or flag that etcdctl no longer has. `today` is its current equivalent, if any. */
  | { readonly code: 'oldApi'; readonly typed: string; readonly today: string | undefined }
  /** A command, flag or variable that etcd 3.7 added. */
  | { readonly code: 'newerApi'; readonly name: string }
  /** A file command such as `ls` found nothing. `today` is the equivalent command for keys. */
  | { readonly code: 'keysInstead'; readonly today: string }
  /** A character resembles a shell metacharacter but is a different one, e.g. a curly quote. */
  | { readonly code: 'lookalike'; readonly found: string; readonly meant: string }
  /** Unsupported PowerShell or cmd syntax. `meant` is the bash equivalent. */
  | { readonly code: 'powerShell'; readonly found: string; readonly meant?: string }
  /** Arguments that etcdctl silently ignores. `instead` is the line that was probably intended. */
  | { readonly code: 'dropped'; readonly words: readonly string[]; readonly instead: string | undefined }
  /** A malformed `txn` comparison. `instead` is the suggested correction. */
  | { readonly code: 'txnCompare'; readonly instead: string }
  /** A comparison names something that cannot be compared. */
  | { readonly code: 'txnTarget' }
  /** An empty line is missing in `txn`: an operation appears among the comparisons, or a new command among the operations. */
  | { readonly code: 'txnEmptyLine'; readonly before: string }
  /** A malformed `txn` operation. `instead` is the suggested correction. */
  | { readonly code: 'txnOperation'; readonly instead: string | undefined }
  /** Standard input ended before the third empty line. */
  | { readonly code: 'txnEnd' }
  /** A comparison with full-width or typographic characters. */
  | { readonly code: 'txnLookalike'; readonly found: string; readonly instead: string }
  /** The input of `txn` contains the name of a block. */
  | { readonly code: 'txnHeading' }
  | { readonly code: 'txnComment' }
  /** A transaction in the page's notation. */
  | { readonly code: 'txnSketch'; readonly line: string }
  /** A lease ID as the page abbreviates it. */
  | { readonly code: 'shortenedLease' }
  /** The lazy-loaded shell failed to load. */
  | { readonly code: 'notLoaded' }
  /** A program that the console does not have; builtInPrograms.ts lists the available ones. */
  | { readonly code: 'noProgram'; readonly name: string }
  /** The real etcdctl panics on this input. */
  | { readonly code: 'etcdctlPanics' }
  /** A snapshot was saved or a restore was attempted: a cluster is restored from the page, not by etcdctl. */
  | { readonly code: 'restoreHere' }
  /** Placeholders such as `<file>` were copied with the line. */
  | { readonly code: 'placeholder'; readonly names: readonly string[] }
  /** A file was to be saved in a folder that does not exist. */
  | { readonly code: 'noFolder'; readonly folder: string }
  /** An offline etcdutl command was used. `command` does the same on a running member. */
  | { readonly code: 'online'; readonly command: string }
  /** The named snapshot file does not exist or is not a snapshot. */
  | { readonly code: 'noSnapshot' }
  /** Nothing is printed for a key that does not exist. */
  | ({ readonly code: 'noSuchKey'; readonly key: string } & KeyAdvice)
  /** `get` printed nothing because no key matched. */
  | ({
      readonly code: 'nothingFound';
      readonly range: RequestedRange;
      /** The requested revision; 0 = latest. */
      readonly revision: number;
      /** Keys exist in the range, but the revision filters exclude all of them. */
      readonly isFiltered: boolean;
      /** The read was serializable, so the member's store may be stale. */
      readonly isOwnStore: boolean;
      /** Whether the key exists now; undefined if unknown. */
      readonly isThereNow?: boolean | undefined;
    } & KeyAdvice)
  /** `del` found no key. */
  | ({ readonly code: 'nothingDeleted'; readonly range: RequestedRange } & KeyAdvice)
  /** A watch has started, or was refused because its range is empty. */
  | ({ readonly code: 'watchedKeys'; readonly range: RequestedRange } & KeyAdvice)
  /** The call exceeded its deadline, e.g. without a quorum or with the member down. `timeout` is in µs. */
  | ({
      readonly code: 'deadline';
      readonly request: string;
      readonly endpoints: readonly string[];
      readonly timeout: number | undefined;
      /** The request was a serializable read, which needs no quorum. */
      readonly isOwnStore?: boolean | undefined;
    } & Failure)
  /** etcd changes membership only if enough members have been connected for five seconds. */
  | {
      readonly code: 'unhealthy';
      readonly request: 'memberAdd' | 'memberRemove';
      readonly endpoints: readonly string[];
      /** As seen from the first endpoint; undefined if unknown. */
      readonly apart?: UnreachableVoters | undefined;
    }
  /** `endpoint health` has failed, although some endpoints are healthy. */
  | { readonly code: 'partlyHealthy' }
  /** A watch was cancelled, because revisions that it had yet to receive have been compacted. */
  | { readonly code: 'watchCompacted' }
  /** The requested revision has been compacted. */
  | ({ readonly code: 'compacted'; readonly revision: number | undefined; readonly result?: CommandResult } & FailedCalls)
  /** The requested revision does not exist yet. */
  | ({ readonly code: 'futureRevision'; readonly revision: number | undefined; readonly result?: CommandResult } & FailedCalls)
  /** The watch ended because its member has had no leader for too long. */
  | ({ readonly code: 'watchWithoutLeader'; readonly endpoints: readonly string[] } & Failure)
  /** `move-leader` got no endpoint of the leader. `leader` is undefined if it is unknown. */
  | { readonly code: 'notLeader'; readonly endpoints: readonly string[]; readonly leader?: string | undefined }
  /** Any other error from the server. */
  | ({
      readonly code: 'refused';
      readonly error: ApiErrorCode;
      /** Set for errors caused by a missing leader or quorum. */
      readonly endpoints?: readonly string[] | undefined;
      /** For a full store: the next recovery step (compact, then defragment, then disarm); undefined if unknown. */
      readonly room?: 'compaction' | 'defrag' | 'disarm' | undefined;
    } & Failure);

interface FailedCalls {
  /** The IDs of the latest calls that have failed in the program that gave the hint. Its client may have other calls. */
  readonly failedCalls?: readonly number[];
}

/** Adds a program's failed calls to the hint of a failed request. */
export function withFailedCalls(hint: Hint, failedCalls: readonly number[]): Hint {
  const isOfCall =
    hint.code === 'deadline' || hint.code === 'refused' || hint.code === 'compacted' || hint.code === 'futureRevision';
  return isOfCall && failedCalls.length > 0 ? { ...hint, failedCalls } : hint;
}

export type HintOf<Code extends Hint['code']> = Extract<Hint, { readonly code: Code }>;

/** The fields that `diagnoseHint` adds to the hint of a failed request. */
export interface Failure extends FailedCalls {
  /** Why the client could ask no member. `members` lists the valid addresses. */
  readonly unreached?:
    | { readonly type: 'unknownAddress'; readonly address: string; readonly members: readonly string[] }
    | { readonly type: 'isolatedClient'; readonly client: number };
  readonly diagnosis?: Diagnosis;
  readonly outcome?: WriteOutcome;
  /**
   * If the outcome was unknown: the call's id, and once it is decided, the index at which it was committed, or 0 if it was lost.
   */
  readonly open?: { readonly call: number; readonly became?: number | undefined };
}

/** The feature of the page that replaces a program or file of a real host. */
export type HostFeature =
  | 'start'
  | 'install'
  | 'log'
  | 'options'
  | 'stop'
  | 'shutdown'
  | 'network'
  | 'processes'
  | 'size'
  | 'load'
  | 'http'
  | 'reachability'
  | 'host'
  | 'disk';

/** Suggested corrections for the keys of a `get`, `del` or `watch`. Earlier releases stored neither field. */
export interface KeyAdvice {
  /** Characters of the key that were meant as a pattern, such as `*`. */
  readonly pattern?: string | undefined;
  readonly guesses?: readonly KeyGuess[];
}

/** The same command for other keys. */
export interface KeyGuess {
  readonly line: string;
  readonly range: Extract<RequestedRange, { readonly is: 'key' | 'prefix' | 'range' }>;
  /** At first, whether the line alone makes it likely. `checkGuesses` then decides by the keys that exist. */
  readonly isOffered: boolean;
}

/** Where a hint is shown only once: a variable affects every command, and a loop repeats a flag. */
export function repetitionScopeOf(hint: Hint): 'session' | 'command' | undefined {
  if (hint.code === 'ignoredFlags') return hint.names.some((name) => name.startsWith('-')) ? 'command' : 'session';
  if (/^(?:ignoredContainer|newerApi|peerPort|procedure|nothingDeleted|watchedKeys)$/.test(hint.code)) return 'command';
  return hint.code === 'uncheckedTls' || hint.code === 'timeoutVariable' ? 'session' : undefined;
}

/** Errors whose cause `diagnoseHint` can find. */
const DIAGNOSABLE_ERRORS: ReadonlySet<ApiErrorCode> = new Set<ApiErrorCode>([
  'timeout',
  'noLeader',
  'timeoutDueToLeaderFail',
  'timeoutDueToConnectionLost',
  'learnerNotSupported',
]);

/** The request that failed. */
export interface HintContext {
  readonly request: string;
  readonly endpoints: readonly string[];
  /** µs; undefined = none. */
  readonly timeout: number | undefined;
  /** The requested revision, if any. */
  readonly revision?: number | undefined;
  /** Whether the request was a serializable read. */
  readonly isOwnStore?: boolean | undefined;
}

/** Returns the hint for the error of a call or stream. */
export function hintFor(error: ApiError, context: HintContext): Hint {
  const { request, endpoints, timeout, revision, isOwnStore } = context;
  switch (error.code) {
    case 'deadlineExceeded':
      return { code: 'deadline', request, endpoints, timeout, ...(isOwnStore === true ? { isOwnStore } : {}) };
    case 'compacted':
      return { code: 'compacted', revision };
    case 'futureRevision':
      return { code: 'futureRevision', revision };
    case 'unhealthyCluster':
      return request === 'memberAdd' || request === 'memberRemove'
        ? { code: 'unhealthy', request, endpoints }
        : { code: 'refused', error: error.code };
    case 'noLeader':
      return request === 'watch' ? { code: 'watchWithoutLeader', endpoints } : { code: 'refused', error: error.code, endpoints };
    default:
      return { code: 'refused', error: error.code, ...(DIAGNOSABLE_ERRORS.has(error.code) ? { endpoints } : {}) };
  }
}
