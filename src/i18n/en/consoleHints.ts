/** Console hints shown beside an error or an empty result: the cause and what to try, in one or two short sentences. */
import { memberName } from '../../base/index.ts';
import { joinRich, propose, type RichText, rich } from '../richText/proposals.ts';

/** Alternatives to shell constructs that the console does not support. */
const ALTERNATIVES: Readonly<Record<string, string>> = {
  '&': 'Open a second console with + to run commands concurrently.',
  ';': 'Enter one command per line.',
  '&&': 'Enter one command per line.',
  '||': 'Enter one command per line.',
};

export const consoleHints = {
  basicHelp: {
    examples: {
      'put pet cat': 'write a key',
      'get pet': 'read it',
      'del pet': 'delete it',
      'watch pet': 'follow changes',
      'lease grant 60': 'expire keys',
      'txn…': 'if, then, else',
    },
    more: rich`All commands: ${propose('etcdctl help')}`,
  },
  leaseGranted: (steps: RichText) => rich`Next: ${steps}`,
  unknownCommand: rich`${propose('etcdctl help')} lists every command.`,
  tryInstead: (lines: readonly string[]) => rich`Try: ${joinRich(lines.map(propose), ' or ')}`,
  unknownFlag: (command: string, suggestion: string | undefined) =>
    suggestion === undefined ? rich`${propose(`${command} --help`)} lists its flags.` : `Did you mean ${suggestion}?`,
  didYouMean: (line: RichText) => rich`Did you mean: ${line}`,
  ttl: (seconds: string, put: string) =>
    rich`A key expires with its lease. Run ${propose(`lease grant ${seconds}`)}, then use the ID that it prints: ${propose(`${put} --lease=ID`)}`,
  missingValue: (instead: string) =>
    rich`The value is missing, so put reads it from standard input until Ctrl-D. Ctrl-C cancels. To give it on the line: ${propose(instead)}`,
  txnInput:
    'txn waits for three blocks, each ended by an empty line: comparisons, success requests and failure requests. Ctrl-C cancels.',
  forceNewCluster: rich`To force a new cluster from member N, crash it and enter: ${propose('fault start N --force-new-cluster')}`,
  dashValue: (typed: string) => `An argument that starts with a dash is parsed as a flag. Put -- before it: -- ${typed}`,
  usage: (command: string) => rich`${propose(`${command} --help`)} shows its usage.`,
  memberId: (typed: string) =>
    rich`etcdctl expects a member ID here. Press Tab after ${typed} to replace it with the ID, or run ${propose('member list')}.`,
  leaseId: (typed: string, line: string) =>
    rich`${typed === '' ? 'The lease ID is empty' : `“${typed}” is not a lease ID`}. The ID is the second word that lease grant prints: ${propose(line)}`,
  decimalId: (hex: string) => `This ID looks decimal, as in JSON output. etcdctl takes it in hexadecimal: ${hex}`,
  noTimeLimit: (command: string, line: string) =>
    rich`${command} has no time limit of its own. To end it after a set time, use: ${propose(line)}`,
  endsByInterrupt: {
    lock: 'To release a lock, press Ctrl-C in the console that runs lock, or kill its background job.',
    elect: 'To step down, press Ctrl-C in the console that runs elect, or kill its background job.',
    watch: 'To end a watch, press Ctrl-C in the console that runs it, or kill its background job.',
  },
  noConsole: (command: string, line: string | undefined) =>
    rich`No console runs this ${command} command, so you cannot interrupt it.${line === undefined ? '' : rich` Delete its key instead: ${propose(line)}`}`,
  unclosedQuote: (quote: string) => `Close it with another ${quote}, or escape it: \\${quote}`,
  trailingBackslash: 'Remove it, or double it for a literal backslash.',
  unsupportedShell: (construct: string) =>
    `This is etcdctl, not a shell: ${construct} is not supported. ${ALTERNATIVES[construct] ?? 'Quote it if it is part of a value.'}`,
  endless: (command: string) =>
    `${command} never exits, and the command that reads its output waits for the end. Use timeout 5 ${command} …, or pipe it to a command that reads line by line: grep, jq, head, while read.`,
  longArgument: 'An argument is limited to 128 KiB. Pass the value on standard input: … | etcdctl put KEY',
  shellExited: 'The shell exited here, but you can keep using this console.',
  leftOut: (count: number) =>
    `The shell exited here, so the remaining ${count === 1 ? 'command' : `${count} commands`} did not run. You can keep using this console.`,
  interrupted: (seconds: number, count: number) => {
    const duration = seconds < 120 ? `${seconds} seconds` : `${Math.round(seconds / 60)} minutes`;
    const interruption = `It was interrupted with Ctrl-C after ${duration} of virtual time`;
    if (count === 0) return `${interruption}. --wait SECONDS gives it longer.`;
    const commands = count === 1 ? 'command' : `${count} commands`;
    return `${interruption}, and the remaining ${commands} did not run. Append & to run it in the background.`;
  },
  endedByPage: (command: RichText) =>
    rich`The page could not resume this program here, so it has ended it. Run it again: ${command}`,
  notRun: (commands: RichText) => rich`Not run: ${commands}`,
  andMore: (count: number) => `and ${count} more`,
  foreignComment: (line: string) => rich`Comments begin with # here: ${propose(line)}`,
  historyExpansion: rich`!!, !$ and !N are ordinary text here. To recall a command, press ↑ or run ${propose('history')}.`,
  takenForOutput: 'Pasted lines without the prompt count as output.',
  nothingRan: 'None of the pasted commands ran.',
  unread: 'The previous command exited before reading this line. To run it, prefix it with etcdctl.',
  noPager: 'This console does not page: it prints everything at once, as cat does.',
  builtIn: 'etcd 3.6.14 is built into etcdscope, so nothing is downloaded: these files are empty placeholders.',
  singleMember:
    'Here etcd starts one member. It takes only --name, --data-dir, --listen-client-urls and --advertise-client-urls, with http and port 2379.',
  clusterSize: 'Here etcd starts one member. For more members, use the cluster settings.',
  clusterSetting: (flag: string) => `Set ${flag} in the cluster settings.`,
  faultInstead: (lines: readonly RichText[], reason: string, isUnnamed: boolean) =>
    rich`${reason} ${isUnnamed ? 'With the member’s number for N, enter' : 'Enter'}: ${joinRich(lines, ', then ')}`,
  noSuchMember: (name: string) => `There is no ${name}. `,
  faultReason: {
    startLine: 'Here a stopped member starts with its configured flags and data directory, not with these.',
    host: 'Hosts and containers are not simulated.',
    pod: 'Pods are not simulated, and etcd-0 stands for n1.',
  },
  faultForbidden: 'Hosts and containers are not simulated, and the rules of this task do not allow that action.',
  ignoredContainer: (member: number) =>
    member === 0
      ? 'Containers are not simulated: the name is ignored, and the command runs in this console. etcdctl chooses its member with --endpoints.'
      : `Containers are not simulated: the command runs in this console, with ${memberName(member)} as localhost and as the default endpoint.`,
  ignoredFlags: (names: readonly string[]) =>
    `${names.join(', ')} ${names.length === 1 ? 'is accepted, but its effect is' : 'are accepted, but their effects are'} not simulated.`,
  timeoutVariable: 'ETCDCTL_COMMAND_TIMEOUT has no effect here. Use --command-timeout.',
  peerPort:
    'Peer ports (2380) and metrics ports (2381) are not simulated, so this says nothing about the member or its links. Use port 2379.',
  notHere: (name: string) =>
    `${name} is not available here. You can use etcdctl, etcdutl, curl and common tools such as grep, jq, sed and awk.`,
  /** Where the page shows the information that a program or file would provide on a real machine. */
  shownBy: {
    start: (log: string) => `The members are already running. Their flags are on the “Running:” line of the “${log}” panel.`,
    install: () => 'There is nothing to install: etcd is built in, and etcdctl, etcdutl and curl are available.',
    log: (log: string) => `Each member’s log output is in the “${log}” panel.`,
    options: (log: string) => `A member’s flags are on the “Running:” line of the “${log}” panel.`,
    stop: () =>
      rich`Enter ${propose('fault stop 2')}, ${propose('fault start 2')}, ${propose('fault pause 2')} (kill -STOP) or ${propose('fault resume 2')}, or click the member in the cluster diagram.`,
    shutdown: () =>
      rich`To send a member SIGTERM, enter ${propose('fault shutdown 2')}, or click it in the cluster diagram and choose “More”, then “Shut down”.`,
    network: (_log: string, _name: string, all: string) =>
      rich`Cut and heal links in the cluster diagram; a link’s menu (right-click, long press or M) adds latency. ${propose(`endpoint health ${all}`)} shows which members respond.`,
    reachability: (log: string, _name: string, all: string) =>
      rich`Hosts are not simulated. ${propose(`endpoint health ${all}`)} shows which members respond, and the “${log}” panel which peers a member cannot reach.`,
    host: (log: string, name: string) =>
      rich`Hosts are not simulated. Inspect a member with ${propose(`endpoint status --endpoints=${name}:2379 -w table`)}, ${propose(`curl ${name}:2379/metrics`)} and the “${log}” panel.`,
    disk: (_log: string, name: string) =>
      rich`Hosts are not simulated. Each member reports its disk’s latency: ${propose(`curl -s ${name}:2379/metrics | grep wal_fsync`)}`,
    processes: (_log: string, _name: string, all: string) =>
      rich`${propose(`endpoint status ${all} -w table`)} shows every member.`,
    size: (_log: string, _name: string, all: string) =>
      rich`${propose(`endpoint status ${all} -w table`)} shows each member’s database size.`,
    load: () => rich`${propose('check perf')} puts load on the cluster.`,
    http: (_log: string, name: string) =>
      rich`The only HTTP client here is curl: ${propose(`curl ${name}:2379/version`)}. Keys are under /v3/kv, in base64: ${propose(`curl ${name}:2379/v3/kv/put -d '{"key":"YQ==","value":"MQ=="}'`)}`,
  },
  without: (name: string, command: RichText) => rich`${name} is not needed here: ${command}`,
  noInternet: 'Only the members are reachable from here: n1:2379 and so on.',
  oldApi: (typed: string, replacement: RichText | undefined) =>
    rich`${typed} belongs to an older etcdctl. ${replacement === undefined ? 'It is no longer needed.' : rich`Use: ${replacement}`}`,
  newerApi: (name: string) => `${name} is from etcd 3.7 (July 2026), and this is 3.6.`,
  keysInstead: (replacement: RichText) => rich`That command works on the shell’s files. For keys, use: ${replacement}`,
  lookalike: {
    blank: (found: string) => `The line contains a character that only looks like a space (${found}). Retype the space.`,
    quote: (found: string, intended: string) =>
      `The shell treats ${found} as an ordinary character, not a quote. Use ${intended} instead.`,
    flag: (found: string, intended: string) =>
      `${found} starts with a typographic dash, so it is not a flag. Use ${intended} instead.`,
    fullWidth: (found: string, intended: string) =>
      `${found} is a full-width character. The command line expects ${intended} here.`,
    entity: (found: string, intended: string) => `${found} is the HTML entity for ${intended}. Use ${intended} instead.`,
  },
  powerShell: (found: string) =>
    `${found} is PowerShell syntax, and this console is bash. Write a loop as for i in 1 2 3; do …; done and a variable as name="value".`,
  powerShellContinuation: (found: string, intended: string) =>
    `A trailing ${found} is the line continuation of ${found === '^' ? 'cmd' : 'PowerShell'}. Use ${intended} instead.`,
  dropped: (words: string, instead: string | undefined) =>
    rich`etcdctl ignored ${words}.${instead === undefined ? '' : rich` Try: ${propose(instead)}`}`,
  txnCompare: (instead: string) =>
    `A comparison needs double quotes around the key and the value, and spaces around =, !=, > or <: ${instead}`,
  txnTarget:
    'A comparison tests a key’s value, version, create or mod. For example, create("key") = "0" holds if the key does not exist.',
  txnEmptyLine: (before: string) => `Each of the three blocks ends with an empty line. One is missing before ${before}`,
  txnOperation: (instead: string | undefined) =>
    instead === undefined
      ? 'This block takes put, get and del. Comparisons go before the first empty line.'
      : `The operations are put, get and del: ${instead}`,
  txnLookalike: (found: string, instead: string) =>
    `The line has full-width or typographic characters: ${found}. Type them in ASCII: ${instead}`,
  txnHeading: 'Do not type the names of the blocks. Enter only their comparisons or requests, and an empty line after each block.',
  txnComment: 'The input of txn cannot contain comments. Leave this line out.',
  txnSketch: 'etcdctl does not know this notation. txn -i reads comparisons and requests line by line, without if, then or else.',
  shortenedLease: rich`This lease ID is shortened. ${propose('lease list')} prints the full IDs.`,
  txnEnd: 'A txn has three blocks, each ended by an empty line: comparisons, success requests and failure requests.',
  notLoaded: 'The shell that runs pipes and loops failed to load. Plain commands still work; try again.',
  noProgram: (name: string) => `${name} is not available here: only echo, true, false, curl, sleep, sh -c and etcdctl are.`,
  etcdctlPanics: 'etcdctl itself panics on this line. The operators are =, !=, > and <; a lease cannot be compared.',
  noTls: 'These members do not use TLS, and there are no certificate files: omit the flag.',
  uncheckedTls: 'Certificates are not checked here: the members use plain HTTP.',
  noEndpoints: (endpoints: string) => `--endpoints names no member. Omit it, or use --endpoints=${endpoints}`,
  unset: (names: readonly string[], line: string) =>
    rich`${names.join(' and ')} ${names.length === 1 ? 'is' : 'are'} not set and expanded to nothing. Run this first: ${propose(line)}`,
  noDns: 'DNS discovery is not available here. Use --endpoints=n1:2379.',
  noShell: 'This console needs no completion script: press Tab to complete.',
  storeAsMemory:
    'These members are not separate processes, so their memory cannot be measured. This figure is the growth of the endpoint’s store.',
  mirrorsItself:
    'The destination is inside the mirrored range of the same cluster, so each copy is mirrored again. Press Ctrl-C to stop, and use --dest-prefix to write elsewhere.',
  restoreHere: (choice: string) =>
    `To restore a new cluster from the file, drop it on this page or choose “${choice}” in the Cluster menu.`,
  placeholder: (names: readonly string[]) =>
    `${names.join(' and ')} ${names.length === 1 ? 'is a placeholder' : 'are placeholders'}. Replace ${names.length === 1 ? 'it with your own value' : 'them with your own values'}.`,
  noFolder: (folder: string) => rich`The directory does not exist. Create it with ${propose(`mkdir -p ${folder}`)}`,
  online: (command: string) =>
    rich`The members’ data directories are not accessible here. Use the online equivalent: ${propose(command)}`,
  noSnapshot: rich`${propose('etcdctl snapshot save FILE')} writes a file that etcdutl can read here.`,
  noSuchKey: (key: string) => `Key ${key} does not exist: etcdctl prints nothing and succeeds.`,
  watchedKeys: {
    key: (key: string) => `This watches only the one key ${key}.`,
    prefix: (prefix: string) => `This watches the keys that begin with ${prefix}.`,
    range: (key: string, end: string) =>
      `Two arguments are a range, not two keys: this watches the keys from ${key} up to ${end}, but not ${end} itself.`,
  },
  keyAdvice: {
    pattern: (syntax: string) => `etcd has no patterns: ${syntax} is ordinary text in a key.`,
    prefix: (prefix: string, line: RichText) =>
      prefix === '' ? rich`For all keys, use: ${line}` : rich`For the keys that begin with ${prefix}, use: ${line}`,
    instead: (lines: RichText) => rich`Try: ${lines}`,
  },
  /** `revision` 0 means the latest revision. */
  nothingFound: {
    all: (revision: number) => (revision === 0 ? 'The store is empty.' : `At revision ${revision} the store was empty.`),
    key: (key: string, revision: number, existsNow: boolean | undefined) => {
      if (revision === 0) return `Key ${key} does not exist.`;
      const absence = `${key} did not exist at revision ${revision}`;
      if (existsNow === undefined) return `${absence}. Omit --rev to read the latest revision.`;
      return existsNow ? `${absence}: it does now.` : `${absence}, and does not now.`;
    },
    prefix: (prefix: string, revision: number) =>
      revision === 0 ? `No key begins with ${prefix}.` : `At revision ${revision} no key began with ${prefix}.`,
    from: (key: string, revision: number) =>
      revision === 0 ? `There is no key from ${key} on.` : `At revision ${revision} there was no key from ${key} on.`,
    range: (key: string, end: string, revision: number) =>
      `${revision === 0 ? 'There is' : `At revision ${revision} there was`} no key from ${key} up to ${end} (exclusive). Two arguments are a range, not two keys.`,
    backwards: (key: string, end: string) =>
      `Two arguments are a range, not two keys. This one is empty, because ${end} does not sort after ${key}.`,
    filtered: 'Matching keys exist, but none is within these revision bounds.',
    ownStore:
      'This serializable read used the member’s local store, which may be stale. Omit --consistency=s for a linearizable read.',
  },
  unknownAddress: (address: string, members: readonly string[]) =>
    `No member listens on ${address}. The endpoints are ${members.join(', ')}.`,
  isolatedClient: (client: number) =>
    rich`This client was cut off from all members. “${propose(`fault rejoin client ${client}`)}” reconnects it.`,
  https: (address: string) => `The members do not use TLS: use ${address.replaceAll('https://', 'http://')}`,
  timeoutTooShort: (name: string, seconds: string) =>
    `${name} had a leader and a quorum, but ${seconds} s is too short: try --command-timeout=5s.`,
  partlyHealthy: '“unhealthy cluster” means that at least one endpoint failed. The healthy ones reached a majority.',
  changeIsWrite: 'A change of members is a write, so it needs a majority.',
  notLeader: (leader: string | undefined) =>
    rich`move-leader needs the leader’s endpoint. ${leader === undefined ? rich`${propose('endpoint status --cluster -w table')} shows which member leads.` : `Use --endpoints=${leader}:2379`}`,
  deadline: (endpoint: string, seconds: string) => `${endpoint} did not respond within ${seconds} s.`,
  /** The outcome of a write at the time of the error. */
  outcome: {
    committed: 'The write was committed anyway, but the client got no response.',
    lost: 'The write is lost and will never commit.',
    open: 'The outcome of the write was unknown at that point.',
    none: '',
  },
  /** Appended to `outcome.open` once the outcome is known. */
  since: {
    committed: (index: number) => `It was later committed as entry ${index}.`,
    lost: 'It was later lost and will never commit.',
  },
  unhealthy: {
    memberAdd:
      'etcd adds a member only if enough voting members for a majority of the enlarged cluster have been connected for 5 s.',
    memberRemove: 'etcd removes a running member only if a majority of the remaining members has been connected for 5 s.',
    wait: 'Retry 5 s of virtual time after the last member connected.',
    unreachableMembers: (stopped: readonly string[], cut: readonly string[]) =>
      [
        ...stopped.map((name) => `${name} was not running.`),
        ...(cut.length === 0 ? [] : [`The link to ${cut.join(' and ')} was cut.`]),
      ].join(' '),
  },
  watchCompacted:
    'The history that this watch needs was compacted, so events may be lost. Read the keys again with get -w json, then watch with --rev set to that read’s revision + 1.',
  compacted: 'That revision has already been compacted.',
  futureRevision: 'The member that answered has not reached that revision.',
  watchWithoutLeader: (endpoint: string) => `${endpoint} has had no leader for too long and cancelled the watch.`,
  /** Keyed by the next step needed to free space. */
  noSpace: {
    compaction: rich`The storage quota is exceeded, and alarm disarm alone frees no space. Run in order: ${propose('compaction REVISION')}, ${propose('defrag --cluster')}, ${propose('alarm disarm')}. If the current data alone exceeds the quota, first delete keys or raise the quota.`,
    defrag: rich`The database has free space, but its file has not shrunk. Run in order: ${propose('defrag --cluster')}, ${propose('alarm disarm')}.`,
    disarm: rich`Space has been freed, but the NOSPACE alarm is still active. Run ${propose('alarm disarm')}.`,
  },
  refused: {
    emptyKey: 'A key cannot be empty. For all keys, use "" with --prefix or --from-key.',
    valueProvided: '--ignore-value keeps the current value: omit the value.',
    leaseProvided: '--ignore-lease keeps the current lease: omit --lease.',
    invalidSortOption: 'Sort by CREATE, KEY, MODIFY, VALUE or VERSION.',
    keyNotFound: 'The key does not exist, so it has no value or lease to keep.',
    leaseNotFound: 'The lease does not exist. It may have expired or been revoked.',
    noLeader: 'The member knew no leader.',
    leaderChanged: 'The leader changed while the request was waiting.',
    stopped: 'The member was down.',
    timeout: 'A quorum did not respond in time.',
    timeoutDueToLeaderFail: 'The leader failed while the request was in progress.',
    timeoutDueToConnectionLost: 'The member lost its connection to the leader while the request was in progress.',
    tooManyRequests: 'Too many requests are pending.',
    requestTooLarge: 'A request is limited to 1.5 MiB.',
    connectionLost: 'The connection was lost before the member responded.',
    corrupt:
      'A member’s store differs from the others’ (CORRUPT alarm). Repair or replace that member first, and only then run alarm disarm.',
    leaseTtlTooLarge: 'A lease’s TTL is limited to 9,000,000,000 s.',
    duplicateKey: 'Each branch of a transaction may write a key only once.',
    tooManyOperations: 'Each branch of a transaction is limited to 128 operations.',
    notEnoughStartedMembers:
      'The started members would not form a quorum. Start the members added earlier, or add this one with --learner.',
    memberNotFound: rich`${propose('member list')} shows the current members.`,
    peerUrlExists: 'Another member already uses this peer URL.',
    tooManyLearners: 'Only one learner is allowed at a time: promote or remove it first.',
    memberNotLearner: 'Only a learner can be promoted; this member is already a voter.',
    learnerNotReady: 'The learner needs at least 90% of the leader’s log. Retry after it catches up.',
    learnerNotSupported: 'A learner serves few requests besides get --consistency=s and endpoint status.',
    badLeaderTransferee: rich`Leadership can be transferred only to a voter. ${propose('member list')} shows which members are learners.`,
    userEmpty: 'Authentication is enabled: add --user name:password.',
    authFailed: 'The user name or password is incorrect.',
    permissionDenied: 'None of the user’s roles permits this. user get and role get show the permissions.',
    canceled:
      'The request was canceled on the client’s side. The run has reached its limit, or a challenge does not allow the request.',
    sentTooLarge: 'The client did not send the request, because it is larger than --max-request-bytes.',
    other: 'The member rejected the request.',
  },
};
