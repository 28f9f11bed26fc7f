/** Replays a run file and prints its events: `npm run trace -- FILE`. The formats are described in docs/formats.md. */
import { MAX_RUN_ROWS } from '../sim/index.ts';
import { invocationOf } from './shared/installation.ts';
import { reportUsageError, runCommand } from './shared/parseArguments.ts';
import { writeLines } from './shared/writeLines.ts';
import { TRACE_OPTIONS, traceLines } from './trace/traceLines.ts';

const HELP = `usage: ${invocationOf('trace')} RUN.etcdscope.json [--from S] [--to S] [--format json|mermaid|shiviz] [--max-rows N]

Replays a run file in virtual time and prints its events in time order (reference: docs/formats.md).

  --from S     first moment to print, in seconds; also 500ms, or 01:05.250 as on the page (default 0)
  --to S       last moment to print (default: the end of the run)
  --format F   json     one object a line, with id, at, kind and cause (default)
               mermaid  a Mermaid sequenceDiagram
               shiviz   a log with vector clocks, to upload to ShiViz
  --max-rows N the most trace rows to replay (default ${MAX_RUN_ROWS})
  --help       print this help

Exit code: 0 success, 1 the output could not be written, 2 invalid arguments, a malformed file or a run above --max-rows.
`;

process.exitCode = runCommand({ name: 'trace', help: HELP, known: TRACE_OPTIONS }, process.argv.slice(2), (args) => {
  const warn = (text: string) => void process.stderr.write(`trace: ${text}\n`);
  void writeLines(traceLines(args, warn), process.stdout).then(
    (error) => {
      if (error === undefined) return;
      warn(`cannot write the output: ${error.message}`);
      process.exitCode = 1;
    },
    (error: unknown) => {
      process.exitCode = reportUsageError('trace', error);
    },
  );
  return 0;
});
