/** Serializes a rewritten syntax tree, for `eval` and `source`, which take text. */
import type { ScriptNode, WordNode } from 'just-bash';
import { Bash } from 'just-bash/browser';
import type { Redirection } from './syntaxTree.ts';

type Part = WordNode['parts'][number];

export function printScript(ast: ScriptNode): string {
  makePrintable(ast);
  const printer = new Bash({ defenseInDepth: false });
  printer.registerTransformPlugin({ name: 'given', transform: ({ metadata }) => ({ ast, metadata }) });
  return printer.transform(':').script;
}

/** just-bash prints here-documents, and newlines in words, in a form that it cannot parse again. */
function makePrintable(node: unknown): void {
  if (Array.isArray(node)) for (const item of node) makePrintable(item);
  else if (typeof node === 'object' && node !== null) {
    if (isRedirection(node) && node.target.type === 'HereDoc') toHereString(node);
    if (isWord(node)) quoteNewlines(node);
    for (const part of Object.values(node)) makePrintable(part);
  }
}

function isWord(node: object): node is WordNode {
  return 'type' in node && node.type === 'Word' && 'parts' in node;
}

function isRedirection(node: object): node is Redirection {
  return 'type' in node && node.type === 'Redirection';
}

function toHereString(node: Redirection): void {
  if (node.target.type !== 'HereDoc') return;
  const parts = [...node.target.content.parts];
  const last = parts.at(-1);
  // A here-string appends its own newline.
  if (last?.type === 'Literal') parts.splice(-1, 1, { type: 'Literal', value: last.value.replace(/\n$/, '') });
  node.operator = '<<<';
  node.target = { type: 'Word', parts: [{ type: 'DoubleQuoted', parts }] };
}

function quoteNewlines(word: WordNode): void {
  word.parts = word.parts.flatMap((part): Part[] => {
    if ((part.type !== 'Literal' && part.type !== 'Escaped') || !part.value.includes('\n')) return [part];
    return part.value
      .split(/(')/)
      .map((value): Part => (value === "'" ? { type: 'Escaped', value } : { type: 'SingleQuoted', value }));
  });
}
