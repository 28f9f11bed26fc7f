/** Parses GLOSSARY.md, the only source of definitions, and finds its terms in a text. Lazy-loaded after the first paint. */
import source from '../../../../GLOSSARY.md?raw';
import { escapeRegExp } from '../../../base/index.ts';
import type { Language } from '../../../i18n/index.ts';

export interface GlossaryTerm {
  /** The glossary's entry, without Markdown markup. */
  readonly title: string;
  /** The names by which the term is matched in a text. */
  readonly names: readonly string[];
  readonly definition: string;
}

interface GlossarySection {
  readonly title: string;
  readonly terms: readonly GlossaryTerm[];
}

/** A segment of a text: a glossary term, or plain text if `term` is undefined. */
type TextSegment = { readonly text: string; readonly term: GlossaryTerm | undefined };

/** The sections in file order, except the last, which is for contributors. */
export function glossarySections(language: Language): readonly GlossarySection[] {
  return source
    .split(/^## /m)
    .slice(1, -1)
    .map((section) => {
      const [title = '', ...lines] = section.split('\n');
      return {
        title: title.split(' · ')[language === 'zh' ? 1 : 0] ?? title,
        terms: lines.flatMap((line) => termOf(line, language)),
      };
    });
}

/** Matches anywhere but between two characters of a Latin word or flag. Chinese has no word boundaries. */
const NOT_INSIDE_WORD = '(?!(?<=[\\w-])[\\w-])';

/** Phrases in which a term's name has another sense. They are matched first, and stay plain. */
const OTHER_SENSES = [
  /(?:n\d|etcd|it) logs/,
  /watch (?:how|what|who|whether|the others|n\d)/,
  /(?:etcd|storage|Go) version/,
  /(?:409|txns) conflict/,
  /[!-~]*[/"{][!-~]*/, // a key or JSON
  /锁定|死锁|压缩包|(?:相互|事务)冲突|机器在监听/,
].map(({ source }) => source);

/**
 * Returns a function that splits a text at glossary terms. Only the first occurrence of each term is matched, and none that lies
 * within one of `userTexts`.
 */
export function createTermFinder(language: Language): (text: string, userTexts?: readonly string[]) => readonly TextSegment[] {
  const terms = glossarySections(language)
    .flatMap((section) => section.terms)
    .sort((a, b) => a.names.length - b.names.length); // a name's own row wins over a row that lists it among others
  const byName = new Map<string, GlossaryTerm>();
  for (const term of terms) for (const name of term.names) if (!byName.has(name)) byName.set(name, term);
  if (language === 'en') for (const [name, term] of [...byName]) byName.set(name.replace(/y$/, 'ies'), term);
  const names = [...byName.keys()].sort((a, b) => b.length - a.length).map(escapeRegExp);
  const plural = language === 'en' ? '(?:e?s)?' : '';
  const termPattern = new RegExp(`${NOT_INSIDE_WORD}(${[...OTHER_SENSES, ...names].join('|')})${plural}${NOT_INSIDE_WORD}`, 'giu');
  return (text, userTexts = []) => {
    const pieces: TextSegment[] = [];
    const seen = new Set<GlossaryTerm>();
    let end = 0;
    for (const match of text.matchAll(termPattern)) {
      const term = byName.get((match[1] ?? '').toLowerCase());
      const contains = (own: string) =>
        text.slice(Math.max(0, match.index + match[0].length - own.length), match.index + own.length).includes(own);
      if (term === undefined || seen.has(term) || userTexts.some((own) => own !== '' && contains(own))) continue;
      seen.add(term);
      pieces.push({ text: text.slice(end, match.index), term: undefined }, { text: match[0], term });
      end = match.index + match[0].length;
    }
    return [...pieces, { text: text.slice(end), term: undefined }].filter((piece) => piece.text !== '');
  };
}

/** A segment with its adjacent punctuation, which must stay on the same line. */
export type PunctuatedSegment = TextSegment & { readonly before: string; readonly after: string };

const OPENING_PUNCTUATION = /[^\s\p{L}\p{N}]+$/u;
const CLOSING_PUNCTUATION = /^[^\s\p{L}\p{N}]+/u;

/** Moves adjacent punctuation into each term's segment, because browsers may break a line on either side of a button. */
export function attachPunctuation(pieces: readonly TextSegment[]): readonly PunctuatedSegment[] {
  const punctuation = (regex: RegExp, text = '') => regex.exec(text)?.[0] ?? '';
  // Punctuation between two terms attaches to the first.
  const rests = pieces.map(({ text, term }, i) => (term === undefined && i > 0 ? text.replace(CLOSING_PUNCTUATION, '') : text));
  return pieces.map(({ text, term }, i) => {
    if (term !== undefined)
      return {
        text,
        term,
        before: punctuation(OPENING_PUNCTUATION, rests[i - 1]),
        after: punctuation(CLOSING_PUNCTUATION, pieces[i + 1]?.text),
      };
    const rest = rests[i] ?? '';
    return { text: i === pieces.length - 1 ? rest : rest.replace(OPENING_PUNCTUATION, ''), term, before: '', after: '' };
  });
}

/** Parses a table row. Returns an empty list for any other line. */
function termOf(line: string, language: Language): readonly GlossaryTerm[] {
  const [english = '', chinese = '', meaning = '', chineseMeaning = ''] = line.split('|').slice(1, -1).map(stripMarkup);
  if (meaning === '' || english === 'English' || english.startsWith('---')) return [];
  const inEnglish = parseNames(english);
  if (language === 'en') return [{ title: english, names: inEnglish.outside, definition: meaning }];
  // Text in brackets is an alias, as in Leader（领导者）, unless the English entry has the same qualifier.
  const { outside, inside } = parseNames(chinese);
  return [
    {
      title: chinese,
      names: [...outside, ...inside.filter((name) => !inEnglish.inside.includes(name))],
      definition: chineseMeaning,
    },
  ];
}

/** Strips ◊ and Markdown markup. */
function stripMarkup(cell: string): string {
  return cell.replace(/[◊`*]/g, '').replace(/ +/g, ' ').trim();
}

function parseNames(title: string): { readonly outside: readonly string[]; readonly inside: readonly string[] } {
  const names = (text: string) =>
    text
      .toLowerCase()
      .split(/[,、]/)
      .map((name) => name.trim())
      .filter((name) => name !== '');
  return {
    outside: names(title.replace(/[(（].*?[)）]/g, '')),
    inside: names([...title.matchAll(/[(（](.*?)[)）]/g)].map((match) => match[1]).join(',')),
  };
}
