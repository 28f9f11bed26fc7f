/** Finds the links of assignments and submissions in a text, as mail programs, chat programs and link scanners leave them. */
import type { Document } from './model.ts';

export interface LinkText {
  readonly type: Document['type'];
  /** The text after the `=`, split at line breaks and spaces. The link may end anywhere in it, because other words may follow. */
  readonly pieces: readonly string[];
}

/** White space, quote marks and the invisible characters that allow a line break. */
const GAP = '[\\s>|＞\\u00ad\\u200b-\\u200d\\u2060]*';
const spaced = (word: string): string => [...word].join(GAP);
/** Proofpoint's scanner writes `*` for `#`. `=3D` is from a fragment of a mail's source, which has no headers to decode it by. */
const START = new RegExp(`[#＃*]${GAP}(?:(${spaced('assignment')})|${spaced('submission')})${GAP}(?:=3D|=|＝)`, 'g');
const PIECE = new RegExp(`${GAP}([\\w-]+)`, 'y');
const SOFT_BREAK = /(?<!#(?:assignment|submission))=\r?\n/g;
const BREAK = '(?:\\r?\\n[ >]{0,20})?';
/** Each scanner that wraps a URL in its own adds a `25`. */
const PERCENT_ESCAPE = new RegExp(`%${BREAK}(?:2${BREAK}5${BREAK}){0,8}([0-7])${BREAK}([0-9a-f])`, 'gi');
/** `replace` holds all its matches in memory, so escapes are decoded in blocks that end between two of them. */
const PERCENT_BLOCK = /%.{0,50000}[^%]{0,500}/gs;
/** Version 2 of Proofpoint's scanner writes `-` for `%`. */
const PROOFPOINT = /-23(?:assignment|submission)-3D[\w-]+/g;
/** A rule such as that above a quoted mail. */
const DASHES = '-'.repeat(8);

/** @param maxLength a link's largest length */
export function* findLinks(source: string, maxLength: number): Generator<LinkText> {
  const text = source
    .replace(SOFT_BREAK, '')
    .replace(PROOFPOINT, (link) => link.replaceAll('-', '%'))
    .replace(PERCENT_BLOCK, (block) =>
      block.replace(PERCENT_ESCAPE, (_, high, low) => String.fromCharCode(Number.parseInt(high + low, 16))),
    );
  for (const start of text.matchAll(START)) {
    const pieces = piecesAt(text, start.index + start[0].length, maxLength);
    // In Markdown and in code, an asterisk is no sign of a link.
    if (start[0].startsWith('*') && !/^\d[\w-]{20}/.test(pieces.join(''))) continue;
    yield { type: start[1] === undefined ? 'submission' : 'assignment', pieces };
  }
}

function piecesAt(text: string, index: number, maxLength: number): readonly string[] {
  const pieces: string[] = [];
  PIECE.lastIndex = index;
  for (let remaining = maxLength; remaining > 0;) {
    const word = PIECE.exec(text)?.[1]?.slice(0, remaining) ?? '';
    const [piece = ''] = word.split(DASHES, 1);
    if (piece !== '') pieces.push(piece);
    remaining = piece === '' || piece !== word ? 0 : remaining - piece.length;
  }
  return pieces;
}
