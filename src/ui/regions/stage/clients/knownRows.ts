/** Words the keys that a client knows as rows of its card. */

import type { KnownKeys } from '../../../../view/index.ts';
import type { TextFont } from '../../../core/format/textWidth.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import { type CardRow, fillRow, rowWidth } from './cardRows.ts';

export interface KeysForm {
  /** Of keys, counting the row that says how many are left out. */
  readonly limit: number;
  /** A value that does not fit beside its key gets a row of its own. */
  readonly hasValueRows?: boolean;
}

/** Characters from the end of a key that are tried, since a key can have any length. */
const MAX_KEY_LENGTH = 80;

/** A heading with the shared prefix, and the keys below it. Those that are out of date are left out last. */
export function knownRows(
  { keys, count, markedCount }: KnownKeys,
  { limit, hasValueRows }: KeysForm,
  width: number,
  font: TextFont,
  messages: StageMessages['knownKeys'],
): readonly CardRow[] {
  if (count === 0) return [{ kind: 'heading', text: messages.none }];
  const chosen = keys.toSorted((a, b) => Number(!a.mark) - Number(!b.mark)).slice(0, count > limit ? limit - 1 : limit);
  const shown = keys.filter((key) => chosen.includes(key));
  const prefix = sharedPath(keys.map(({ key }) => key));
  const rows = shown.flatMap(({ key, value, mark }) => {
    const row = { kind: 'key', tag: mark && messages.marks[mark], isStruck: mark === 'deleted' } as const;
    const name = prefix === '' ? key : `…/${key.slice(prefix.length)}`;
    const fits = (text: string) => rowWidth({ ...row, text }, font) <= width;
    // Keys differ at their ends, so they lose their start.
    const end = [...name].slice(-MAX_KEY_LENGTH);
    const nameBeside = (other: string) =>
      [name, ...end.map((_, i) => `…${end.slice(i + 1).join('')}`)].find((text) => fits(text + other)) ?? '…';
    if (value === undefined) return { ...row, text: mark === 'missing' ? `(${nameBeside('()')})` : nameBeside('') };
    const rest = `= ${value || '""'}`;
    if (!hasValueRows || fits(`${name} ${rest}`))
      return fillRow(row, [`${name} ${rest}`, `${nameBeside(' = 00…')} ${rest}`], width, font);
    return [{ ...row, text: nameBeside('') }, fillRow({ kind: 'value', isStruck: row.isStruck }, [rest], width, font)];
  });
  const more = messages.more(count - shown.length, markedCount - shown.filter(({ mark }) => mark).length);
  return [
    fillRow({ kind: 'heading' }, [messages.heading(prefix)], width, font),
    ...rows,
    ...(count > shown.length ? [fillRow({ kind: 'note' }, [more], width, font)] : []),
  ];
}

/** Up to a slash, and shorter than every key. */
function sharedPath(keys: readonly string[]): string {
  let prefix = '';
  for (const segment of keys[0]?.match(/[^/]*\//gy) ?? []) {
    if (!keys.every((key) => key.slice(0, -1).startsWith(prefix + segment))) break;
    prefix += segment;
  }
  return prefix === '/' ? '' : prefix;
}
