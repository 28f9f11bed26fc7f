/** A cluster for real clients: `etcdscope serve`, `npm run serve --`. */
import { ETCD_OPTIONS, translateEtcdFlags } from './serve/etcdFlags.ts';
import { checkWritable, FileError, isSameFile } from './serve/files.ts';
import { clusterSettingsOf, FLAGS, memberOptionsOf } from './serve/flags.ts';
import { report, runUntilExit } from './serve/lifecycle.ts';
import { type ServerOptions, startServer } from './serve/server.ts';
import { WORDS } from './serve/words.ts';
import { integerOption, type ParsedWords, runCommand, tellMistake, UsageError } from './words/options.ts';
import { callOf } from './words/program.ts';

const HELP = `usage: ${callOf('serve')} [OPTIONS]

A local etcd for programs and tests: a cluster in this process, each member at a port of its own on 127.0.0.1, for gRPC, JSON and curl.
Prints where it is, ready for a shell, and goes on until it is interrupted, or the pipe at its input ends. docs/clients.md has it in tests.

  --members N      1 to 9 (3)
  --port N         of the first member; the others take those behind it, and any other where one is taken; 0: any (2379)
  --seed N         feeds elections and everything else that is drawn (1)
  --keep FILE      what was acknowledged survives the process, and is there when it starts again
  --run FILE       begins with a run that was kept, at the moment at which it opens
  --save FILE      at its end writes the run, which opens on the page
  --auto-compaction-mode, --auto-compaction-retention
                   as etcd has them: revision 1000 keeps so many revisions, periodic 10m the history of so long (all of it)
  --heartbeat-interval, --election-timeout
                   milliseconds: with 10 and 100 a lost leader is replaced in a fifth of a second (100, 1000)
  --max-learners, --max-request-bytes, --max-txn-ops, --strict-reconfig-check, --watch-progress-notify-interval,
  --pre-vote, --quota-backend-bytes, --snapshot-count, --snapshot-catchup-entries, --auth-token-ttl, --bcrypt-cost, --feature-gates
                   as etcd has them
  --data-dir DIR, --listen-client-urls http://127.0.0.1:N
                   as --keep DIR/etcdscope.keep and --port N. etcd's other flags (--name, --log-level, …) are accepted with a
                   warning that they have no effect, or refused with what to use instead
  --help           print this

Takes lines on standard input, and by HTTP at ETCDSCOPE_CONTROL, and answers each in a line of JSON:

${WORDS.replace(/^/gm, '  ').trimEnd()}
`;

const known = {
  ...ETCD_OPTIONS,
  values: ['members', 'port', 'seed', 'keep', 'run', 'save', ...ETCD_OPTIONS.values],
};

process.exitCode = runCommand({ name: 'serve', help: HELP, known }, process.argv.slice(2), main);

function main(typed: ParsedWords): number {
  const words = translateEtcdFlags(typed, report);
  const [operand] = words.operands;
  if (operand !== undefined) throw new UsageError(`unexpected ${operand}`);
  if (words.values.has('run') && (words.values.has('members') || words.values.has('seed')))
    throw new UsageError('--run says how many members there are, and their seed');
  const flag = FLAGS.find((name) => words.values.has(name));
  if (words.values.has('run') && flag !== undefined) throw new UsageError(`--run has its own --${flag}`);
  const options: ServerOptions = {
    members: integerOption(words, 'members', 3, 1, 9),
    port: integerOption(words, 'port', 2379, 0, 65_535),
    seed: integerOption(words, 'seed', 1, 0, 2 ** 32 - 1),
    options: memberOptionsOf(words),
    settings: clusterSettingsOf(words),
    isPortRequired: words.values.has('listen-client-urls'),
    keep: words.values.get('keep'),
    run: words.values.get('run'),
  };
  const save = words.values.get('save');
  for (const path of [save, options.keep]) if (path !== undefined) checkWritable(path);
  if (save !== undefined && options.keep !== undefined && isSameFile(save, options.keep))
    throw new UsageError('--save and --keep are two files');
  startServer({ ...options, warn: report }).then(
    (server) => runUntilExit(server, save),
    (error: unknown) => {
      if (error instanceof FileError) report(error.message);
      process.exitCode = error instanceof FileError ? 2 : tellMistake('serve', error);
    },
  );
  return 0;
}
