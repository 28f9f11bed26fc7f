/**
 * Rejects forms that are hard to read and that Biome accepts: paired declarations, ternary chains, wide comments, and several JSDoc
 * tags on one line.
 */
import { readFileSync } from 'node:fs';
import { type Comment, commentsOf, isNode, type Node } from './syntaxTree.ts';
import type { Violation } from './violation.ts';

const LINE_WIDTH: number = JSON.parse(readFileSync(new URL('../../biome.json', import.meta.url), 'utf8')).formatter.lineWidth;
const MAX_TERNARIES = 2;

/** Says why a syntax node is hard to read, or returns undefined if it is allowed. */
export function readabilityError(node: Node): string | undefined {
  if (isPairedDeclaration(node)) return 'destructures an array literal: declare one value on each line';
  if (node.type === 'ConditionalExpression' && countTernaries(node) > MAX_TERNARIES)
    return `chains more than ${MAX_TERNARIES} ternaries: use early returns, a switch or a table`;
  return undefined;
}

/** The formatter does not wrap comments. A `biome-ignore` comment is exempt, because it must stay on one line. */
export function findWideComments(file: string, text: string): Violation[] {
  const wideLines = [...text.matchAll(new RegExp(`^.{${LINE_WIDTH + 1},}`, 'gm'))];
  if (wideLines.length === 0) return [];
  const comments = file.endsWith('.css') ? styleComments(text) : commentsOf(file, text);
  const checked = comments.filter(({ value }) => !value.trimStart().startsWith('biome-ignore'));
  const why = `has a comment that runs past column ${LINE_WIDTH}: wrap it, or move it above the line`;
  return wideLines
    .filter(({ 0: line, index }) => checked.some(({ start, end }) => start < index + line.length && end > index + LINE_WIDTH))
    .map(({ index }) => ({ file, line: text.slice(0, index).split('\n').length, why }));
}

/** Finds the lines of doc comments that hold more than one `@param` or `@returns`. */
export function findSeveralTags(file: string, text: string): Violation[] {
  const why = 'has several JSDoc tags: put each on a line of its own';
  const severalTags = /^\s*\/?\*(?:.* @(?:param|returns) ){2}/;
  return text.split('\n').flatMap((line, i) => (severalTags.test(line) ? [{ file, line: i + 1, why }] : []));
}

/** Finds `const [a, b] = [x, y]`. With a spread, the literal is a real list and not a row of separate values. */
function isPairedDeclaration(node: Node): boolean {
  if (node.type !== 'VariableDeclarator' || !isNode(node.id) || node.id.type !== 'ArrayPattern') return false;
  const value = unwrap(node.init);
  if (value?.type !== 'ArrayExpression' || !Array.isArray(value.elements)) return false;
  return !value.elements.some((element) => isNode(element) && element.type === 'SpreadElement');
}

function countTernaries(expression: unknown): number {
  const node = unwrap(expression);
  if (node?.type !== 'ConditionalExpression') return 0;
  return 1 + countTernaries(node.test) + countTernaries(node.consequent) + countTernaries(node.alternate);
}

/** Removes parentheses, `as` and `satisfies` from around an expression. */
function unwrap(node: unknown): Node | undefined {
  if (!isNode(node)) return undefined;
  return /^(?:Parenthesized|TSAs|TSSatisfies)Expression$/.test(node.type) ? unwrap(node.expression) : node;
}

function styleComments(text: string): readonly Comment[] {
  return [...text.matchAll(/\/\*(.*?)\*\//gs)].map(({ 0: whole, 1: value = '', index }) => ({
    start: index,
    end: index + whole.length,
    value,
  }));
}
