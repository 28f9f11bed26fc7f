/** Plays a session file of etcdctl commands and faults on a fresh cluster in virtual time: `npm run transcript -- FILE`. */

import { invocationOf } from './shared/installation.ts';
import { runCommand, UsageError } from './shared/parseArguments.ts';
import { readSession } from './transcript/readSessionFile.ts';
import { playSession } from './transcript/sessionPlayer.ts';

const HELP = `usage: ${invocationOf('transcript')} [--help] FILE

Replays a session file (format: tests/recorded/etcdctl/README.md; only members and steps are required) on a fresh cluster
in virtual time and prints {head: {endpoints, members}, records} as JSON.

  --help   print this help

Exit code: 0 success, 2 invalid arguments or a malformed file.
`;

process.exitCode = runCommand(
  { name: 'transcript', help: HELP, known: { flags: [], values: [] } },
  process.argv.slice(2),
  ({ operands }) => {
    const [file, ...rest] = operands;
    if (file === undefined) throw new UsageError('no session file given');
    if (rest.length > 0) throw new UsageError(`one session file at a time, not also ${rest[0]}`);
    const session = readSession(file);
    for (const warning of session.warnings) process.stderr.write(`transcript: ${warning}\n`);
    const isTerminal = process.stderr.isTTY === true;
    const transcript = playSession(session, (done) => {
      if (isTerminal) process.stderr.write(`\rstep ${done + 1} of ${session.steps.length}`);
    });
    if (isTerminal) process.stderr.write('\r\x1b[K');
    process.stdout.write(`${JSON.stringify(transcript, undefined, 1)}\n`);
    return 0;
  },
);
