/** `etcdscope serve`: runs an etcd-compatible cluster for real clients. */

import { freshScenario } from '../sim/index.ts';
import { CONTROL_HELP } from './serve/controlLines.ts';
import { ETCD_OPTIONS, translateEtcdFlags } from './serve/etcdFlags.ts';
import { clusterSettingsOf, FLAGS, memberOptionsOf, withSettings } from './serve/memberFlags.ts';
import { checkWritable, FileError, isSameFile } from './serve/outputFiles.ts';
import { report, runUntilExit } from './serve/processLifecycle.ts';
import { type ClusterServerOptions, startServer } from './serve/server.ts';
import { invocationOf } from './shared/installation.ts';
import { integerOption, MAX_SEED, type ParsedArgs, reportUsageError, runCommand, UsageError } from './shared/parseArguments.ts';

const HELP = `usage: ${invocationOf('serve')} [OPTIONS]

Runs a cluster of this TypeScript reimplementation of etcd in one process, for programs and tests. Each member serves gRPC and
JSON on its own port of 127.0.0.1. Prints the addresses as shell variables, and runs until it is interrupted or the pipe on
its standard input closes. See docs/clients.md for use in tests.

  --members N      cluster size, 1 to 9 (default 3)
  --port N         first of the members' consecutive ports; a free port replaces a taken one; 0: any (default 2379)
  --seed N         seed for election timeouts and all other randomness (default 1)
  --keep FILE      sync each write to this file before it is acknowledged, and restore the writes at startup
  --run FILE       start from a saved run, at the time at which it opens
  --save FILE      on exit, write the run to a file that the page can open
  --auto-compaction-mode, --auto-compaction-retention
                   as in etcd: revision 1000 keeps 1000 revisions, periodic 10m keeps 10 minutes (default: keep all)
  --heartbeat-interval, --election-timeout
                   in milliseconds; with 10 and 100, failover takes about 0.2 s (default 100 and 1000)
  --network NAME   latencies between members, one way: uniform (10 ms), one-rack (0.25 ms), three-zones (2 ms between zones) or
                   two-sites (40 ms between sites) (default: 0.05 ms)
  --fsync-time MS  duration of a simulated fsync (default 0.05)
  --one-entry      each AppendEntries carries at most one entry; etcd has no such flag
  --check-quorum=false
                   a leader without a quorum does not step down; etcd has no such flag
  --max-learners, --max-request-bytes, --max-txn-ops, --strict-reconfig-check, --watch-progress-notify-interval,
  --pre-vote, --quota-backend-bytes, --snapshot-count, --snapshot-catchup-entries, --auth-token-ttl, --bcrypt-cost, --feature-gates
                   as in etcd
  --data-dir DIR, --listen-client-urls http://127.0.0.1:N
                   same as --keep DIR/etcdscope.keep and --port N. etcd's other flags (--name, --log-level, …) are accepted with a
                   warning that they have no effect, or rejected with an alternative
  --help           print this help

Control commands are read from standard input and from HTTP POSTs to ETCDSCOPE_CONTROL. Each gets one line of JSON in reply:

${CONTROL_HELP.replace(/^/gm, '  ').trimEnd()}
`;

const known = {
  ...ETCD_OPTIONS,
  values: ['port', 'seed', 'keep', 'run', 'save', ...ETCD_OPTIONS.values],
};

process.exitCode = runCommand({ name: 'serve', help: HELP, known }, process.argv.slice(2), main);

function main(typed: ParsedArgs): number {
  const args = translateEtcdFlags(typed, report);
  const [operand] = args.operands;
  if (operand !== undefined) throw new UsageError(`unexpected ${operand}`);
  if (args.values.has('run') && (args.values.has('members') || args.values.has('seed')))
    throw new UsageError('--run cannot be combined with --members or --seed: the run file sets them');
  const flag = FLAGS.find((name) => args.values.has(name));
  if (args.values.has('run') && flag !== undefined)
    throw new UsageError(`--run cannot be combined with --${flag}: the run file sets it`);
  const settings = clusterSettingsOf(args);
  const options: ClusterServerOptions = {
    members: withSettings(freshScenario(3, 1), settings).members,
    port: integerOption(args, 'port', 2379, 0, 65_535),
    seed: integerOption(args, 'seed', 1, 0, MAX_SEED),
    options: memberOptionsOf(args),
    settings,
    isPortRequired: args.values.has('listen-client-urls'),
    keep: args.values.get('keep'),
    run: args.values.get('run'),
  };
  if (settings['pre-vote'] === 'false' && settings['check-quorum'] === 'false')
    report(
      'PreVote and CheckQuorum are both off: a member that rejoins deposes the leader, and an isolated leader does not step down',
    );
  const save = args.values.get('save');
  for (const path of [save, options.keep]) if (path !== undefined) checkWritable(path);
  if (save !== undefined && options.keep !== undefined && isSameFile(save, options.keep))
    throw new UsageError('--save and --keep must be different files');
  startServer({ ...options, warn: report }).then(
    (server) => runUntilExit(server, save),
    (error: unknown) => {
      if (error instanceof FileError) report(error.message);
      process.exitCode = error instanceof FileError ? 2 : reportUsageError('serve', error);
    },
  );
  return 0;
}
