/** Formats the report that `npm run lesson` prints for the author. */
import { SECOND, type SimTime } from '../sim/index.ts';

export interface ReportEntry {
  /** Line of the lesson file. */
  readonly line: number;
  readonly at: SimTime;
  readonly text: string;
  /** The page's headline at that moment, then new command output. */
  readonly notes: readonly string[];
  /** The run differs from what the author expected. */
  readonly isFailure: boolean;
}

const INDENT = ' '.repeat(17);

/** One line for each step, and a last line that lists the failures. */
export function formatReport(file: string, report: readonly ReportEntry[]): string {
  const lines: string[] = [file];
  let headline = '';
  for (const { line, at, text, notes, isFailure } of report) {
    const moment = `${(at / SECOND).toFixed(3)} s`;
    lines.push(`${String(line).padStart(5)}${moment.padStart(10)}  ${isFailure ? 'NOT AS EXPECTED: ' : ''}${text}`);
    // An unchanged headline is not repeated.
    for (const note of notes) if (note !== headline) lines.push(INDENT + note);
    headline = notes[0] ?? headline;
  }
  const failures = report.filter(({ isFailure }) => isFailure);
  lines.push(
    failures.length === 0 ? 'all went as expected' : `not as expected: ${failures.map(({ line }) => `${file}:${line}`).join(', ')}`,
  );
  return `${lines.join('\n')}\n`;
}
