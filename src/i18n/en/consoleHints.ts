/** Console hints shown beside an error or an empty result: the cause and what to try, in one or two short sentences. */
import { lazyGroup } from './lazyGroup.ts';

/** Alternatives to shell constructs that the console does not support. */
const INSTEAD: Readonly<Record<string, string>> = {
  '&': 'A second console, opened with +, runs beside this one.',
  ';': 'Type one command a line.',
  '&&': 'Type one command a line.',
  '||': 'Type one command a line.',
};

export const consoleHints = {
  unknownCommand: (suggestions: readonly string[]) =>
    suggestions.length === 0 ? 'help lists every command.' : `Did you mean ${suggestions.join(' or ')}?`,
  unknownFlag: (command: string, suggestion: string | undefined) =>
    suggestion === undefined ? `${command} --help lists its flags.` : `Did you mean ${suggestion}?`,
  dashValue: (typed: string) => `A word that begins with a dash is read as a flag. Put -- in front: -- ${typed}`,
  usage: (command: string) => `${command} --help shows how it is used.`,
  memberId: (typed: string) =>
    `etcdctl takes a member’s id here. Tab behind ${typed} puts the id in its place; member list shows all.`,
  unclosedQuote: (quote: string) => `Close it with another ${quote}, or put a backslash before it: \\${quote}`,
  trailingBackslash: 'Leave it out, or double it where a backslash is meant.',
  unsupportedShell: (construct: string) =>
    `This is etcdctl, not a shell: ${construct} means nothing here. ${INSTEAD[construct] ?? 'Quote it if it belongs to a value.'}`,
  endless: (command: string) =>
    `${command} never ends by itself, and what is to read it waits for its end. Run it as timeout 5 ${command} …, or in front of what reads line by line: grep, jq, head, while read.`,
  longArgument: 'No system hands a word of more than 128 KiB to a program. Give the value through a pipe: … | etcdctl put KEY',
  leftOut: (count: number) =>
    `The shell ended here, so the ${count === 1 ? 'command' : `${count} commands`} behind it did not run. This prompt goes on.`,
  interrupted: (seconds: number, count: number) =>
    `After ${seconds < 120 ? `${seconds} seconds` : `${Math.round(seconds / 60)} minutes`} of virtual time it got Ctrl-C, and the ${count === 1 ? 'command' : `${count} commands`} behind it did not run. With & at its end it would run beside them.`,
  nothingRan: 'Nothing of what was pasted ran.',
  unread: 'The command above it ended before it read this line. To run it, put etcdctl in front.',
  notHere: (name: string) =>
    `There is no ${name} here. There are etcdctl, etcdutl, curl and what scripts use most, as grep, jq, sed and awk.`,
  /** Where the page shows the information that a program or file would provide on a real machine. */
  shownBy: {
    start: (log: string) => `The members run already. Their start options are in the panel “${log}”, line “Running:”.`,
    install: () => 'There is nothing to install: the members run already, and etcdctl, etcdutl and curl are here.',
    log: (log: string) => `What a member writes is in the panel “${log}”.`,
    options: (log: string) => `A member’s start options are in the panel “${log}”, line “Running:”.`,
    stop: () => 'Press a member on the stage: Stop, Start, Pause (as by kill -STOP) and Resume are there.',
    network: () =>
      'Links are cut and healed on the stage; the menu of a link (right click, long press or M) has Slow. endpoint health --cluster tells who answers.',
    processes: () => 'endpoint status --cluster -w table shows every member.',
    size: () => 'endpoint status --cluster -w table shows how much each member stores.',
    load: () => 'check perf puts load on the cluster.',
  },
  without: (name: string, command: string) => `No ${name} is needed here: ${command}`,
  noInternet: 'Only the members can be reached from here: n1:2379 and so on.',
  oldApi: (typed: string, today: string | undefined) =>
    `${typed} is of an older etcdctl. ${today === undefined ? 'It is not needed any more.' : `Today: ${today}`}`,
  keysInstead: (today: string) => `That is about files of this shell. For keys: ${today}`,
  lookalike: {
    blank: (found: string) => `The line has a character that only looks like a blank (${found}). Type the blank anew.`,
    quote: (found: string, meant: string) =>
      `${found} is no quote to a shell, but a letter like any other. Type ${meant} in its place.`,
    flag: (found: string, meant: string) => `${found} begins with a dash of print, so it is no flag. Type ${meant} in its place.`,
    fullWidth: (found: string, meant: string) => `${found} is a full-width character, not ${meant} as the command line means it.`,
    entity: (found: string, meant: string) =>
      `${found} is how the source of a web page writes ${meant}. Type ${meant} in its place.`,
  },
  powerShell: (found: string) =>
    `${found} is for PowerShell, and this prompt is a bash. A loop is for i in 1 2 3; do …; done here, and a variable name="value".`,
  powerShellGoesOn: (found: string, meant: string) =>
    `A ${found} at the end of a line is how ${found === '^' ? 'cmd' : 'PowerShell'} goes on in the next one. Type ${meant} in its place.`,
  dropped: (words: string, instead: string | undefined) =>
    `etcdctl took no notice of ${words}.${instead === undefined ? '' : ` Perhaps: ${instead}`}`,
  txnCompare: (instead: string) => `A comparison has key and value in double quotes, and blanks around =, !=, > or <: ${instead}`,
  txnEmptyLine: (before: string) => `An empty line ends each of the three blocks. It is missing above ${before}`,
  txnOperation: (instead: string | undefined) =>
    instead === undefined
      ? 'Here stand put, get and del. Comparisons stand above the first empty line.'
      : `The operations are put, get and del: ${instead}`,
  txnEnd: 'Three blocks, each with an empty line at its end: comparisons, what to do if they hold, what to do if not.',
  notLoaded: 'What runs pipes and loops is loaded when a line needs it, and did not come. Plain commands still run; try again.',
  noProgram: (name: string) => `There is no ${name} here: only echo, true, false, curl, sleep, sh -c and etcdctl itself.`,
  etcdctlPanics: 'etcdctl itself breaks down on this line. The operators are =, !=, > and <; a lease cannot be compared.',
  noTls: 'The members here speak no TLS, and there are no files: leave the flag out.',
  uncheckedTls: 'Certificates are not checked here: the members speak plain HTTP.',
  noEndpoints: (endpoints: string) => `--endpoints names no member. Leave it out, or write --endpoints=${endpoints}`,
  unset: (names: readonly string[], line: string) =>
    `${names.join(' and ')} ${names.length === 1 ? 'is' : 'are'} not set, so nothing stood there. Type this first: ${line}`,
  noDns: 'There is no domain name system here. Name members by --endpoints=n1:2379.',
  noShell: 'There is no shell here that could run such a script, and none is needed: Tab completes.',
  storeAsMemory:
    'The members here are no processes of their own whose memory could be read: this is how much the store of the asked one grew.',
  mirrorsItself:
    'There is only this cluster, and the copies lie in what is copied: each copy is a change that is copied again. Ctrl-C ends it; --dest-prefix puts the copies elsewhere.',
  restoreHere: (choice: string) =>
    `A new cluster can start from the file: drop it on this page, or choose “${choice}” in the cluster’s menu.`,
  placeholder: (names: readonly string[]) =>
    `${names.join(' and ')} ${names.length === 1 ? 'stands for a word' : 'stand for words'} of your own. Type the line with ${names.length === 1 ? 'it' : 'them'} filled in.`,
  noFolder: (folder: string) => `There is no such folder yet. It is made by mkdir -p ${folder}`,
  online: (command: string) => `The members’ disks are no folders here. A running member does the same: ${command}`,
  noSnapshot: 'etcdctl snapshot save FILE writes a file that etcdutl can read here.',
  noSuchKey: (key: string) => `No key ${key} exists: etcdctl prints nothing and succeeds. A prefix of keys needs --prefix.`,
  /** `revision` 0 means the latest revision. */
  nothingFound: {
    all: (revision: number) => (revision === 0 ? 'The store is empty.' : `At revision ${revision} the store was empty.`),
    key: (key: string, revision: number, isThereNow: boolean | undefined) =>
      revision === 0
        ? `No key ${key} exists.`
        : `${key} did not exist at revision ${revision}${isThereNow === undefined ? '. Without --rev the newest one is read.' : isThereNow ? ': it does now.' : ', and does not now.'}`,
    prefix: (prefix: string, revision: number) =>
      revision === 0 ? `No key begins with ${prefix}.` : `At revision ${revision} no key began with ${prefix}.`,
    from: (key: string, revision: number) =>
      revision === 0 ? `There is no key from ${key} on.` : `At revision ${revision} there was no key from ${key} on.`,
    range: (key: string, end: string, revision: number) =>
      `${revision === 0 ? 'There is' : `At revision ${revision} there was`} no key from ${key} up to ${end}, without ${end} itself. Two words are a range, not two keys.`,
    backwards: (key: string, end: string) => `The range is empty: ${end} comes before ${key}, or is the same.`,
    filtered: 'There are such keys, but none within these bounds of revisions.',
    ownStore: 'This was the member’s own store, which may lag. Without --consistency=s a quorum is asked.',
  },
  deadline: (endpoint: string, seconds: string) => `${endpoint} did not answer within ${seconds} s.`,
  /** The outcome of a write at the time of the error. */
  outcome: {
    committed: 'The write is committed all the same: only the answer was lost.',
    lost: 'The write is lost for good.',
    open: 'Whether the write survives was still open.',
    none: '',
  },
  /** Appended to `outcome.open` once the outcome is known. */
  since: {
    committed: (index: number) => `Since then it was committed: entry ${index}.`,
    lost: 'Since then it was lost for good.',
  },
  unhealthy: {
    memberAdd: 'etcd adds a member only while enough voters for a quorum of the larger cluster have been connected for 5 s.',
    memberRemove: 'etcd removes a running member only while enough others have been connected for 5 s to go on without it.',
    wait: 'Let 5 s of virtual time pass after the last member came, then ask again.',
    apart: (stopped: readonly string[], cut: readonly string[]) =>
      [
        ...stopped.map((name) => `${name} did not run.`),
        ...(cut.length === 0 ? [] : [`The link to ${cut.join(' and ')} was cut.`]),
      ].join(' '),
  },
  compacted: 'That revision has been compacted: its versions are gone.',
  futureRevision: 'That revision has not happened yet.',
  watchWithoutLeader: (endpoint: string) =>
    `${endpoint} has been without a leader for too long, so it ends the watch. Watch at another member.`,
  /** Keyed by the next step needed to free space. */
  noSpace: {
    compaction:
      'The store is full, and alarm disarm alone makes no room. In this order: compaction REVISION, defrag --cluster, alarm disarm.',
    defrag:
      'There is room in the store, but its file is as large as before. Still to do, in this order: defrag --cluster, alarm disarm.',
    disarm: 'There is room, but the alarm still stands. Still to do: alarm disarm.',
  },
  refused: {
    emptyKey: 'A key has at least one byte. All keys: "" with --prefix or --from-key.',
    valueProvided: 'With --ignore-value the value stays as it is: leave it out.',
    leaseProvided: 'With --ignore-lease the lease stays as it is: leave it out.',
    invalidSortOption: 'Sort by CREATE, KEY, MODIFY, VALUE or VERSION.',
    keyNotFound: 'There is no such key to keep the value of.',
    leaseNotFound: 'There is no such lease (any more).',
    noLeader: 'Nobody led. Ask again when a leader is elected.',
    leaderChanged: 'The leader changed while it waited.',
    stopped: 'The member was stopped. It would have helped to start it, or to ask another one.',
    timeout: 'No quorum answered in time.',
    timeoutDueToLeaderFail: 'The leader was lost on the way.',
    timeoutDueToConnectionLost: 'The member lost its leader on the way.',
    tooManyRequests: 'Too many requests wait already.',
    requestTooLarge: 'A request may have 1.5 MiB.',
    connectionLost: 'The member stopped while it was asked.',
    corrupt: 'A member found its store differs from the others’. Nothing is written until alarm disarm.',
    leaseTtlTooLarge: 'A lease lives 9,000,000,000 s at most.',
    duplicateKey: 'One branch of a transaction writes each key at most once.',
    tooManyOperations: 'A branch of a transaction has 128 operations at most.',
    notEnoughStartedMembers:
      'Too few members would have been started for a quorum. Start those that were added before, or add a --learner.',
    memberNotFound: 'member list shows which members there are.',
    peerUrlExists: 'Another member has this peer address.',
    tooManyLearners: 'There is one learner at a time: promote or remove it first.',
    memberNotLearner: 'Only a learner is promoted; this one votes already.',
    learnerNotReady: 'The learner must have nine tenths of the leader’s log. Let it catch up, then ask again.',
    learnerNotSupported: 'A learner answers little but get --consistency=s and endpoint status. Ask a voter.',
    badLeaderTransferee: 'Only a voter can be handed the lead. member list shows who votes.',
    userEmpty: 'Authentication is on: say who asks, with --user name:password.',
    authFailed: 'The name or the password is wrong.',
    permissionDenied: 'The user has no role that permits this. user get and role get show what is granted.',
    other: 'The member refused.',
  },
};

export const consoleHintMessages = lazyGroup('consoleHints', consoleHints);
