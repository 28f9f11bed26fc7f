/** Gets a lesson's YAML out of a file or a pasted text. Line numbers are preserved. */
import { bytesOfOctets, fail, NOT_TEXT, ok, type Result, readText, withLineFeeds } from '../base/index.ts';

/** In UTF-8. */
export const MAX_SOURCE_BYTES = 1_000_000;
export const TOO_LARGE = 'the lesson is larger than 1 MB: split it into several lessons';

export function isTooLarge(text: string): boolean {
  return text.length > MAX_SOURCE_BYTES || new TextEncoder().encode(text).length > MAX_SOURCE_BYTES;
}

/** The error is an English message. */
export function decodeLessonFile(bytes: Uint8Array): Result<string, string> {
  // At worst, a byte of the text takes four in the file: a line feed as CRLF in UTF-16.
  if (bytes.length > 4 * MAX_SOURCE_BYTES) return fail(TOO_LARGE);
  const text = readText(bytesOfOctets(bytes));
  if (text === undefined) return fail(NOT_TEXT);
  return isTooLarge(text) ? fail(TOO_LARGE) : ok(text);
}

/** Normalizes line ends, and removes a BOM. If the lesson is in a Markdown code block, the lines before it become empty. */
export function extractYaml(source: string): string {
  const text = withLineFeeds(source.replace(/^\ufeff+/, ''));
  const { outside, blocks } = splitAtFences(text.split('\n'));
  // A caption may contain a code block, and prose may have several. The lesson is the first part with the most required keys.
  const score = ({ lines }: Block) =>
    [/^[\s{]*["']?title["']? *[:：]/, /^\s*["']?steps["']? *[:：]/].filter((key) => lines.some((line) => key.test(line))).length;
  const [best] = [outside, ...blocks].map((block) => ({ block, keys: score(block) })).sort((a, b) => b.keys - a.keys);
  if (best === undefined || best.block === outside) return text;
  return `${'\n'.repeat(best.block.start)}${best.block.lines.join('\n')}\n`;
}

interface Block {
  /** The number of lines before it. */
  readonly start: number;
  readonly lines: string[];
}

/** A block ends at its closing fence, at a line that is indented less than its opening fence, or with the text. */
function splitAtFences(lines: readonly string[]): { readonly outside: Block; readonly blocks: readonly Block[] } {
  const outside: Block = { start: 0, lines: [] };
  const blocks: Block[] = [];
  let open: { readonly fence: string; readonly indent: number } | undefined;
  for (const [i, line] of lines.entries()) {
    const indent = line.search(/\S/);
    const fence = /^\s*(`{3,}(?=[^`]*$)|~{3,})/.exec(line)?.[1];
    if (open === undefined && fence !== undefined) {
      open = { fence, indent };
      blocks.push({ start: i + 1, lines: [] });
      continue;
    }
    if (open !== undefined && indent >= 0 && (fence?.startsWith(open.fence) ? indent <= open.indent : indent < open.indent))
      open = undefined;
    (open === undefined ? outside : blocks.at(-1))?.lines.push(line);
  }
  return { outside, blocks };
}
