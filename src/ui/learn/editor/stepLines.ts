/**
 * Finds the steps of a lesson's YAML by indentation, which also works while the text has errors. Lines are counted from 1. Pure.
 */
import type { Insertion } from './tools/codeEditor.ts';

interface StepList {
  readonly indent: string;
  /** Without the comments and blank lines between steps. The first is the line of `steps:` itself. */
  readonly items: readonly { readonly first: number; readonly last: number }[];
}

const TOP_LEVEL_KEY = /^\w+(?=:)|^```/;
const ENDING_KEYS = ['summary', 'try', 'challenge'];

/** The top-level key that a line belongs to. */
function sectionAt(lines: readonly string[], line: number): string {
  return (
    lines
      .slice(0, line)
      .findLast((each) => TOP_LEVEL_KEY.test(each))
      ?.split(':')[0] ?? ''
  );
}

function findSteps(lines: readonly string[]): StepList {
  const items: { first: number; last: number }[] = [];
  let indent: string | undefined;
  for (const [at, text] of lines.entries()) {
    const current = items.at(-1);
    if (current === undefined) {
      if (text.startsWith('steps:')) items.push({ first: at + 1, last: at + 1 });
      continue;
    }
    if (TOP_LEVEL_KEY.test(text)) break;
    indent ??= /^ *(?=-)/.exec(text)?.[0];
    if (indent !== undefined && text.startsWith(`${indent}-`)) items.push({ first: at + 1, last: at + 1 });
    else if (!/^\s*(#|$)/.test(text)) current.last = at + 1;
  }
  return { indent: indent ?? '  ', items };
}

/**
 * The player's step for a line: its own stop, or the next one, which shows what an action did.
 *
 * @param stepLines a line of each step but the ending
 */
export function stepAtLine(text: string, line: number, stepLines: readonly number[]): number {
  const lines = text.split('\n');
  const section = sectionAt(lines, line);
  if (section !== 'steps') return ENDING_KEYS.includes(section) ? stepLines.length : 0;
  const first = findSteps(lines).items.find(({ last }) => last >= line)?.first ?? line;
  const step = stepLines.findIndex((each) => each >= first);
  return step < 0 ? stepLines.length - 1 : step;
}

/**
 * A step goes after the step at `line`, or after the last one if that line is outside the steps. A challenge goes after the last
 * step.
 *
 * @param snippet has its selection in «»
 */
export function insertionAt(text: string, line: number, snippet: string): Insertion {
  const lines = text.split('\n');
  const { indent, items } = findSteps(lines);
  if (snippet.startsWith('challenge:')) {
    // A lesson has only one, so the cursor goes there.
    const existing = lines.findIndex((each) => each.startsWith('challenge:')) + 1;
    if (existing > 0) return { afterLine: existing, parts: [] };
    return { afterLine: items.at(-1)?.last ?? lines.length, parts: `\n\n${snippet}`.split(/[«»]/) };
  }
  const previous = items.findLast(({ first }) => first <= line) ?? items.at(-1);
  const inserted = `${previous === undefined ? '\nsteps:' : ''}\n${snippet.replace(/^/gm, indent)}`;
  return { afterLine: previous?.last ?? lines.length, parts: inserted.split(/[«»]/) };
}
