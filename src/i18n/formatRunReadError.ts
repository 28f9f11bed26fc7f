/** Formats the parse and validation errors of a run file or link as translated text. */
import { unreachable } from '../base/index.ts';
import type { Problem, RunReadError } from '../runs/index.ts';
import type { LazyMessages, Messages } from './en/messages.ts';
import { runs as english } from './en/runReadErrors.ts';

export interface FormattedRunReadError {
  readonly why: string;
  /** For example `Line 12, journal[3].at`. Empty if the error has no location. */
  readonly where: string;
}

export function formatRunReadError({ runs = english }: Messages, refusal: RunReadError): FormattedRunReadError {
  switch (refusal.code) {
    case 'encoding': {
      const { encoding, line, byte } = refusal.flaw;
      return { why: runs.encoding(encoding), where: runs.byte(line, byte) };
    }
    case 'syntax': {
      const { found, line, column } = refusal;
      return { why: found === '' ? runs.ends : runs.syntax(found), where: runs.column(line, column) };
    }
    case 'foreign':
    case 'damaged':
      return { why: runs[refusal.code], where: '' };
    case 'newer':
      return { why: runs.newer(refusal.version, refusal.known), where: '' };
    case 'long':
      return { why: runs.long[refusal.unit](refusal.most), where: '' };
    case 'content': {
      const { problem, line, path } = refusal;
      return { why: formatProblem(runs, problem), where: line === 0 ? path : `${runs.line(line)}, ${path}` };
    }
    default:
      return unreachable(refusal);
  }
}

function formatProblem(runs: LazyMessages['runs'], problem: Problem): string {
  switch (problem.code) {
    case 'unknown':
      return problem.suggestion === undefined ? runs.unknown : runs.misspelled(problem.suggestion);
    case 'missing':
    case 'order':
    case 'latency':
    case 'logs':
    case 'snapshot':
    case 'answer':
      return runs[problem.code];
    case 'kind':
      return runs.kind[problem.expected];
    case 'range':
      return runs.range(problem.least, problem.most);
    case 'long':
      return runs.longest(problem.most);
    case 'short':
      return runs.shortest(problem.least);
    case 'word':
      return runs.word(problem.words);
    case 'act':
      return runs.act(problem.words);
    case 'twice':
      return runs.twice(String(problem.value));
    case 'flags':
      return runs.flags(problem.why);
    default:
      return unreachable(problem);
  }
}
