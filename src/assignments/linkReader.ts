/**
 * Decodes the links that were found in a text. A link has no end mark, so its end is the first place where its checksum is right.
 */
import { fail, type Result } from '../base/index.ts';
import type { RunReadError } from '../runs/index.ts';
import type { LinkText } from './findLinks.ts';
import type { ReadDocument } from './model.ts';

/** Each possible end costs a checksum of all before it. This many characters take a few seconds. */
const MAX_CHECKED_CHARACTERS = 300_000_000;
/** The length of a word that may be glued to an assignment's link, which is too long to try every end. */
const MAX_ADJACENT_TEXT_LENGTH = 64;

export type LinkReader = (link: LinkText) => ReadDocument;

/** Makes the reader for one file. A link that it has decoded before gives the same object again. */
export function createLinkReader(
  decode: (address: string) => Result<string, RunReadError>,
  readJson: (text: string) => ReadDocument,
): LinkReader {
  const known: { readonly address: string; readonly read: ReadDocument }[] = [];
  let checked = 0;
  return (link) => {
    const text = link.pieces.join('');
    const same = known.find(({ address }) => text.startsWith(address));
    if (same !== undefined) return same.read;
    for (const end of possibleEnds(link)) {
      // A link in one piece is always read.
      if (end !== link.pieces[0]?.length && checked > MAX_CHECKED_CHARACTERS) return fail({ code: 'manyDamagedLinks' });
      checked += end;
      const address = text.slice(0, end);
      const json = decode(address);
      if (!json.ok && json.error.code === 'damaged') continue;
      if (!json.ok) return json;
      const read = readJson(json.value);
      known.push({ address, read });
      return read;
    }
    return fail({ code: 'damaged' });
  };
}

/** The most likely first: the end of each piece, then the places inside them. */
function* possibleEnds({ type, pieces }: LinkText): Generator<number> {
  let total = 0;
  for (const { length } of pieces) {
    total += length;
    yield total;
  }
  const last = type === 'submission' ? total : (pieces[0]?.length ?? 0);
  for (let end = type === 'submission' ? 1 : Math.max(1, last - MAX_ADJACENT_TEXT_LENGTH); end < last; end++) yield end;
}
