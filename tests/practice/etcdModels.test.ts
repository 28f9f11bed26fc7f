/** The exercises on etcd, as they are worded in each language, against models that see only the question. */
import assert from 'node:assert/strict';
import { expect, it } from 'vitest';
import { describeExercise, describeOptions, ENGLISH, labelKeyOperation, type Messages } from '../../src/i18n/index.ts';
import { zh } from '../../src/i18n/zh/index.ts';
import {
  commandLine,
  type ExerciseOf,
  generateExercise,
  STORE_KINDS,
  type StoreExercise,
  txnLines,
} from '../../src/practice/index.ts';
import { seedsOf } from '../scale.ts';
import { possibleValues } from './historyModel.ts';
import { runStoreModel } from './storeModel.ts';

/** Per kind: 500 exercises in all. */
it.each([...STORE_KINDS, 'history'] as const)(
  '%s: the model chooses the answer, and no other option',
  { tags: ['long'] },
  (kind) => {
    for (const seed of seedsOf(100)) {
      const exercise = generateExercise(kind, seed);
      assert('store' in exercise || exercise.kind === 'history');
      for (const messages of [ENGLISH, zh]) {
        try {
          const [stated] = /\d+/.exec(describeExercise(messages, exercise).assumptions) ?? assert.fail('no initial state');
          const right = 'store' in exercise ? [solveStore(messages, Number(stated), exercise)] : solveHistory(stated, exercise);
          const options = describeOptions(messages, exercise).map(({ text }) => text);
          expect(right).not.toEqual([]);
          expect(
            [exercise.answer]
              .flat()
              .map((position) => options[position])
              .sort(),
          ).toEqual(right.sort());
          expect(options).toEqual([...new Set(options)]);
        } catch (cause) {
          throw new Error(`${kind}, seed ${seed}: ${JSON.stringify(exercise.question)}`, { cause });
        }
      }
    }
  },
);

/** Returns the text of the right option, and checks the revisions that are shown before and after the answer. */
function solveStore({ storeExercises: texts }: Messages, startRevision: number, { kind, question, store }: StoreExercise): string {
  const commands = question.commands.map((command) => (command.type === 'txn' ? txnLines(command) : commandLine(command)));
  const { revisions, gets, watches, branches } = runStoreModel(startRevision, commands);
  expect(question.revisions).toEqual(revisions.slice(0, question.revisions.length));
  expect(store.revisions).toEqual(revisions);

  if (kind === 'txn') {
    const [first = '', ...rest] = branches;
    return texts.branches(first, only(rest));
  }
  if (kind === 'keyMetadata') {
    expect(commands.at(-1)).toMatch(/^get /);
    const keys = only(gets.slice(-1));
    assert(keys !== 'compacted');
    const { version, create, mod } = only(keys);
    return `version ${version}, create_revision ${create}, mod_revision ${mod}`;
  }
  const items = kind === 'get' ? only(gets) : only(watches);
  if (items === 'compacted') return texts.compacted;
  if (kind === 'get') return items.map(({ key, value }) => `${key} ${value}`).join(', ') || texts.noKeys;
  return (
    items.map(({ key, value }) => (value === undefined ? `DELETE ${key}` : `PUT ${key} ${value}`)).join(', ') || texts.noEvents
  );
}

/** Returns the texts of the right options, and checks that the bars can be read in only one way. */
function solveHistory(initialValue: string, { question }: ExerciseOf<'history'>): string[] {
  const bars = question.map((operation) => {
    const { client, call, end, isTimedOut = false } = operation;
    return { label: labelKeyOperation(operation), client, call, end, isTimedOut };
  });
  expect(new Set(bars.flatMap(({ call, end }) => [call, end])).size, 'distinct times').toBe(2 * bars.length);
  for (const bar of bars) {
    const overlapping = bars.filter(({ client, call, end }) => client === bar.client && call < bar.end && bar.call < end);
    expect(overlapping, 'one operation at a time in a lane').toEqual([bar]);
  }
  const asked = only(bars.filter(({ label }) => label.endsWith('?')));
  expect(
    bars.filter(({ label, call }) => label.startsWith('get') && call >= asked.call),
    'the last get',
  ).toEqual([asked]);
  return possibleValues(initialValue, bars);
}

/** A question about "the get" or "the watch" must have exactly one. */
function only<Item>([item, ...rest]: readonly Item[]): Item {
  assert(item !== undefined && rest.length === 0, 'expected exactly one');
  return item;
}
