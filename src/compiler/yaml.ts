/**
 * Reads a lesson's YAML into nodes that know their line, so that every error is reported as `FILE:LINE`. Where YAML would silently
 * change a text (a leading `!` or `&`, a `#`, a full-width colon, `3.10`), the text is either preserved or rejected.
 */
import {
  type Document,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseDocument,
  Scalar,
  visit,
} from 'yaml';
import { asciiOf, describeFullWidth } from '../base/index.ts';
import type { Json } from '../runs/index.ts';
import { LessonError, SyntaxMistake, UnreadableLine } from './lessonError.ts';
import { extractYaml, MAX_SOURCE_BYTES } from './sourceText.ts';
import { describeUnknownWord } from './synonyms.ts';

/** Replaces `!` during parsing, so that `!ok(w)` is a text and not a tag. It is a Unicode noncharacter, which no text contains. */
const EXCLAMATION = '\ufdd0';
/** The standard tags (`!!str 5`) keep their YAML meaning. */
const TAG_OR_EXCLAMATION = /(!!(?:str|int|float|bool|null|map|seq)\s)|!/g;
const QUOTE_HINT = 'put the whole text in quotes';

interface YamlFile {
  readonly name: string;
  readonly text: string;
  readonly lines: LineCounter;
  readonly aliases: Map<Node, Node>;
}

/** A scalar, list or mapping of a lesson file, with aliases resolved. */
export class YamlNode {
  readonly #file: YamlFile;
  readonly #node: Node | null;
  /** The key under which it is found; '' for the root. */
  readonly #name: string;
  /** 1-based. */
  readonly line: number;

  constructor(file: YamlFile, node: Node | null, name: string, line: number) {
    this.#file = file;
    this.#name = name;
    this.line = line;
    this.#node = (node && file.aliases.get(node)) ?? node;
  }

