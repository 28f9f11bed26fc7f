/**
 * Grading generates a student's exercises again, so these values must never change. If this fails, submissions would be graded
 * against other questions than their authors saw: undo the change, or add a generator version beside this one.
 */
import { expect, it } from 'vitest';
import { sha256 } from '../../src/base/index.ts';
import {
  assignedExercises,
  type ExerciseKind,
  GENERATOR_1_KINDS,
  generateExercise,
  generatorOf,
  STORE_KINDS,
} from '../../src/practice/index.ts';

/** They reach every case. */
const SEEDS = [...Array.from({ length: 30 }, (_, seed) => seed), -1, 2 ** 32 - 1, Number.MAX_SAFE_INTEGER];

function digestOf(kind: ExerciseKind, seeds = SEEDS): string {
  const contents = seeds
    .map((seed) => generateExercise(kind, seed))
    .map(({ question, options, answer }) => [question, options, answer]);
  return Buffer.from(sha256(JSON.stringify(contents)), 'latin1')
    .toString('hex')
    .slice(0, 16);
}

it('generates the exercises of version 1', { tags: ['long'] }, () => {
  expect(generatorOf(GENERATOR_1_KINDS)).toBe(1);
  expect(Object.fromEntries(GENERATOR_1_KINDS.map((kind) => [kind, digestOf(kind)]))).toEqual({
    vote: 'cb28488e6159b4e5',
    append: 'e0a25ecdbcccce53',
    commit: 'c080c0e6d1d0a183',
    termAndRole: '54cda2f73e32e920',
    possible: '1dd069a5f6c64f39',
    electable: 'f15cec6dff76fe4d',
    safe: '190fadfc52f508cc',
  });
});

it('generates the exercises on the store of version 2', () => {
  // They have more cases.
  const seeds = [...Array(100).keys(), ...SEEDS.slice(-3)];
  expect(Object.fromEntries(STORE_KINDS.map((kind) => [kind, digestOf(kind, seeds)]))).toEqual({
    keyMetadata: 'c61fdb551af3bbc7',
    get: '61b3886095c31bc3',
    watch: '76b5d01ac7bc47e2',
    txn: 'e09015a1b59d4476',
  });
});

it('assigns the exercises of version 1', () => {
  expect(assignedExercises('0123456789abcdef', 2, '李伟 Li', GENERATOR_1_KINDS, 4)).toEqual([
    { kind: 'termAndRole', seed: 1463076508 },
    { kind: 'vote', seed: 1273349937 },
    { kind: 'commit', seed: 715242391 },
    { kind: 'append', seed: 3427839204 },
  ]);
});

it('generates the client histories of version 2', () => {
  expect(generatorOf(['history'])).toBe(2);
  expect(digestOf('history')).toBe('7cadc88cdd5354bd');
});
