/** Which parts the headline draws when it has too little room for all. */
import { expect, it } from 'vitest';
import { fitParts, type HeadlineSituation, TYPE_STEPS, wantedParts } from '../../../../src/ui/regions/headline/headlineParts.ts';

const PLAIN: HeadlineSituation = {
  form: 'box',
  sentences: 'shown',
  statement: 'large',
  reason: 'small',
  hasNote: false,
  toolHint: '',
  hasPendingActions: false,
  hasToast: false,
  row: undefined,
};

function partsOf(changes: Partial<HeadlineSituation>, overflowCount = 0) {
  const situation = { ...PLAIN, ...changes };
  const wanted = wantedParts(situation);
  return { ...wanted, ...fitParts(situation, wanted, overflowCount) };
}

it('a box takes smaller type before it leaves out a line, and then starts again', () => {
  expect(partsOf({ row: 'moving' }, TYPE_STEPS)).toMatchObject({ smallLine: 'small', hasRow: true, typeStep: TYPE_STEPS });
  expect(partsOf({ row: 'moving' }, TYPE_STEPS + 1)).toMatchObject({ smallLine: '', hasRow: true, typeStep: 1 });
  expect(partsOf({ row: 'stopped' }, 2)).toMatchObject({ smallLine: 'small', hasRow: false, typeStep: 1 });
});

it('on a phone, a moving row wins over the small line, and the small line over any other row', () => {
  expect(partsOf({ form: 'compact', row: 'moving' })).toMatchObject({
    smallLine: '',
    hasRow: true,
    hasLinks: false,
    hasWhy: false,
  });
  expect(partsOf({ form: 'compact', row: 'paused' })).toMatchObject({ smallLine: 'small', hasRow: false, hasLinks: true });
  expect(partsOf({ form: 'compact', row: 'stopped', reason: '' })).toMatchObject({ hasRow: true, hasWhy: true });
});

it('a tool’s hint replaces the reason and the row, and on a phone the pending actions too', () => {
  const changes = { toolHint: 'hint', row: 'moving', hasPendingActions: true } as const;
  expect(partsOf(changes)).toMatchObject({ smallLine: 'hint', hasRow: false, hasPendingActions: true });
  expect(partsOf({ ...changes, form: 'compact' })).toMatchObject({ smallLine: 'hint', hasPendingActions: false });
});

it('a note replaces both lines and the row, unless the layout has no sentences', () => {
  expect(partsOf({ hasNote: true, row: 'moving' })).toMatchObject({ content: 'caption', says: 'nothing', hasRow: false });
  expect(partsOf({ hasNote: true, sentences: 'blank' })).toMatchObject({ content: 'lines', hasStatement: false, smallLine: '' });
});

it('a brief headline says the reason without drawing it, and gives its line to the toast', () => {
  expect(partsOf({ form: 'brief', row: 'moving' })).toMatchObject({ says: 'both', smallLine: '', hasRow: true, hasWhy: false });
  expect(partsOf({ form: 'brief', row: 'moving', hasToast: true })).toMatchObject({ hasRow: false, hasLinks: false });
});
