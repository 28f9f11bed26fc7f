import { expect, test } from 'vitest';
import { wordingsOf } from '../../../../src/ui/regions/headline/wordings.ts';

function linesOf(statement: string, reason: string, separator = ' ', userTexts: readonly string[] = []): string[] {
  return wordingsOf({ statement, reason }, userTexts, separator).map((each) => `${each.statement}|${each.reason}`);
}

test('sentences move to the small line from the end, and none is lost', () => {
  expect(linesOf('Stored. It took 1.5 s. n1 leads.', 'It has 3 acks.')).toEqual([
    'Stored. It took 1.5 s. n1 leads.|It has 3 acks.',
    'Stored. It took 1.5 s.|n1 leads. It has 3 acks.',
    'Stored.|It took 1.5 s. n1 leads. It has 3 acks.',
    'Stored.|Stored. It took 1.5 s. n1 leads. It has 3 acks.',
  ]);
});

test('Chinese sentences are divided too', () => {
  expect(linesOf('已写入。集群正常。', '', '')).toEqual([
    '已写入。集群正常。|',
    '已写入。|集群正常。',
    '已写入。|已写入。集群正常。',
  ]);
});

test('a full stop in a value ends no sentence', () => {
  expect(linesOf('k = Dr. No.', '', ' ', ['Dr. No'])).toEqual(['k = Dr. No.|', 'k = Dr. No.|k = Dr. No.']);
});
