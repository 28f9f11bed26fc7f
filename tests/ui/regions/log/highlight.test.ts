/** Linked highlighting: which log entries are highlighted when a message, entry, call or revision is hovered. */
import { expect, it } from 'vitest';
import { highlightFor, isHighlighted } from '../../../../src/ui/regions/log/highlight.ts';
import type { EntryText, Flight } from '../../../../src/view/index.ts';
import { committedOf, frameOf, memberOf } from '../../../view/buildFrame.ts';

const append: Flight = {
  id: 7,
  kind: 'append',
  from: 1,
  to: 2,
  term: 2,
  index: 4,
  count: 2,
  sentAt: 0,
  arrivesAt: 9,
  lostAt: undefined,
  carriesRead: false,
};
const frame = frameOf([memberOf(1, '1 1 1 2', 3, { role: 'leader' }), memberOf(2, '1 1', 2), memberOf(3, '1 1', 2)], {
  flights: [append, { ...append, id: 8, kind: 'ack', from: 2, to: 1, index: 2, count: 0 }, { ...append, id: 9, kind: 'heartbeat' }],
});

it('highlights the entries of a MsgApp or an acknowledgement, and none for a heartbeat', () => {
  expect(highlightFor(frame, { type: 'flight', flight: 7, sentAt: 0 }).entries).toEqual(['1/3', '2/4']);
  expect(highlightFor(frame, { type: 'flight', flight: 8, sentAt: 0 }).entries).toEqual(['1/2']);
  expect(highlightFor(frame, { type: 'flight', flight: 9, sentAt: 0 }).entries).toEqual([]);
  expect(highlightFor(frame, { type: 'flight', flight: 99, sentAt: 0 }).entries).toEqual([]);
});

it('highlights the entry that a question is about', () => {
  const subject = { type: 'entry', term: 2, index: 4 } as const;
  expect(highlightFor(frame, { type: 'question', subject, askedAt: 0 }).entries).toEqual(['2/4']);
});

it('highlights the same entry on every member and the entry of a call, but never an empty cell', () => {
  const cell = { term: 2, index: 4, call: 5 };
  expect(isHighlighted(highlightFor(frame, { type: 'entry', term: 2, index: 4 }), cell)).toBe(true);
  expect(isHighlighted(highlightFor(frame, { type: 'entry', term: 1, index: 4 }), cell)).toBe(false);
  expect(isHighlighted(highlightFor(frame, { type: 'call', call: 5 }), cell)).toBe(true);
  expect(isHighlighted(highlightFor(frame, { type: 'call', call: 5 }), { ...cell, term: 0 })).toBe(false);
  expect(isHighlighted(highlightFor(frame, undefined), { term: 0, index: 4, call: 0 })).toBe(false);
});

it('gives the same highlight for a command, its entry and its revision', () => {
  const text: EntryText = { term: 2, index: 4, kind: 'put', key: 'color', value: 'red', call: 5 };
  const members = [memberOf(1, '1 1 1 2', 4, { role: 'leader' }), memberOf(2, '1 1 1 2', 3), memberOf(3, '1 1', 2)];
  const applied = frameOf(members, {
    texts: new Map([['2/4', text]]),
    revisions: new Map([[7, 4]]),
    revisionAt: new Map([[4, 7]]),
    entryOfCall: new Map([[5, text]]),
  });
  const linked = { entries: ['2/4'], calls: [5], revisions: [7], keys: ['color'] };
  expect(highlightFor(applied, { type: 'entry', term: 2, index: 4 })).toEqual(linked);
  expect(highlightFor(applied, { type: 'call', call: 5 })).toEqual(linked);
  expect(highlightFor(applied, { type: 'revision', revision: 7 })).toEqual(linked);
  // An uncommitted entry has no revision, a watch has no entry, and a restored store has revisions without entries.
  const behind = members.map((member) => ({ ...member, commitIndex: Math.min(3, member.commitIndex) }));
  const before = { ...applied, highestCommitIndex: 3, committed: committedOf(behind), members: behind };
  expect(highlightFor(before, { type: 'entry', term: 2, index: 4 })).toEqual({ ...linked, revisions: [] });
  const nothing = { entries: [], calls: [], revisions: [], keys: [] };
  expect(highlightFor(applied, { type: 'call', call: 9 })).toEqual({ ...nothing, calls: [9] });
  expect(highlightFor(applied, { type: 'revision', revision: 3 })).toEqual({ ...nothing, revisions: [3] });
});
