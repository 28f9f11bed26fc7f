/** The page over a real cluster: `etcdscope live`. */
import { existsSync } from 'node:fs';
import { ACCESS_OPTIONS, readAccess } from './live/access.ts';
import { startLive } from './live/server.ts';
import { openBrowser } from './page/openBrowser.ts';
import { integerOption, type ParsedWords, runCommand, tellMistake, UsageError } from './words/options.ts';
import { callOf, homeFolder } from './words/program.ts';

const HELP = `usage: ${callOf('live')} --endpoints HOST:PORT,… [OPTIONS]

The page over a real etcd, 3.4 or later: prompt, keys, watches, leases and members. It reads until you allow it to write. Prints the page's
address, which this machine alone can open. Options are etcdctl's, and so are their variables (ETCDCTL_ENDPOINTS, …).

  --endpoints HOST:PORT,…      where members listen for clients; with https:// in front where they speak TLS
  --user NAME                  who asks; the password comes from ETCDCTL_PASSWORD, or is asked for, and stays in this process
  --cacert FILE                who vouches for the members' certificates
  --cert FILE --key FILE       the certificate that is shown to them
  --insecure-skip-tls-verify   trusts whoever is there
  --port N                     of the page; 0 lets the system pick a free one (0)
  --no-open                    opens no browser
  --help                       print this
`;

const known = { ...ACCESS_OPTIONS, flags: ['no-open'], values: [...ACCESS_OPTIONS.values, 'port'] };

process.exitCode = runCommand({ name: 'live', help: HELP, known }, process.argv.slice(2), (words) => {
  const [operand] = words.operands;
  if (operand !== undefined) throw new UsageError(`unexpected ${operand}`);
  const port = integerOption(words, 'port', 0, 0, 65_535);
  begin(words, port).catch((error: unknown) => {
    process.exitCode = tellMistake('live', error);
  });
  return 0;
});

async function begin(words: ParsedWords, port: number): Promise<void> {
  const access = await readAccess(words, process.env);
  const root = `${homeFolder()}dist`;
  if (!existsSync(`${root}/index.html`)) throw new UsageError('the page is not built: npm run build');
  const { address, faults } = await startLive(access, { root, port });
  for (const fault of faults) process.stderr.write(`${fault}\n`);
  process.stdout.write(`${address}\n`);
  if (!words.flags.has('no-open') && process.stdout.isTTY) openBrowser(address);
}
