/** Prettier wraps the English Markdown at the width of the code. Biome formats everything else. */
import { parsers, printers } from 'prettier/plugins/markdown';

/**
 * This plugin leaves tables as they are written. Prettier would pad every row to the widest cell of each column, and our cells hold
 * whole sentences.
 *
 * @type {import('prettier').Plugin}
 */
const unpaddedTables = {
  parsers,
  printers: { mdast: { ...printers.mdast, hasPrettierIgnore: ({ node }) => node.type === 'table' } },
};

/** @type {import('prettier').Config} */
export default { printWidth: 132, proseWrap: 'always', embeddedLanguageFormatting: 'off', plugins: [unpaddedTables] };
