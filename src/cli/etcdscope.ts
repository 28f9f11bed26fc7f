/** The program: serves the page, or is one of the commands: `npx etcdscope`, `npm start`. */
import { existsSync, readFileSync } from 'node:fs';
import { type Channel, TAB } from '../channel/index.ts';
import { openBrowser } from './page/openBrowser.ts';
import { isWildcard } from './page/reach.ts';
import { LOOPBACK, type Server, serve, serveNear } from './page/serve.ts';
import { integerOption, type ParsedWords, runCommand, tellMistake, UsageError } from './words/options.ts';
import { callOf, homeFolder, PROGRAM } from './words/program.ts';

/**
 * The browser keeps runs for an address: at another port the next start would find none. ETCD on a telephone's keys, behind a 2: no service is
 * known there, and no system gives it out by itself.
 */
const PAGE_PORT = 23_823;

/** Each runs by being loaded, with the words behind its name. */
const COMMANDS: Readonly<Record<string, { readonly about: string; readonly load: () => Promise<unknown> }>> = {
  serve: { about: 'a local etcd for programs and tests', load: () => import('./serve.ts') },
  live: { about: "the page's prompt and panels over a real etcd", load: () => import('./live.ts') },
  shell: { about: "the page's prompt in a terminal", load: () => import('./shell.ts') },
  sim: { about: 'random work under random faults, all promises checked', load: () => import('./sim.ts') },
  transcript: { about: 'plays a session of etcdctl commands', load: () => import('./transcript.ts') },
  conformance: { about: 'plays recordings of etcd-io/raft', load: () => import('./conformance.ts') },
  bench: { about: 'measures engine and store', load: () => import('./bench.ts') },
};

const HELP = `usage: ${callOf(PROGRAM)} [--port N] [--host ADDRESS] [--base PATH] [--no-open]
       etcdscope COMMAND [OPTIONS]

A real etcd cluster in a browser tab. Serves the page, prints its address, and opens a browser where there is one.

  --port N         0 lets the system pick a free one (${PAGE_PORT}, or any where that is taken)
  --host ADDRESS   at which it listens: 0.0.0.0 shows the page to everybody in this network (${LOOPBACK})
  --base PATH      below which the page is found, with a slash at both ends (/)
  --no-open        opens no browser
  --version        prints the version
  --help           prints this

${Object.entries(COMMANDS)
  .map(([name, { about }]) => `  ${name.padEnd(16)} ${about}`)
  .join('\n')}

Each command has --help.
`;

/** Where a local etcd would have its clients. */
const FIRST_PORT = 2379;

const known = { flags: ['no-open', 'version'], values: ['port', 'host', 'base'] };

const home = homeFolder();

// `help sim` means what `sim --help` does.
if (process.argv[2] === 'help') process.argv.splice(2, 2, ...process.argv.slice(3, 4), '--help');
const [first = ''] = process.argv.slice(2);
const command = Object.hasOwn(COMMANDS, first) ? COMMANDS[first] : undefined;
if (command === undefined) process.exitCode = runCommand({ name: PROGRAM, help: HELP, known }, process.argv.slice(2), begin);
else {
  process.argv.splice(2, 1);
  await command.load();
}

function begin(words: ParsedWords): number {
  if (words.flags.has('version')) {
    const { version } = JSON.parse(readFileSync(`${home}package.json`, 'utf8')) as { readonly version: string }; // our own
    process.stdout.write(`${version}\n`);
    return 0;
  }
  const [unknown] = words.operands;
  if (unknown !== undefined) throw new UsageError(`unknown command ${unknown}: there is ${Object.keys(COMMANDS).join(', ')}`);
  const port = integerOption(words, 'port', PAGE_PORT, 0, 65_535);
  const host = words.values.get('host') ?? LOOPBACK;
  const base = words.values.get('base') ?? '/';
  if (!base.startsWith('/') || !base.endsWith('/')) throw new UsageError('--base starts and ends with a slash');
  const root = `${home}dist`;
  if (!existsSync(`${root}/index.html`)) throw new UsageError('the page is not built: npm run build');
  const isOpening = !words.flags.has('no-open') && process.stdout.isTTY === true;
  const page = { root, host, base, onPage: offer };
  const served = words.values.has('port') ? serve({ ...page, port }) : serveNear(port, page);
  served.then(
    (server) => tell(server, host, base, isOpening),
    (error: NodeJS.ErrnoException) => {
      process.exitCode = tellMistake(PROGRAM, new UsageError(sayRefused(error, port, host)));
    },
  );
  return 0;
}

/** What the page may ask of this machine: each part is loaded for the first page that connects. */
async function offer(page: Channel): Promise<void> {
  const { tabPorts } = await import('./serve/tab.ts');
  page.offer(TAB, tabPorts(page, FIRST_PORT));
}

function tell({ url, port, networkUrls }: Server, host: string, base: string, isOpening: boolean): void {
  const own = isWildcard(host) ? `http://localhost:${port}${base}` : url;
  process.stdout.write(`${[own, ...networkUrls()].join('\n')}\n`);
  if (isOpening) openBrowser(own);
}

function sayRefused({ code, message }: NodeJS.ErrnoException, port: number, host: string): string {
  if (code === 'EADDRINUSE') return `port ${port} is taken: another one, or --port 0 for any`;
  if (code === 'EACCES') return `port ${port} is not for everybody: one from 1024 on, or --port 0 for any`;
  if (code === 'EADDRNOTAVAIL' || code === 'ENOTFOUND') return `${host} is no address of this machine`;
  return message;
}
