/** The words of a proposed command that the user has to replace, such as KEY in `get KEY`. */
import { maskQuoted } from './detectExpansions.ts';

/** A whole word, the value of a flag or variable, or the end of a path. KEY and VALUE are also literal values of `--sort-by`. */
const PLACEHOLDER = /(?<=^|[ =/])(?<!--sort-by[ =])(?:KEY|VALUE|ID|NAME|FILE|SECONDS|REVISION|INDEX|COMMAND|N)(?= |$)/g;

/** The first placeholder outside quotes that begins at or after `start`. */
export function findPlaceholder(line: string, start = 0): { readonly from: number; readonly to: number } | undefined {
  const found = [...maskQuoted(line).matchAll(PLACEHOLDER)].find(({ index }) => index >= start);
  return found && { from: found.index, to: found.index + found[0].length };
}

/**
 * Quotes a user's word if it reads like a placeholder.
 * @param word quoted for the shell already, if it needs to be
 */
export function asLiteral(word: string): string {
  return findPlaceholder(word) === undefined ? word : `'${word}'`;
}
