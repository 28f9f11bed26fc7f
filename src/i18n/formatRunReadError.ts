/** Formats the parse and validation errors of a run file or link as translated text. */
import { asciiOf, codePointName, isInvisible, unreachable } from '../base/index.ts';
import type { Problem, RunReadError } from '../runs/index.ts';
import type { Messages } from './en/messages.ts';

export interface FormattedRunReadError {
  readonly why: string;
  /** For example `Line 12, journal[3].at`. Empty if the error has no location. */
  readonly where: string;
}

export function formatRunReadError(messages: Messages, refusal: RunReadError): FormattedRunReadError {
  const texts = messages.runReadErrors;
  switch (refusal.code) {
    case 'syntax': {
      const { found, line, column } = refusal;
      return { why: formatUnexpected(texts, found), where: texts.column(line, column) };
    }
    case 'encoding':
    case 'foreign':
    case 'damaged':
      return { why: texts[refusal.code], where: '' };
    case 'newer':
      return { why: texts.newer(refusal.version, refusal.known), where: '' };
    case 'long':
      return { why: texts.long[refusal.unit](refusal.most), where: '' };
    case 'rows':
      return { why: messages.chrome.rowLimit(refusal.most), where: '' };
    case 'content': {
      const { problem, line, path } = refusal;
      return { why: formatProblem(texts, problem), where: line === 0 ? path : `${texts.line(line)}, ${path}` };
    }
    default:
      return unreachable(refusal);
  }
}

/** Names a character that cannot be seen or looks like another, and says what to write instead. */
function formatUnexpected(texts: Messages['runReadErrors'], found: string): string {
  if (found === '') return texts.unexpectedEnd;
  if (/[ -~]/.test(found)) return texts.syntax(found);
  // Outside a string, these are white space.
  if (/[\n\r]/.test(found)) return texts.lineBreakInString;
  if (found === '\t') return texts.tabInString;
  const code = codePointName(found);
  if (isInvisible(found)) return texts.invisible(code, /\p{Zs}/u.test(found));
  return texts.nonAscii(found, code, asciiOf(found) === found ? undefined : asciiOf(found));
}

function formatProblem(texts: Messages['runReadErrors'], problem: Problem): string {
  switch (problem.code) {
    case 'unknown':
      return problem.suggestion === undefined ? texts.unknown : texts.misspelled(problem.suggestion);
    case 'missing':
    case 'order':
    case 'latency':
    case 'logs':
    case 'snapshot':
    case 'answer':
      return texts[problem.code];
    case 'version':
      return texts.version(problem.version);
    case 'kind':
      return texts.kind[problem.expected];
    case 'range':
      return texts.range(problem.least, problem.most);
    case 'long':
      return texts.longest(problem.most);
    case 'short':
      return texts.shortest(problem.least);
    case 'word':
      return texts.word(problem.words);
    case 'act':
      return texts.act(problem.words);
    case 'twice':
      return texts.twice(String(problem.value));
    case 'conflict':
      return texts.conflict(...problem.switches);
    case 'flags':
      return texts.flags(problem.why);
    default:
      return unreachable(problem);
  }
}
