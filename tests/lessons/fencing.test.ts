/**
 * The challenge of "Locks and fencing" accepts any pair of guarded writes, and nothing else.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { attemptChallenge, txn } from './attemptChallenge.ts';

const attempt = (commands: readonly string[]) => attemptChallenge('L24', commands);

const FRESH = 'put report fresh';
const STALE = 'put report stale';
const BOB_HOLDS = 'create("job/bob") = "3"';
const ALICE_HOLDS = 'create("job/alice") = "2"';
const BOB = txn(BOB_HOLDS, FRESH);
const ALICE = txn(ALICE_HOLDS, STALE);

const nestedRange = JSON.stringify({
  success: [
    {
      request_txn: {
        compare: [{ key: btoa('job/a'), range_end: btoa('job/b'), target: 'LEASE', result: 'NOT_EQUAL', lease: 0 }],
        success: [{ request_put: { key: btoa('report'), value: btoa('stale') } }],
      },
    },
  ],
});

const LONG = 'x'.repeat(130);
const BOB_HAS_LEASE = `curl http://n2:2379/v3/kv/txn -d '${JSON.stringify({
  compare: [{ key: btoa('job/bob'), target: 'LEASE', result: 'NOT_EQUAL', lease: 0 }],
  success: [{ request_put: { key: btoa('report'), value: btoa('fresh') } }],
})}'`;
const bobHas = (value: string, success = FRESH) => txn(`value("job/bob") = "${value}"`, success);

it.each<[string, ...string[]]>([
  ['a lease that a put has kept', 'put job/bob x --ignore-lease', BOB_HAS_LEASE, ALICE],
  ['a lease from a failure branch', txn(ALICE_HOLDS, 'put job/bob x', 'put job/bob y --ignore-lease'), BOB_HAS_LEASE, ALICE],
  ['a long value', `put job/bob ${LONG}`, bobHas(LONG), ALICE],
  ['a long value that a put has kept', txn('', `put job/bob ${LONG}`), 'put job/bob --ignore-value', bobHas(LONG), ALICE],
  ['a refused txn on a long value', `put job/bob ${LONG}`, bobHas(LONG, `${FRESH} --lease=1`), BOB, ALICE],
  [
    'a guard that 0.5.0 accepted because it truncated a value',
    `put other ${LONG}`,
    txn(`create("job/bob") = "0"\\nvalue("other") != "${LONG}"`, '', FRESH),
    ALICE,
  ],
  ['Alice first', ALICE, BOB],
  ['the put of the "Put a key" button first', 'put job/bob green', BOB, ALICE],
  ['a read and a repeated txn', 'get job/ --prefix', BOB, BOB, ALICE],
  ['a corrected revision', txn('create("job/bob") = "4"', FRESH), BOB, ALICE],
  ['mod_revision and value', txn('mod("job/bob") = "3"', FRESH), txn('value("job/alice") = "lock"', STALE)],
  ['tests for existence', txn('version("job/bob") > "0"', FRESH), txn('create("job/alice") != "0"', STALE)],
  ['a further compare and a read', BOB, txn(`${ALICE_HOLDS}\\nversion("report") = "0"`, STALE, 'get report')],
  [
    'negated compares with swapped branches',
    txn('create("job/bob") != "3"', '', FRESH),
    txn('create("job/alice") = "0"', '', STALE),
  ],
  ['a nested compare of the leases in a range', BOB, `curl http://n2:2379/v3/kv/txn -d '${nestedRange}'`],
])('passes with %s', async (_, ...commands) => expect(await attempt(commands)).toBe('solved'));

it.each([
  FRESH,
  txn('', FRESH),
  txn('version("report") = "0"', FRESH),
  txn('create("job/alice") = "0"', FRESH),
  txn('create("job/bob") < "9"', FRESH),
  txn('create("job/bob") = "9"', '', FRESH),
  txn(BOB_HOLDS, FRESH, FRESH),
  txn(BOB_HOLDS, FRESH, 'del report'),
])('ends at an unguarded write of Bob: %s', async (command) =>
  expect(await attempt([ALICE, command, BOB])).toMatch(/^violated: That was not Bob's guarded write/),
);

it.each([STALE, txn('', STALE), txn(BOB_HOLDS, STALE), txn(ALICE_HOLDS, '', STALE), txn('create("job/alice") = "0"', STALE)])(
  'ends when the stale write lands, although it is overwritten: %s',
  async (command) => expect(await attempt([command, BOB, ALICE])).toMatch(/^violated: Alice's write took effect/),
);

it.each([
  'get report',
  txn(ALICE_HOLDS, ''),
  txn(ALICE_HOLDS, 'put other stale'),
  txn(ALICE_HOLDS, FRESH),
  txn('create("job/alice") = "9"', STALE),
  txn('create("job/bob") = "2"', STALE),
  txn('version("report") = "0"', STALE),
  txn(`${ALICE_HOLDS}\\nversion("other") = "1"`, STALE),
  txn(BOB_HOLDS, '', STALE),
  txn('', '', STALE),
])('still waits for Alice after %s', async (command) =>
  expect(await attempt([BOB, command])).toMatch(/^unfinished: Bob's write is done/),
);

it.each<[string, ...string[]]>([
  ["unfinished: Alice's write was stopped", ALICE, txn(BOB_HOLDS, '', FRESH)],
  ['unfinished: Neither guarded', txn('create("job/bob") = "4"', FRESH)],
  ['violated: You changed the keys', 'put job/alice lock', BOB, ALICE],
  ['violated: You changed the keys', 'del job/bob', BOB, ALICE],
  ['violated: That was not', BOB, 'del report', FRESH, ALICE],
])('says "%s" after %s', async (expected, ...commands) => expect(await attempt(commands)).toContain(expected));
