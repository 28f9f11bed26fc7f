/** Emulates `etcdutl snapshot status|restore` 3.6.14 on files from `snapshot save` (etcd-io/etcd:etcdutl/etcdutl). */
import { type Bytes, goSize, utf8Decode, utf8Encode } from '../../base/index.ts';
import { DB_FILE, DEFAULT_INITIAL_CLUSTER, encodeRestoreRecord, procedureHint, WAL_NAME } from '../../view/index.ts';
import { HELP_FLAG } from '../parse/commandTable.ts';
import { bigFlag, bool, boolFlag, type ParsedFlags, parseFlags, text, textFlag, uint } from '../parse/flags.ts';
import { goQuote } from '../parse/goText.ts';
import { API_VERSION, ETCDCTL_VERSION } from '../parse/help.ts';
import { hintForNewer } from '../parse/suggestCommands.ts';
import { renderTable } from '../print/printTable.ts';
import { type ExitCode, emitHint, type OpenedSnapshot, type Program, print, printError, type Steps } from '../program/effects.ts';
import { type CommandOptions, EXIT, exitWithError, timestamp } from './commandHelpers.ts';
import { hintForSnapshotFlags } from './ignoredFlags.ts';
import { checkPeerUrls } from './restoreFlags.ts';

const WRITE_OUT = text('write-out', 'simple', 'w');
const FLAGS = {
  dataDir: text('data-dir'),
  walDir: text('wal-dir'),
  cluster: text('initial-cluster', DEFAULT_INITIAL_CLUSTER),
  token: text('initial-cluster-token', 'etcd-cluster'),
  peerUrls: text('initial-advertise-peer-urls', 'http://localhost:2380'),
  name: text('name', 'default'),
  skipHashCheck: bool('skip-hash-check'),
  mapSize: uint('initial-memory-map-size', '10737418240'),
  bump: uint('bump-revision', '0'),
  markCompacted: bool('mark-compacted'),
} as const;

/** The name of a member's first snapshot file, which encodes term and index. */
const SNAP = (members: number) => `0000000000000001-${members.toString(16).padStart(16, '0')}.snap`;

/** The etcdctl equivalents of the commands that work on a stopped member's data directory. */
const ONLINE = { defrag: 'etcdctl defrag', hashkv: 'etcdctl endpoint hashkv' } as const;

const USAGE = `Usage:
  etcdutl snapshot [command]

Available Commands:
  restore     Restores an etcd member snapshot to an etcd directory
  status      Gets backend snapshot status of a given file

Flags:
  -h, --help   help for snapshot

Global Flags:
  -w, --write-out string   set the output format (fields, json, protobuf, simple, table) (default "simple")

Use "etcdutl snapshot [command] --help" for more information about a command.
`;

/** @param args the arguments after `etcdutl` */
export function* etcdutl(args: readonly Bytes[], options: CommandOptions): Program {
  const flags = parseFlags([WRITE_OUT, ...Object.values(FLAGS), HELP_FLAG], args);
  if (!flags.ok) {
    // etcdutl prints the error both before and after the usage.
    yield* printError(`Error: ${flags.error.text}\n${USAGE}\n`);
    const exit = yield* exitWithError(EXIT.error, flags.error.text);
    yield* emitHint(hintForNewer('etcdutl', flags.error.unknown));
    return exit;
  }
  const [group, command, ...files] = flags.value.args;
  if (group === 'version') {
    yield* print(`etcdutl version: ${ETCDCTL_VERSION}\nAPI version: ${API_VERSION}\n`);
    return EXIT.success;
  }
  if (group === 'defrag' || group === 'hashkv' || group === 'migrate') {
    // These need a data directory, which does not exist here. The hint suggests the online equivalent.
    const exit = yield* exitWithError(
      EXIT.error,
      `stat ${textFlag(flags.value, FLAGS.dataDir)}/member/snap/db: no such file or directory`,
    );
    if (group !== 'migrate') yield* emitHint({ code: 'online', command: ONLINE[group] });
    return exit;
  }
  if (group !== undefined && group !== 'snapshot') {
    const text = `unknown command ${goQuote(group)} for "etcdutl"`;
    yield* printError(`Error: ${text}\nRun 'etcdutl --help' for usage.\n`);
    return yield* exitWithError(EXIT.error, text);
  }
  const shouldRun = !boolFlag(flags.value, HELP_FLAG);
  if (shouldRun && (command === 'status' || command === 'restore')) {
    const exit = yield* command === 'status' ? status(files, flags.value) : restore(files, flags.value, options);
    if (exit === EXIT.success) yield* emitHint(hintForSnapshotFlags(flags.value));
    return exit;
  }
  yield* print(USAGE);
  return EXIT.success;
}

