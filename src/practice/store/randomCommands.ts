/** Draws the commands of each kind of exercise on the store. They write at most six revisions, so that the chart shows them all. */
import { between, chance, type Prng, pick } from '../../base/index.ts';
import { getKey } from '../../engine/kv/index.ts';
import { shuffled } from '../../sim/index.ts';
import { comparedField } from './mistakenStore.ts';
import { runCommands } from './runCommands.ts';
import { getCommand, type ReadCommand, type StoreCommand, type TxnCommand, type WriteCommand } from './storeQuestion.ts';

/** `outside` starts with `stem`, but is not below `stem/`. */
const KEY_SETS = [
  { stem: '/app', main: '/app/logo', sibling: '/app/menu', outside: '/apple' },
  { stem: '/zoo', main: '/zoo/west', sibling: '/zoo/east', outside: '/zoom' },
  { stem: '/pet', main: '/pet/bob', sibling: '/pet/ann', outside: '/peter' },
] as const;

type KeySet = (typeof KEY_SETS)[number];

/** No colours or numbers, which could be confused with the chart's own. */
const VALUES = ['cat', 'dog', 'fox', 'owl', 'bear', 'lion'];

export function metadataCommands(prng: Prng): readonly StoreCommand[] {
  const keys = pick(prng, KEY_SETS);
  const writes: readonly StoreCommand[] = randomWrites(prng, keys, between(prng, 4, 6), true);
  const get = getCommand(keys.main);
  const hasEarlierGet = writes.length < 6 && chance(prng, 1, 3);
  return [...(hasEarlierGet ? writes.toSpliced(between(prng, 1, writes.length - 1), 0, get) : writes), get];
}

export function getCommands(prng: Prng): readonly StoreCommand[] {
  const keys = pick(prng, KEY_SETS);
  return withRead(prng, 'get', keys, randomWrites(prng, keys, between(prng, 4, 5), false));
}

export function watchCommands(prng: Prng): readonly StoreCommand[] {
  const keys = pick(prng, KEY_SETS);
  const writes = randomWrites(prng, keys, 5, true);
  const before = between(prng, 2, 4);
  return [...withRead(prng, 'watch', keys, writes.slice(0, before)), ...writes.slice(before)];
}

/** Each txn compares with a state that the key has had, as if its client had read it then. */
export function txnCommands(prng: Prng): readonly StoreCommand[] {
  const { main: key, sibling } = pick(prng, KEY_SETS);
  const values = shuffled(prng, VALUES);
  const putOld = (): WriteCommand => ({ type: 'put', key, value: pick(prng, values.slice(0, 2)) });
  const del: WriteCommand = { type: 'del', key, isPrefix: false };
  const writes = [putOld()];
  for (let left = between(prng, 0, 2); left > 0; left--) writes.push(writes.at(-1) !== del && chance(prng, 1, 3) ? del : putOld());
  const states = writes.map((_, i) => getKey(runCommands(writes.slice(0, i + 1)).kv, key));
  function randomCompare(): Pick<TxnCommand, 'target' | 'operand'> {
    const target = pick(prng, ['value', 'version', 'create', 'mod'] as const);
    const operand = comparedField(target, pick(prng, states));
    return operand === undefined ? { target: 'create', operand: '0' } : { target, operand };
  }
  const first = randomCompare();
  const second = chance(prng, 1, 2) ? first : randomCompare();
  const putNew: WriteCommand = { type: 'put', key, value: pick(prng, values.slice(2, 4)) };
  const success = chance(prng, 2, 3)
    ? putNew
    : pick(prng, [putOld(), first.operand === '0' ? putNew : del, { ...putNew, key: sibling }]);
  return [
    ...writes,
    { type: 'txn', key, ...first, success },
    { type: 'txn', key, ...second, success: { type: 'put', key, value: pick(prng, values.slice(4)) } },
  ];
}

/** @param mayBeRedundant a put may repeat the key's value, and a del may find no key */
function randomWrites(
  prng: Prng,
  { stem, main, sibling, outside }: KeySet,
  count: number,
  mayBeRedundant: boolean,
): readonly WriteCommand[] {
  const current = new Map<string, string>();
  return shuffled(prng, VALUES)
    .slice(0, count)
    .map((fresh, i): WriteCommand => {
      const key = pick(prng, [main, main, sibling, outside]);
      const old = current.get(key);
      if (mayBeRedundant && i > 0 && chance(prng, 1, 8))
        return old === undefined ? { type: 'del', key, isPrefix: false } : { type: 'put', key, value: old };
      if (old === undefined || chance(prng, 3, 5)) {
        current.set(key, fresh);
        return { type: 'put', key, value: fresh };
      }
      const isPrefix = current.has(main) && current.has(sibling) && chance(prng, 1, 3);
      for (const each of isPrefix ? [main, sibling] : [key]) current.delete(each);
      return { type: 'del', key: isPrefix ? `${stem}/` : key, isPrefix };
    });
}

/** Appends a get or a watch, sometimes after a compaction. */
function withRead(
  prng: Prng,
  type: ReadCommand['type'],
  { stem, main }: KeySet,
  writes: readonly WriteCommand[],
): readonly StoreCommand[] {
  const { revisions } = runCommands(writes);
  const selector = chance(prng, 2, 3)
    ? { key: pick(prng, [stem, `${stem}/`]), isPrefix: true }
    : { key: pick(prng, [main, main, main, `${stem}/`]), isPrefix: false };
  const read = { type, ...selector, revision: chance(prng, 2, 3) ? pick(prng, revisions) : 0 };
  // Releases of etcd differ in whether a watch gets a delete at exactly the compacted revision.
  const compactable = revisions.filter((revision, i) => revision > 2 && writes[i]?.type === 'put');
  if (compactable.length === 0 || chance(prng, 3, 4)) return [...writes, read];
  return [...writes, { type: 'compaction', revision: pick(prng, compactable) }, read];
}
