/** Words a client's card as rows of a given width. */
import { type TextFont, textWidth } from '../../../core/format/textWidth.ts';
import { shorten, shorterPaths, wrap } from '../geometry/fitText.ts';
import type { ClientView } from './clientViews.ts';

export interface CardRow {
  readonly kind: 'title' | 'request' | 'result' | 'note' | 'lease' | 'heading' | 'key' | 'value';
  /** The client's name, before the text. */
  readonly name?: string;
  readonly text: string;
  /** At the right edge: the client's fault or member, or how a key is out of date. */
  readonly tag?: string | undefined;
  readonly isStruck?: boolean;
  /** A lease's bar, before the text: its width in em, and the share of it that is filled. */
  readonly bar?: { readonly width: number; readonly share: number | undefined };
}

export interface CardForm {
  /** Long texts wrap instead of being shortened. */
  readonly wraps: boolean;
  /** Before wrapping. With 2, the name shares the request's row, and with 1 the result does too. */
  readonly rows: 1 | 2 | 3;
}

/** Between a card's text and its sides, px. */
export const CARD_PADDING = 7;
/** The width of the icon before a name, and the length at which a text is shortened in any case; em. */
const ICON_WIDTH = 1.35;
const MAX_TEXT_WIDTH = 40;

export function indentOf({ kind, name, bar }: CardRow, { fontSize }: TextFont): number {
  if (bar !== undefined) return (bar.width + 0.4) * fontSize;
  return name !== undefined || kind === 'value' ? ICON_WIDTH * fontSize : 0;
}

/** A lease's bar takes the room that its text leaves, em. */
function barWidth(text: string, width: number, font: TextFont): number {
  const spare = (width - rowWidth({ kind: 'lease', text: text.replace(/[\d.]+(?=\D*$)/, '00.0') }, font)) / font.fontSize - 1;
  return width < 10 * font.fontSize ? 1.8 : Math.max(3.6, Math.min(9, Math.floor(spare)));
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
  const { name, fault, request, leases = [] } = view;
  const rowsOf = (row: Omit<CardRow, 'text'>, texts: readonly string[]): readonly CardRow[] => {
    if (!wraps) return [fillRow(row, texts, width, font)];
    const whole = shorten(texts.slice(0, 1), MAX_TEXT_WIDTH * font.fontSize, font);
    const room = width - rowWidth({ ...row, text: '' }, font);
    return wrap(whole, room, font).map((text, i) => ({ ...row, text, tag: i === 0 ? row.tag : undefined }));
  };
  const tag = fault ?? view.endpoint;
  const isTagBelow = wraps && tag !== undefined && rowWidth({ kind: 'title', name, text: '', tag }, font) > width;
  const person = view.ordinal > 0 && { name: '' };
  const title = rowsOf({ kind: 'title', ...person, tag: isTagBelow ? undefined : tag }, [name]).map(
    (row): CardRow => (person ? { ...row, name: row.text, text: '' } : row),
  );
  if (isTagBelow) title.push({ kind: 'title', text: '', tag });
  const note = view.note !== undefined && (rows === 3 || view.state === 'idle') ? rowsOf({ kind: 'note' }, [view.note]) : [];
  const bars = leases.flatMap(({ forms, share, note: below }) => [
    fillRow({ kind: 'lease', bar: { width: barWidth(forms[0] ?? '', width, font), share } }, forms, width, font),
    ...(below !== undefined && rows === 3 ? rowsOf({ kind: 'note' }, [below]) : []),
  ]);
  if (view.others !== undefined) bars.push(fillRow({ kind: 'heading' }, [view.others.text], width, font));
  if (view.state === 'idle') return [...title, ...note, ...bars];
  if (view.isQuiet)
    return [fillRow({ kind: 'request', tag }, [...requestForms(request), request.split(' ', 2).join(' ')], width, font), ...bars];
  const result = view.result === fault ? [] : rowsOf({ kind: 'result' }, [view.result]);
  if (rows === 3) return [...title, ...rowsOf({ kind: 'request' }, requestForms(request)), ...result, ...note, ...bars];
  const command =
    rows === 1 && result.length > 0
      ? [
          ...[request, request.split(' ', 2).join(' '), request.split(' ', 1)].flatMap((each) =>
            requestForms(`${each} → ${view.result}`),
          ),
          view.result,
        ]
      : requestForms(request);
  const rest = [...(rows === 1 ? [] : result), ...bars];
  const named = { kind: 'request', name: `${name}: `, tag } as const;
  const fits = (text: string) => rowWidth({ ...named, text }, font) <= width;
  if (!wraps && ['watch …/key', ...command].some(fits)) return [fillRow(named, command, width, font), ...rest];
  // Below a name alone, an event would read as that client's own write.
  return [...(view.isNamed && view.state !== 'event' ? title : rowsOf({ kind: 'request' }, command)), ...rest];
}

/** From the longest. A put becomes `key=value`, as in the log, before it loses its end. */
function requestForms(request: string): readonly string[] {
  const forms = [request, ...shorterPaths(request)];
  return [...forms, ...forms.map((form) => form.replace(/\bput (?!→)(\S+) (?!→)/, '$1='))];
}
