/** `etcdscope shell`: runs the page's console in a terminal. */
import { buffer } from 'node:stream/consumers';
import { utf8Decode } from '../base/index.ts';
import { ENGLISH, formatHint } from '../i18n/index.ts';
import { SECOND } from '../sim/index.ts';
import { invocationOf } from './shared/installation.ts';
import { integerOption, quotaOption, reportUsageError, runCommand, UsageError } from './shared/parseArguments.ts';
import { decodeText } from './shared/readInputFiles.ts';
import { runRepl } from './shell/repl.ts';
import { type CommandOutput, Terminal } from './shell/terminal.ts';

const HELP = `usage: ${invocationOf('shell')} [--help] [--members N] [--quota BYTES] [--json] [--wait SECONDS]

Runs the page's console against a fresh cluster in virtual time. In a terminal it is interactive; exit or Ctrl-D ends it.
Otherwise standard input is entered as one paste, and a command that keeps running is interrupted after --wait.

  --members N      cluster size, 1 to 9 (default 1)
  --quota BYTES    storage quota per member, like etcd's --quota-backend-bytes; -1: none (default 2147483648)
  --json           print one object for each complete input: {line, stdout, stderr, hints, exit}; later output of
                   background jobs comes in a final object with an empty line
  --wait SECONDS   virtual time before a running command gets Ctrl-C, 1 to 86400 (default 2)
  --help           print this help

Exit code: that of the last command, or 2 for invalid arguments.
`;

const known = { flags: ['json'], values: ['members', 'quota', 'wait'] };

process.exitCode = runCommand({ name: 'shell', help: HELP, known }, process.argv.slice(2), (args) => {
  const [extra] = args.operands;
  if (extra !== undefined) throw new UsageError(`${extra} is not an option: commands are read from standard input`);
  const members = integerOption(args, 'members', 1, 1, 9);
  const timeout = integerOption(args, 'wait', 2, 1, 86_400) * SECOND;
  const hintText = (hint: CommandOutput['hints'][number]) => formatHint(ENGLISH, hint);
  const isJson = args.flags.has('json');
  const terminal = new Terminal({
    members,
    quotaBytes: quotaOption(args),
    onOutput: (to, data) => {
      if (!isJson) process[to].write(Buffer.from(data, 'latin1'));
    },
    onHint: (hint) => {
      if (!isJson) process.stderr.write(`${hintText(hint)}\n`);
    },
    onDone: ({ line, stdout, stderr, hints, exit }) => {
      process.exitCode = exit;
      const decoded = { stdout: utf8Decode(stdout), stderr: utf8Decode(stderr) };
      if (isJson) process.stdout.write(`${JSON.stringify({ line, ...decoded, hints: hints.map(hintText), exit })}\n`);
    },
  });
  if (process.stdin.isTTY) void runRepl(terminal);
  else void enterInput(terminal, timeout);
  return 0;
});

async function enterInput(terminal: Terminal, timeout: number): Promise<void> {
  const paste = await buffer(process.stdin);
  try {
    await terminal.enter(decodeText(paste.toString('latin1'), 'standard input'), timeout);
  } catch (error) {
    process.exitCode = reportUsageError('shell', error);
  }
}
