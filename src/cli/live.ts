/** `etcdscope live`: serves the page connected to a real etcd cluster. */
import { existsSync } from 'node:fs';
import { CONNECTION_OPTIONS, readConnectionConfig } from './live/connectionConfig.ts';
import { startLive } from './live/server.ts';
import { openBrowser } from './page/openBrowser.ts';
import { invocationOf, packageRoot } from './shared/installation.ts';
import { integerOption, type ParsedArgs, reportUsageError, runCommand, UsageError } from './shared/parseArguments.ts';

const HELP = `usage: ${invocationOf('live')} --endpoints HOST:PORT,… [OPTIONS]

Connects the page to a real etcd, 3.4 or later: console, keys, watches, leases and members. The page is read-only until you
enable writes. Prints its URL, which only this machine can open. The connection options and their environment variables
(ETCDCTL_ENDPOINTS, …) are those of etcdctl.

  --endpoints HOST:PORT,…      the members' client addresses; prefix them with https:// for TLS
  --user NAME                  user name; the password comes from ETCDCTL_PASSWORD or a prompt, and is not sent to the page
  --cacert FILE                CA certificate that verifies the members
  --cert FILE --key FILE       client certificate and key
  --insecure-skip-tls-verify   do not verify the members' certificates
  --port N                     port of the page; 0 picks a free one (default 0)
  --no-open                    do not open a browser
  --help                       print this help
`;

const known = { ...CONNECTION_OPTIONS, flags: ['no-open'], values: [...CONNECTION_OPTIONS.values, 'port'] };

process.exitCode = runCommand({ name: 'live', help: HELP, known }, process.argv.slice(2), (args) => {
  const [operand] = args.operands;
  if (operand !== undefined) throw new UsageError(`unexpected ${operand}`);
  const port = integerOption(args, 'port', 0, 0, 65_535);
  start(args, port).catch((error: unknown) => {
    process.exitCode = reportUsageError('live', error);
  });
  return 0;
});

async function start(args: ParsedArgs, port: number): Promise<void> {
  const config = await readConnectionConfig(args, process.env);
  const root = `${packageRoot()}dist`;
  if (!existsSync(`${root}/index.html`)) throw new UsageError('the page is not built: npm run build');
  const { address, problems } = await startLive(config, { root, port });
  for (const fault of problems) process.stderr.write(`${fault}\n`);
  process.stdout.write(`${address}\n`);
  if (!args.flags.has('no-open') && process.stdout.isTTY) openBrowser(address);
}
