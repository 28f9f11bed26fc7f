/** Words the keys that a client knows as rows of its card. */
import type { KnownKeys } from '../../../../view/index.ts';
import { shorterPaths } from '../geometry/textWidth.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import { type CardFont, type CardRow, fillRow, rowWidth } from './cardRows.ts';

/** A heading with the shared prefix, and at most `limit` rows below it. Keys that are out of date are left out last. */
export function knownRows(
  { keys, count, markedCount }: KnownKeys,
  limit: number,
  width: number,
  font: CardFont,
  messages: StageMessages['knownKeys'],
): readonly CardRow[] {
  if (count === 0) return [{ kind: 'note', text: messages.none }];
  const chosen = keys.toSorted((a, b) => Number(!a.mark) - Number(!b.mark)).slice(0, count > limit ? limit - 1 : limit);
  const shown = keys.filter((key) => chosen.includes(key));
  const prefix = sharedPath(keys.map(({ key }) => key));
  const rows = shown.map(({ key, value, mark }) => {
    const row = { kind: 'key', tag: mark && messages.marks[mark], isStruck: mark === 'deleted' } as const;
    const name = key.slice(prefix.length);
    if (value === undefined) return fillRow(row, [mark === 'missing' ? `(${name})` : name], width, font);
    const pairOf = (text: string) => `${text} = ${value || '""'}`;
    // A long value is cut before the key is.
    const fitting = [name, ...shorterPaths(name)].find((text) => rowWidth({ ...row, text: `${text} = 000…` }, font) <= width);
    return fillRow(row, [pairOf(fitting ?? `…${[...name].slice(-10).join('')}`)], width, font);
  });
  const more = messages.more(count - shown.length, markedCount - shown.filter(({ mark }) => mark).length);
  return [
    fillRow({ kind: 'note' }, [messages.heading(prefix)], width, font),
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
