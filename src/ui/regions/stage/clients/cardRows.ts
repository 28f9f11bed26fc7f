/** Words a client's card as rows of a given width. */
import { type TextFont, textWidth } from '../../../core/format/textWidth.ts';
import { shorten, shorterPaths, wrap } from '../geometry/fitText.ts';
import type { ClientView } from './clientViews.ts';

export interface CardRow {
  readonly kind: 'request' | 'result' | 'note' | 'key' | 'value';
  /** The client's name, before the text. */
  readonly name?: string;
  readonly text: string;
  /** At the right edge: the client's fault or member, or how a key is out of date. */
  readonly tag?: string | undefined;
  readonly isStruck?: boolean;
}

export interface CardForm {
  /** Long texts wrap instead of being shortened. */
  readonly wraps: boolean;
  /** Before wrapping. With 2, the name shares the request's row, and with 1 the result does too. */
  readonly rows: 1 | 2 | 3;
}

/** Between a card's text and its sides, px. */
export const CARD_PADDING = 4;
/** The width of the icon before a name or a result, and the length at which a text is shortened in any case; em. */
const ICON_WIDTH = 1.35;
const MAX_TEXT_WIDTH = 40;

export function indentOf({ kind, name }: CardRow, { fontSize }: TextFont): number {
  return name !== undefined || kind === 'result' || kind === 'value' ? ICON_WIDTH * fontSize : 0;
}

/** With the card's padding. */
export function rowWidth(row: CardRow, font: TextFont): number {
  const text = `${row.name ?? ''}${row.text.trimEnd()}${row.tag === undefined ? '' : `  ${row.tag}`}`;
  return indentOf(row, font) + textWidth(text, font) + 2 * CARD_PADDING;
}

/** Gives a row the first of the texts that fits, or else shortens the last. */
export function fillRow(row: Omit<CardRow, 'text'>, texts: readonly string[], width: number, font: TextFont): CardRow {
  return { ...row, text: shorten(texts, width - rowWidth({ ...row, text: '' }, font), font, true) };
}

export function cardRows(view: ClientView, width: number, { wraps, rows }: CardForm, font: TextFont): readonly CardRow[] {
  const { client = '', responder, fault, request } = view;
  const rowsOf = (row: Omit<CardRow, 'text'>, texts: readonly string[]): readonly CardRow[] => {
    if (!wraps) return [fillRow(row, texts, width, font)];
    const whole = shorten(texts.slice(0, 1), MAX_TEXT_WIDTH * font.fontSize, font);
    const room = width - rowWidth({ ...row, text: '' }, font);
    return wrap(whole, room, font).map((text, i) => ({ ...row, text, tag: i === 0 ? row.tag : undefined }));
  };
  const tag = fault ?? view.endpoint;
  const isTagBelow = wraps && tag !== undefined && rowWidth({ kind: 'request', name: client, text: '', tag }, font) > width;
  const title = rowsOf({ kind: 'request', name: '', tag: isTagBelow ? undefined : tag }, [client]).map(
    (row): CardRow => ({ ...row, name: row.text, text: '' }),
  );
  if (isTagBelow) title.push({ kind: 'request', text: '', tag });
  if (view.state === 'idle') return title;
  const result =
    view.result === fault ? [] : rowsOf({ kind: 'result' }, [[responder, view.result].filter(Boolean).join(': '), view.result]);
  if (view.isNamed && rows === 3) return [...title, ...rowsOf({ kind: 'request' }, requestForms(request)), ...result];
  const command =
    rows === 1 && result.length > 0 ? [...requestForms(`${request} → ${view.result}`), view.result] : requestForms(request);
  const rest = rows === 1 ? [] : result;
  const named = { kind: 'request', name: `${client}: `, tag: fault } as const;
  if (view.isNamed && !wraps && rowWidth({ ...named, text: 'watch …/key' }, font) <= width)
    return [fillRow(named, command, width, font), ...rest];
  if (fault !== undefined) return [...title, ...(wraps ? rowsOf({ kind: 'request' }, command) : []), ...rest];
  return [...rowsOf({ kind: 'request' }, client === '' ? command : command.map((text) => named.name + text)), ...rest];
}

/** From the longest. A put becomes `key=value`, as in the log, before it loses its end. */
function requestForms(request: string): readonly string[] {
  const forms = [request, ...shorterPaths(request)];
  return [...forms, ...forms.map((form) => form.replace(/\bput (\S+) /, '$1='))];
}
