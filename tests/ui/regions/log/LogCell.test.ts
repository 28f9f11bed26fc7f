/** The text of a log cell for screen readers. */
import { expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { describeCell, describeEntry } from '../../../../src/ui/regions/log/LogCell.tsx';
import { logGrid } from '../../../../src/view/index.ts';
import { frameOf, memberOf, textsOf } from '../../../view/buildFrame.ts';

test('an applied entry names the revision it created, or says that no key changed', () => {
  const text = (index: number, kind: 'put' | 'txn' | 'noop', key: string) => ({ term: 1, index, kind, key, value: 'v', call: 0 });
  const members = [memberOf(1, '1 1 1 1', 4, { role: 'leader' }), memberOf(2, '1 1 1 1', 4, { appliedIndex: 1 })];
  const texts = textsOf(text(1, 'noop', ''), text(2, 'put', 'a'), text(3, 'put', 'b'), text(4, 'txn', ''));
  const frame = frameOf(members, { texts, revisionAt: new Map([[2, 5]]) });
  const { groups } = logGrid(frame, { columns: 5, last: undefined });
  const shownText = groups[0]?.rows.flatMap(({ name, cells }) =>
    cells.slice(0, 4).map((cell) => describeCell(ENGLISH, name, cell)),
  );
  expect(shownText?.map((line) => line.split(', ').slice(3).join(', '))).toEqual([
    'committed and applied on n1',
    'committed and applied on n1, revision 5',
    'committed and applied on n1, no key changed',
    'committed and applied on n1, no key changed',
    'committed and applied on n2',
    'committed on n2, not yet applied',
    'committed on n2, not yet applied',
    'committed on n2, not yet applied',
  ]);
});

test('the description of an entry has only the beginning of a large value', () => {
  const put = { kind: 'put', term: 1, key: 'big', value: 'x'.repeat(1_000_000) } as const;
  expect(describeEntry(ENGLISH, put)).toBe(`put big ${'x'.repeat(299)}…`);
});
