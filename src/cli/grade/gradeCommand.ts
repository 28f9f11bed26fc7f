/** The steps of `etcdscope grade`: read, replay, report. */
import { existsSync, statSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { collect, gradeClass, printable, type Received, type Rejected, writeCsv } from '../../assignments/index.ts';
import { csvRows, formatDocumentError, formatTooSlow, loadMessages } from '../../i18n/index.ts';
import { integerOption, type KnownOptions, type ParsedArgs, UsageError } from '../shared/parseArguments.ts';
import { judgeInProcesses } from './judgeInProcesses.ts';
import { readAssignment, readOperand, readOperands } from './readOperands.ts';
import { jsonReport, tableLines } from './report.ts';

export const GRADE_OPTIONS: KnownOptions = { flags: ['json'], values: ['csv', 'language', 'jobs'] };

/** Below this, starting a process costs more than it saves. */
const SUBMISSIONS_PER_PROCESS = 20;

export interface GradeOutput {
  readonly lines: readonly string[];
  /** For standard error. */
  readonly problems: readonly string[];
  readonly exitCode: number;
}

/** Rejects with {@link UsageError}. */
export async function gradeCommand(args: ParsedArgs): Promise<GradeOutput> {
  const [first, ...operands] = args.operands;
  if (first === undefined || operands.length === 0) throw new UsageError('give an assignment and at least one submission');
  const language = args.values.get('language') ?? 'en';
  if (language !== 'en' && language !== 'zh') throw new UsageError(`--language is en or zh, not "${language}"`);
  const csv = args.values.get('csv');
  if (csv !== undefined && existsSync(csv) && statSync(csv).isFile() && (await readOperand(csv)).some(({ read }) => read.ok))
    throw new UsageError(`--csv would overwrite ${printable(csv)}, which holds a submission or an assignment`);

  const assignment = await readAssignment(first);
  const isFirstOperand = ({ source, read }: Received) =>
    read.ok && read.value.type === 'assignment' && resolve(source) === resolve(first);
  const received = (await readOperands(operands, csv)).filter((each) => !isFirstOperand(each));
  const { accepted, rejected: unread, skipped } = collect(assignment, received);
  if (accepted.length + unread.length === 0) throw new UsageError('found no submissions');
  const usualJobs = Math.min(availableParallelism(), Math.ceil(accepted.length / SUBMISSIONS_PER_PROCESS));
  const jobs = Math.min(integerOption(args, 'jobs', usualJobs, 1, 1_024), accepted.length);
  const submissions = accepted.map(({ submission }) => submission);
  const verdicts = await judgeInProcesses(assignment, submissions, jobs);
  const { graded, rejected: invalid } = gradeClass(assignment, accepted, (_, i) => verdicts[i]);
  const rejected = [...unread, ...invalid];

  const messages = await loadMessages(language);
  const report = { messages, language, assignment, graded, rejected, skipped } as const;
  const lines = args.flags.has('json') ? [jsonReport(report)] : tableLines(report);
  const describe = ({ source, cause }: Rejected) => printable(`${source}: ${formatDocumentError(messages, cause)}`);
  const notGraded = [...rejected.map(describe), ...formatTooSlow(messages, graded)];
  const problems = [...notGraded, ...skipped.map((each) => messages.grading.skippedLine(describe(each)))];
  try {
    if (csv !== undefined) writeFileSync(csv, writeCsv(csvRows(messages, language, assignment, graded)), 'latin1');
  } catch (error) {
    const { message } = error as Error; // writeFileSync throws nothing else
    return { lines, problems: [...problems, printable(`cannot write ${csv}: ${message}`)], exitCode: 2 };
  }
  return { lines, problems, exitCode: notGraded.length === 0 ? 0 : 1 };
}
