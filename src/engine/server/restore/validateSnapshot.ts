/**
 * Validates untrusted data as a {@link StateSnapshot}. It checks everything that the store would assert, so that a hand-edited file
 * produces an error instead of an assertion failure.
 */
import { ZERO_ID } from '../../../base/index.ts';
import type { KeyValue } from '../api/index.ts';
import { MAX_LEASE_TTL, MIN_LEASE_TTL } from '../stateMachine/leases.ts';
import type { StateSnapshot } from '../stateMachine/stateSnapshot.ts';

/** Returns the path of the first invalid value, or undefined if the value is valid. */
type Validator = (value: unknown, path: string) => string | undefined;

/** @returns the path of the first invalid value, such as `kv.versions[3].kv.key`, or undefined for a valid {@link StateSnapshot} */
export function findInvalidPath(state: unknown): string | undefined {
  return STATE(state, '') ?? checkOrder(state as StateSnapshot); // STATE has checked the shape
}

/** Half of the safe integer range, which leaves the other half for later writes. */
export const MAX_RESTORED_REVISION = 2 ** 52;

const text: Validator = (value, path) => (typeof value === 'string' ? undefined : path);
const flag: Validator = (value, path) => (typeof value === 'boolean' ? undefined : path);
const count: Validator = between(0, MAX_RESTORED_REVISION);
/** A compact revision; -1 if there has been no compaction. */
const revision: Validator = (value, path) => (value === -1 ? undefined : count(value, path));
const bytes: Validator = (value, path) => (typeof value === 'string' && !/[^\0-\xff]/.test(value) ? undefined : path);
const id: Validator = (value, path) => (typeof value === 'string' && /^[0-9a-f]{16}$/.test(value) ? undefined : path);

function between(min: number, max: number): Validator {
  return (value, path) => (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max ? undefined : path);
}

function list(each: Validator): Validator {
  return (value, path) => {
    if (!Array.isArray(value)) return path;
    for (const [i, item] of value.entries()) {
      const invalidPath = each(item, `${path}[${i}]`);
      if (invalidPath !== undefined) return invalidPath;
    }
    return undefined;
  };
}

/** A list of records in strictly ascending order of one string field. */
function listBy(name: 'id' | 'name', each: Validator): Validator {
  return (value, path) => {
    const invalidPath = list(each)(value, path);
    if (invalidPath !== undefined) return invalidPath;
    const names = (value as readonly Readonly<Record<typeof name, string>>[]).map((item) => item[name]); // `each` checked the items
    const at = names.findIndex((one, i) => i > 0 && one <= (names[i - 1] ?? ''));
    return at < 0 ? undefined : `${path}[${at}].${name}`;
  };
}

function record(fields: Readonly<Record<string, Validator>>): Validator {
  return (value, path) => {
    if (typeof value !== 'object' || value === null) return path;
    for (const [name, validate] of Object.entries(fields)) {
      // Any object can be indexed.
      const invalidPath = validate((value as Readonly<Record<string, unknown>>)[name], path === '' ? name : `${path}.${name}`);
      if (invalidPath !== undefined) return invalidPath;
    }
    return undefined;
  };
}

function oneOf(...allowed: readonly string[]): Validator {
  return (value, path) => (allowed.includes(value as string) ? undefined : path); // `includes` accepts any value at run time
}

function orNumber(validate: Validator): Validator {
  return (value, path) => (Number.isSafeInteger(value) ? undefined : validate(value, path));
}

function optional(validate: Validator): Validator {
  return (value, path) => (value === undefined ? undefined : validate(value, path));
}

const PAIR = record({ key: bytes, value: bytes, createRevision: count, modRevision: count, version: count, lease: id });
/** A put, or a tombstone, which has only a key and a revision. */
const CHANGE: Validator = (value, path) => {
  const invalidPath = PAIR(value, path);
  if (invalidPath !== undefined) return invalidPath;
  const { key, createRevision, modRevision, version, value: storedValue, lease } = value as KeyValue; // PAIR has checked the shape
  // Only the marker of a bumped revision (`restore.ts`) may have an empty key.
  const isBumpMarker = version === 1 && createRevision === modRevision && storedValue === '' && lease === ZERO_ID;
  if (key === '' && !isBumpMarker) return `${path}.key`;
  if (version === 0) return createRevision === 0 && storedValue === '' && lease === ZERO_ID ? undefined : `${path}.version`;
  return createRevision > 0 && createRevision <= modRevision ? undefined : `${path}.createRevision`;
};
const LEASE = record({
  id: (value, path) => (value === ZERO_ID ? path : id(value, path)),
  ttl: between(MIN_LEASE_TTL, MAX_LEASE_TTL),
  remainingTtl: optional(between(1, MAX_LEASE_TTL)),
});
const MEMBER = record({ id, name: text, peerUrls: list(text), clientUrls: list(text), isLearner: flag });
const PERMISSION = record({ access: orNumber(oneOf('read', 'write', 'readwrite')), key: bytes, rangeEnd: bytes });
const STATE = record({
  kv: record({
    revision: count,
    compactRevision: revision,
    finishedCompactRevision: revision,
    versions: list(record({ sub: count, kv: CHANGE })),
  }),
  membership: record({ members: list(MEMBER), removed: list(id), clusterVersion: text }),
  leases: listBy('id', LEASE),
  auth: record({
    isEnabled: flag,
    revision: count,
    users: listBy('name', record({ name: bytes, passwordHash: optional(bytes), roles: list(bytes) })),
    roles: listBy('name', record({ name: bytes, permissions: list(PERMISSION) })),
  }),
  alarms: list(record({ memberId: id, alarm: orNumber(oneOf('nospace', 'corrupt')) })),
  downgrade: text,
});

/** Checks that versions are in execution order and that the store's revisions are consistent with them. */
function checkOrder({ kv }: StateSnapshot): string | undefined {
  let before = { main: 1, sub: Number.MAX_SAFE_INTEGER };
  for (const [i, { sub, kv: pair }] of kv.versions.entries()) {
    const isLater = pair.modRevision > before.main || (pair.modRevision === before.main && sub > before.sub);
    if (!isLater) return `kv.versions[${i}].kv.modRevision`;
    before = { main: pair.modRevision, sub };
  }
  if (kv.revision !== before.main) return 'kv.revision';
  if (kv.compactRevision > kv.revision) return 'kv.compactRevision';
  return kv.finishedCompactRevision > kv.compactRevision ? 'kv.finishedCompactRevision' : undefined;
}
