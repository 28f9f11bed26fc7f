/**
 * Turns HTML, or the XML of an Office document, into text with its links. Uses htmlparser2's tokenizer, which keeps no tree.
 * Lazy-loaded.
 */
import { Tokenizer } from 'htmlparser2';
import { MAX_DOCUMENT_LINK_CHARACTERS } from '../documents.ts';
import { findLinks } from '../findLinks.ts';

const LINE_BREAKING = /^(?:br|p|div|li|t[dhr]|h\d|pre|blockquote|w:p|w:br|text:p)$/i;
/** Office stores a link's fragment without `#`: as an attribute (`w:anchor`, `location`), or in quotes in a field. */
const BARE_FRAGMENT = /(?:^|")(?=submission=|assignment=)/;
/** Ends a link, where a line break alone would not. */
const SEPARATOR = '\n;\n';

/** The visible text, followed by the links in attributes. */
export function textOfHtml(html: string): string {
  const parts: string[] = [];
  const targets: string[] = [];
  let value = '';
  let isAnchorTag = false;
  /** The open `<a>` with a link, and the index of its first part. */
  let anchor: { readonly target: string; readonly from: number } | undefined;

  /** Keeps the longer one if the text is a shortened target, or if only the first line of a wrapped link became the target. */
  function closeAnchor(): void {
    if (anchor === undefined) return;
    const [target = ''] = piecesOf(anchor.target) ?? [];
    const shown = piecesOf(parts.slice(anchor.from).join(''))?.join('');
    if (shown?.startsWith(target) !== true) {
      targets.push(anchor.target);
      if (shown !== undefined && target.startsWith(shown)) parts.length = anchor.from;
    }
    anchor = undefined;
  }

  function onTag(start: number, end: number): void {
    const name = html.slice(start, end);
    isAnchorTag = /^(?:a|w:hyperlink)$/i.test(name);
    if (isAnchorTag) closeAnchor();
    else if (LINE_BREAKING.test(name)) parts.push('\n');
  }

  const ignore = () => undefined;
  const tokenizer = new Tokenizer(
    {},
    {
      ontext: (start, end) => parts.push(html.slice(start, end)),
      ontextentity: (code) => parts.push(String.fromCodePoint(code)),
      onopentagname: onTag,
      onclosetag: onTag,
      onattribdata(start, end) {
        value += html.slice(start, end);
      },
      onattribentity(code) {
        value += String.fromCodePoint(code);
      },
      onattribend() {
        value = value.replace(BARE_FRAGMENT, '#');
        if (piecesOf(value) !== undefined) {
          if (isAnchorTag && anchor === undefined) anchor = { target: value, from: parts.length };
          else if (value !== anchor?.target) targets.push(value);
        }
        value = '';
      },
      onend: closeAnchor,
      onattribname: ignore,
      oncdata: ignore,
      oncomment: ignore,
      ondeclaration: ignore,
      onopentagend: ignore,
      onprocessinginstruction: ignore,
      onselfclosingtag: ignore,
    },
  );
  tokenizer.write(html);
  tokenizer.end();
  return [parts.join(''), ...targets].join(SEPARATOR);
}

/** Of the first link. */
function piecesOf(text: string): readonly string[] | undefined {
  const [link] = findLinks(text, MAX_DOCUMENT_LINK_CHARACTERS);
  return link?.pieces;
}
