/** Grades the submissions of an assignment: `npm run grade -- ASSIGNMENT FILE…` (docs/assignments.md). */
import { GRADE_OPTIONS, gradeCommand } from './grade/gradeCommand.ts';
import { serveParent } from './grade/judgeInProcesses.ts';
import { isChildProcess } from './shared/childProcesses.ts';
import { invocationOf } from './shared/installation.ts';
import { reportUsageError, runCommand } from './shared/parseArguments.ts';
import { writeLines } from './shared/writeLines.ts';

const HELP = `usage: ${invocationOf('grade')} ASSIGNMENT FILE... [--csv FILE] [--json] [--language en|zh] [--jobs N]

Grades submissions and prints a table (reference: docs/assignments.md). Each challenge is verified by replaying
the student's actions from the assignment's own start. Exercises are generated again from the student's name.
Answers to questions and exercises are self-reported.

  ASSIGNMENT     the assignment's file, or its link in quotes
  FILE           a submission's file or link, a text or HTML with links, a mail (.eml, mbox),
                 a ZIP archive or a folder of these, or - for standard input

  --csv FILE     also write the results as CSV, in UTF-8 that Excel opens
  --json         print JSON instead of the table
  --language L   language of the table and the CSV: en or zh (default en)
  --jobs N       number of processes (default: one for each core, fewer for a small class)
  --help         print this help

Exit code: 0 everything was graded, whatever the results; 1 an input was not graded, or an attempt was too slow
to replay (both are named), and the rest was graded; 2 invalid arguments, an invalid assignment, or the output
could not be written.
`;

if (isChildProcess()) serveParent();
else
  process.exitCode = runCommand({ name: 'grade', help: HELP, known: GRADE_OPTIONS }, process.argv.slice(2), (args) => {
    gradeCommand(args)
      .then(async ({ lines, problems, exitCode }) => {
        const error = await writeLines(lines, process.stdout);
        const all = error === undefined ? problems : [...problems, `cannot write the output: ${error.message}`];
        for (const problem of all) process.stderr.write(`grade: ${problem}\n`);
        process.exitCode = error === undefined ? exitCode : 2;
      })
      .catch((error: unknown) => {
        process.exitCode = reportUsageError('grade', error);
      });
    return 0;
  });
