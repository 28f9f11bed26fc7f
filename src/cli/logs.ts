/** Analyzes a figure of logs: `npm run logs -- "1 1 2" "1 1" -`. The output is described in docs/logs.md. */
import { analyzeFigure, MAX_INDEX, MAX_MEMBERS } from '../figures/index.ts';
import { readFigure } from './logs/readFigure.ts';
import { jsonReport, textReport } from './logs/report.ts';
import { invocationOf } from './shared/installation.ts';
import { runCommand } from './shared/parseArguments.ts';

const HELP = `usage: ${invocationOf('logs')} LOG... [--term N] [--json]

Decides by Figure 2 of the Raft paper whether these logs can occur, who can win the next election, and which entries are safe
(reference: docs/logs.md). Example: ${invocationOf('logs')} "1 1 2" "1 1" -

  LOG        the terms of one member's entries, - for an empty log, or "?" for an unknown one; up to ${MAX_MEMBERS} logs of ${MAX_INDEX} entries
  --term N   the highest term that has begun (default: later terms are allowed)
  --json     print one JSON object, with possible, reason, electable, safe and history
  --help     print this help

Exit code: 0 for any verdict, 2 for invalid arguments.
`;

const known = { flags: ['json'], values: ['term'] };

// A figure may begin with an empty log, as in `-/1 1`. The space keeps it from being read as an option.
const argv = process.argv.slice(2).map((arg, i, all) => (/^-[^-a-z]/i.test(arg) && all[i - 1] !== '--term' ? ` ${arg}` : arg));

process.exitCode = runCommand({ name: 'logs', help: HELP, known }, argv, (args) => {
  const figure = readFigure(args);
  const verdict = analyzeFigure(figure);
  process.stdout.write(`${args.flags.has('json') ? JSON.stringify(jsonReport(figure, verdict)) : textReport(figure, verdict)}\n`);
  return 0;
});