  fail(why: string): never {
    throw new LessonError(this.#file.name, this.line, this.#name === '' ? why : `${this.#name}: ${why}`);
  }

  /** Rejects a text that should have been syntax. If it contains full-width punctuation, that is named as the cause. */
  failSyntax(why: string): never {
    return this.fail(describeFullWidth(isScalar(this.#node) ? (this.#node.source ?? '') : '') ?? why);
  }

  /** Rejects a descendant. If `path` does not exist, the line is that of its nearest ancestor. */
  failAt(path: readonly (string | number)[], why: string): never {
    let found: YamlNode = this;
    let cause: string | undefined;
    for (const key of path) {
      const child = isSeq(found.#node) ? found.items()[Number(key)] : found.entries().get(`${key}`);
      if (child === undefined) break;
      found = child;
      cause = describeFullWidth(`${key} ${isScalar(child.#node) ? (child.#node.source ?? '') : ''}`);
    }
    const name = [this.#name, ...path].filter((part) => part !== '').join('.');
    return new YamlNode(this.#file, null, name, found.line).fail(cause === undefined ? why : `${why} ${cause}`);
  }

  isMapping(): boolean {
    return isMap(this.#node);
  }

  /** How a scalar, or each entry of a mapping, looks on one line: `wait: 2s`. */
  spellings(): readonly (readonly [YamlNode, string])[] {
    const spell = (node: YamlNode) => (isScalar(node.#node) ? (node.#node.source ?? '') : '…');
    return this.isMapping() ? [...this.entries()].map(([key, child]) => [child, `${key}: ${spell(child)}`]) : [[this, spell(this)]];
  }

  /** With YAML's own types: `3.10` is a number here. */
  json(): Json {
    if (isSeq(this.#node)) return this.items().map((item) => item.json());
    if (this.isMapping()) return Object.fromEntries([...this.entries()].map(([key, child]) => [key, child.json()]));
    const value = isScalar(this.#node) ? this.#node.value : null;
    return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? value : null;
  }

  /** A scalar as it was written: `3.10`, `007` and `null` are texts. */
  text(): string {
    const node = this.#node;
    if (node !== null && !isScalar(node))
      return this.fail(`expected a text; if it starts with [ or { or has a colon, ${QUOTE_HINT}`);
    const text = node?.source ?? '';
    if (text.trim() !== '' || node?.type === 'QUOTE_DOUBLE' || node?.type === 'QUOTE_SINGLE') return text;
    return this.fail(`is empty; if the text starts with #, > or |, ${QUOTE_HINT}`);
  }

  /** A text for the reader. `Rule #1` is rejected, because YAML would drop `#1` as a comment. */
  prose(): string {
    const [comment] = /^#[^\s#]\S*/.exec(this.comment() ?? '') ?? [];
    if (comment !== undefined) this.fail(`“${comment}” starts a YAML comment: ${QUOTE_HINT}, or add a space after # for a comment`);
    return this.text();
  }

  /** The comment that ends an unquoted text, with its `#`. */
  comment(): string | undefined {
    const node = this.#node;
    if (!isScalar(node) || node.type !== 'PLAIN') return undefined;
    return /^[ \t]+(#.*)/.exec(this.#file.text.slice(node.range?.[1]))?.[1];
  }

  items(name = ''): readonly YamlNode[] {
    if (!isSeq(this.#node)) return this.#refuseKind('expected a list: put each item on its own line below, after “- ”');
    return this.#node.items.map((item) => this.#child(item, name, item));
  }

  /** The items of a non-empty list, or the node itself. */
  oneOrMore(): readonly YamlNode[] {
    const items = isSeq(this.#node) ? this.items(this.#name) : [this];
    return items.length === 0 ? this.fail('is empty') : items;
  }

  /** The values of a mapping by key. Rejects any other key. */
  fields<Key extends string>(...keys: readonly Key[]): Readonly<Partial<Record<Key, YamlNode>>> {
    if (!this.isMapping()) return this.#refuseKind(`expected a key and a colon, as in “${keys[0]}: …” (keys: ${keys.join(', ')})`);
    const fields: Partial<Record<Key, YamlNode>> = {};
    for (const [name, child] of this.entries()) {
      const key = keys.find((candidate) => candidate === name);
      if (key !== undefined) fields[key] = child;
      else {
        const hint = isMap(this.#node) && this.#node.flow ? `; if a text has a comma, ${QUOTE_HINT}` : '';
        new YamlNode(this.#file, null, '', child.line).fail(
          describeFullWidth(name) ?? describeUnknownWord('key', name, keys) + hint,
        );
      }
    }
    return fields;
  }

  /** A part of a multi-line text that starts `offset` lines below its first line. */
  part(text: string, offset: number): YamlNode {
    const isBlock = isScalar(this.#node) && this.#node.type?.startsWith('BLOCK') === true;
    const scalar = Object.assign(new Scalar(text), { source: text });
    return new YamlNode(this.#file, scalar, this.#name, this.line + offset + (isBlock ? 1 : 0));
  }

  #refuseKind(why: string): never {
    return this.fail((isScalar(this.#node) ? describeFullWidth(this.#node.source?.charAt(0) ?? '') : undefined) ?? why);
  }

  /** The entries of a mapping, including merged ones (`<<: *base`); empty for any other node. */
  entries(): ReadonlyMap<string, YamlNode> {
    const entries = new Map<string, YamlNode>();
    for (const { key, value } of isMap(this.#node) ? this.#node.items : []) {
      const name = isScalar(key) ? (key.source ?? '') : String(key);
      const child = this.#child(value, name, isScalar(value) && value.source !== '' ? value : key);
      if (name !== '<<') entries.set(name, child);
      else
        for (const base of child.oneOrMore()) {
          if (!base.isMapping()) base.fail('expected an alias of a mapping');
          for (const [merged, node] of base.entries()) if (!entries.has(merged)) entries.set(merged, node);
        }
    }
    return entries;
  }

  /** @param position the node whose line is reported */
  #child(node: unknown, name: string, position: unknown): YamlNode {
    const line = isNode(position) && position.range ? this.#file.lines.linePos(position.range[0]).line : this.line;
    return new YamlNode(this.#file, isNode(node) ? node : null, name, line);
  }
}

/**
 * Throws a {@link LessonError} if the text is not valid YAML or is likely to be misread.
 *
 * @param keys all keys of the format, to recognize a line that was meant to start with one
 */
export function readYaml(source: string, name: string, keys: readonly string[]): YamlNode {
  const text = extractYaml(source);
  const lines = new LineCounter();
  const escaped = text.replace(TAG_OR_EXCLAMATION, (_, tag: string | undefined) => tag ?? EXCLAMATION);
  const document = parseDocument(escaped, { lineCounter: lines, prettyErrors: false });
  const file: YamlFile = { name, text, lines, aliases: new Map() };
  visit(document, {
    Scalar(_, node) {
      if (typeof node.value === 'string') node.value = node.value.replaceAll(EXCLAMATION, '!');
      if (node.source !== undefined) node.source = node.source.replaceAll(EXCLAMATION, '!');
    },
  });
  checkKeySyntax(file, document, keys);
  checkParsed(file, document);
  resolveAliases(file, document);
  checkAliasExpansion(file, document);
  return new YamlNode(file, document.contents, '', 1);
}

function failAtOffset({ name, lines }: YamlFile, offset: number, why: string): never {
  throw new SyntaxMistake(name, lines.linePos(offset).line, why);
}

const CLOSERS: Readonly<Record<string, string>> = { '"': '"', "'": "'", '[': ']', '{': '}' };

/** Rejects what the parser could not read, but not in its words: they are about YAML's grammar. */
function checkParsed(file: YamlFile, document: Document): void {
  const [error] = document.errors.toSorted((a, b) => a.pos[0] - b.pos[0]);
  if (error === undefined) return;
  const [at] = error.pos;
  const { line } = file.lines.linePos(at);
  const text = file.text.split('\n')[line - 1] ?? '';
  // An unclosed quote or bracket takes in the lines after it. The innermost one is the cause.
  let unclosed: readonly [start: number, end: number] | undefined;
  let isInBrackets = /[\]}]\s*$/.test(text);
  visit(document, {
    Node(_, node) {
      const [start = 0, end = 0] = node.range ?? [];
      const closer = CLOSERS[file.text.charAt(start)];
      if (closer === undefined || start > at || (isCollection(node) && !node.flow)) return;
      if (!file.text.slice(start + 1, end).endsWith(closer)) unclosed = [start, end];
      isInBrackets ||= isCollection(node) && at < end;
    },
  });
  if (unclosed !== undefined) failUnclosed(file, ...unclosed);
  const key = error.code === 'DUPLICATE_KEY' && /^\w+/.exec(file.text.slice(at))?.[0];
  if (key) throw new LessonError(file.name, line, `${key} is given twice: merge the two, or start a new item with “- ”`);
  if (error.code === 'MULTIPLE_DOCS') failAtOffset(file, at, 'a file holds one lesson, which --- or ... ends: delete that line');
  const cure = isInBrackets
    ? (describeFullWidth(text) ??
      `brackets come in pairs, with commas between their entries; if a text has a colon or a bracket, ${QUOTE_HINT}`)
    : 'write “key: value” or “- item”, lined up with the keys or dashes above; a comment starts with #';
  throw new UnreadableLine(file.name, line, `cannot read this line: ${cure}`);
}

/** @param end where the parser ended the quote or bracket */
function failUnclosed(file: YamlFile, start: number, end: number): never {
  const opener = file.text.charAt(start);
  const closer = CLOSERS[opener] ?? '';
  const [space = '', next = ''] = /^(\s*)(.*\S)/.exec(file.text.slice(end))?.slice(1) ?? [];
  if (next.endsWith(closer) && !next.slice(0, -1).includes(opener))
    failAtOffset(
      file,
      end + space.length,
      `wrong indentation: move this line to the right of the key on line ${file.lines.linePos(start).line}`,
    );
  const [rest = ''] = file.text.slice(start + 1).split('\n', 1);
  const lookalike = [...rest].findLast((character) => character !== closer && asciiOf(character) === closer);
  const cure = lookalike === undefined ? `add ${closer} where it should end` : `${lookalike} does not close it, ${closer} does`;
  return failAtOffset(file, start, `a ${opener} on this line is never closed: ${cure}`);
}

/** Rejects a list dash or a key that YAML would read as text: `en：Hello`, `en:Hello`, or indentation with ideographic spaces. */
function checkKeySyntax(file: YamlFile, document: Document, keys: readonly string[]): void {
  // Quoted and block scalars and comments may contain anything, so they are masked.
  const characters = file.text.split('');
  visit(document, {
    Scalar(_, { type, range }) {
      if (type !== 'PLAIN' && range) for (let i = range[0]; i < range[1]; i++) if (characters[i] !== '\n') characters[i] = '_';
    },
  });
  const lineStart = new RegExp(`^ *(?:- +)*(?:${keys.join('|')}) *:.?|^ *- `);
  const languageKey = /(?:^ *(?:- +)?\w+: +|[{,] *)(?:en|zh) *:.?/g;
  let offset = 0;
  for (const line of characters.join('').split('\n')) {
    const code = line.replace(/(^|\s)#.*/, '');
    const ascii = code.replace(/[^ -~]/g, (character) => asciiOf(character).charAt(0));
    for (const match of [lineStart.exec(ascii), ...ascii.matchAll(languageKey)]) {
      if (match === null) continue;
      const hasNoSpace = /:\S$/.test(match[0]);
      const written = code.slice(match.index, match.index + match[0].length - (hasNoSpace ? 1 : 0));
      const why = describeFullWidth(written) ?? (hasNoSpace ? `“${written.trim()}” needs a space after the colon` : undefined);
      if (why !== undefined) failAtOffset(file, offset, why);
    }
    offset += line.length + 1;
  }
}

/**
 * Rejects an alias without an anchor (`*Note*`) and an unused anchor on a text (`&more`): both are probably the start of a text.
 */
function resolveAliases(file: YamlFile, document: Document): void {
  const anchors = new Map<string, Node>();
  const unused = new Set<Node>();
  visit(document, {
    Node(_, node, ancestors) {
      if (isAlias(node)) {
        const target = anchors.get(node.source);
        const at = node.range?.[0] ?? 0;
        if (target === undefined)
          failAtOffset(file, at, `*${node.source} is an alias without an anchor; if it is text, ${QUOTE_HINT}`);
        if (ancestors.includes(target)) failAtOffset(file, at, `*${node.source} refers to itself`);
        file.aliases.set(node, target);
        unused.delete(target);
      } else if (node.anchor !== undefined) {
        anchors.set(node.anchor, node);
        if (isScalar(node) && node.type === 'PLAIN') unused.add(node);
      }
    },
  });
  for (const { anchor, range } of unused)
    failAtOffset(file, range?.[0] ?? 0, `&${anchor} is an anchor that is never used; if it is text, ${QUOTE_HINT}`);
}

/** Bounds the text that aliases stand for, without expanding them. */
function checkAliasExpansion(file: YamlFile, document: Document): void {
  /** The characters that aliases add inside each node. */
  const added = new Map<unknown, number>();
  visit(document, {
    Alias(_, alias, ancestors) {
      const target = file.aliases.get(alias);
      const [start, end] = target?.range ?? [0, 0];
      const size = end - start + (added.get(target) ?? 0);
      for (const ancestor of ancestors) added.set(ancestor, (added.get(ancestor) ?? 0) + size);
      if ((added.get(document) ?? 0) > MAX_SOURCE_BYTES)
        failAtOffset(file, alias.range?.[0] ?? 0, 'too many aliases: they expand to more than 1 MB');
    },
  });
}