function* status(files: readonly Bytes[], flags: ParsedFlags): Steps<ExitCode> {
  const [file] = files;
  if (file === undefined || files.length !== 1)
    return yield* exitWithError(EXIT.badArgs, 'snapshot status requires exactly one argument');
  const saved = yield* openSnapshot(file, (path) => `stat ${path}: no such file or directory`);
  if (typeof saved === 'number') return saved;
  const { hash, revision, keyCount, size, version } = saved;
  const cells = [hash.toString(16), String(revision), String(keyCount), goSize(size), version];
  switch (textFlag(flags, WRITE_OUT)) {
    case 'simple':
      yield* print(`${cells.join(', ')}\n`);
      return EXIT.success;
    case 'table':
      yield* print(renderTable(['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', 'VERSION'], [cells]));
      return EXIT.success;
    case 'json':
      yield* print(`${JSON.stringify({ hash, revision, totalKey: keyCount, totalSize: size, version })}\n`);
      return EXIT.success;
    case 'fields':
      yield* print(`"Hash" : ${hash}\n"Revision" : ${revision}\n"Keys" : ${keyCount}\n"Size" : ${size}\n"Version" : ${version}\n`);
      return EXIT.success;
    case 'protobuf':
      return yield* exitWithError(EXIT.badFeature, 'protobuf not supported as output format');
    default:
      return yield* exitWithError(EXIT.badFeature, 'unsupported output format');
  }
}

/** Creates the member's data directory. Except in a manual challenge, the page then offers to start the restored cluster. */
function* restore(files: readonly Bytes[], flags: ParsedFlags, options: CommandOptions): Steps<ExitCode> {
  const [file] = files;
  if (file === undefined || files.length !== 1)
    return yield* exitWithError(EXIT.badArgs, 'snapshot restore requires exactly one argument');
  const bump = String(bigFlag(flags, FLAGS.bump));
  // etcdutl's message misnames its own `--bump-revision` flag.
  if ((bump === '0') === boolFlag(flags, FLAGS.markCompacted))
    return yield* exitWithError(EXIT.badArgs, '--mark-compacted required if --revision-bump > 0');
  const name = textFlag(flags, FLAGS.name);
  const dataDir = (textFlag(flags, FLAGS.dataDir) || `${name}.etcd`).replace(/\/+$/, '');
  const walDir = textFlag(flags, FLAGS.walDir) || `${dataDir}/member/wal`;
  const cluster = textFlag(flags, FLAGS.cluster);
  if (!cluster.split(',').some((member) => member.startsWith(`${name}=`)))
    return yield* exitWithError(EXIT.error, `couldn't find local name ${goQuote(name)} in the initial cluster configuration`);
  const urlError = options.completesRestore ? undefined : checkPeerUrls(name, cluster, textFlag(flags, FLAGS.peerUrls));
  if (urlError !== undefined) return yield* exitWithError(EXIT.error, urlError);
  const before = yield { type: 'findFolder', path: utf8Decode(`${dataDir}/member`) };
  if (before.type === 'folder' && before.exists === true) {
    const exit = yield* exitWithError(EXIT.error, `data-dir ${goQuote(dataDir)} not empty or could not be read`);
    yield* emitHint(procedureHint('notEmpty'));
    return exit;
  }
  const fields = { path: file, 'wal-dir': walDir, 'data-dir': dataDir, 'snap-dir': `${dataDir}/member/snap` };
  const logFields = `{${Object.entries(fields)
    .map(([key, value]) => `"${key}": ${JSON.stringify(utf8Decode(value))}`)
    .join(', ')}, "initial-memory-map-size": ${textFlag(flags, FLAGS.mapSize)}}`;
  const log = function* (caller: string, message: string, more = ''): Steps<void> {
    const time = (yield* timestamp({ options })).replace(/\.\d+/, '');
    yield* printError(utf8Encode(`${time}\tinfo\t${caller}\t${message}${more === '' ? '' : `\t${more}`}\n`));
  };
  yield* log('snapshot/v3_snapshot.go:305', 'restoring snapshot', logFields);
  const saved = yield* openSnapshot(file, (path) => `open ${path}: no such file or directory`);
  if (typeof saved === 'number') return saved;
  yield* log('schema/membership.go:138', 'Trimming membership information from the backend...');
  const outputFiles = {
    [`${walDir}/${WAL_NAME}`]: encodeRestoreRecord({ name, cluster, token: textFlag(flags, FLAGS.token), bump }),
    [`${dataDir}/member/snap/${SNAP(cluster.split(',').length)}`]: '',
    [`${dataDir}/${DB_FILE}`]: saved.data,
  };
  for (const [path, data] of Object.entries(outputFiles)) yield { type: 'writeFile', path: utf8Decode(path), data };
  yield* log('snapshot/v3_snapshot.go:333', 'restored snapshot', logFields);
  if (flags.values.has(FLAGS.token.name)) yield* emitHint(procedureHint('token'));
  const initialCluster = cluster === DEFAULT_INITIAL_CLUSTER ? undefined : cluster;
  yield { type: 'offerRestore', path: utf8Decode(file), bump, initialCluster };
  return EXIT.success;
}

/** Opens a snapshot file, or prints the error and returns the exit code. */
function* openSnapshot(file: Bytes, missing: (path: Bytes) => Bytes): Steps<OpenedSnapshot | ExitCode> {
  const reply = yield { type: 'openSnapshot', path: utf8Decode(file) };
  const found = reply.type === 'snapshot' ? reply.found : undefined;
  if (found !== undefined && found !== 'invalid') return found;
  const exit = yield* exitWithError(EXIT.error, found === undefined ? missing(file) : 'invalid database');
  yield* emitHint(found === 'invalid' && file.endsWith(DB_FILE) ? procedureHint('placeholder') : { code: 'noSnapshot' });
  return exit;
}
