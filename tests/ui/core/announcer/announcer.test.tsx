// @vitest-environment happy-dom
/** The announcer's queue, its merging of headlines, and the hooks that feed it. */
import { act, type ReactNode } from 'react';
import { beforeEach, expect, test, vi } from 'vitest';
import { AnnouncerRegion } from '../../../../src/ui/components/AnnouncerRegion.tsx';
import { announce, announceHeadline, joinSentences } from '../../../../src/ui/core/announcer/announcer.ts';
import { type AnnouncedWhen, useAnnouncedElement, useAnnouncement } from '../../../../src/ui/core/announcer/useAnnouncement.ts';
import { listenToAnnouncer } from '../../announcements.ts';
import { createTestRoot } from '../../testRoot.ts';

beforeEach(() => void vi.useFakeTimers());

const wait = (ms: number) => act(() => vi.advanceTimersByTimeAsync(ms));

function mount() {
  const page = document.createElement('div');
  const root = createTestRoot(page);
  return { page, render: (children: ReactNode) => act(async () => root.render(children)) };
}

test('each announcement is one paragraph of text, in order, and leaves the region later', async () => {
  const { page, render } = mount();
  await render(<AnnouncerRegion />);
  for (const text of ['OK', '', 'OK', '<b>blue</b>']) announce(text);
  await wait(1000);
  expect([...page.querySelectorAll('[aria-live="polite"] > p')].map((each) => each.textContent)).toEqual([
    'OK',
    'OK',
    '<b>blue</b>',
  ]);
  await wait(5000);
  expect(page.textContent).toBe('');
});

test('headlines within half a second merge, and a result between them is kept', async () => {
  const heard = listenToAnnouncer();
  announceHeadline('n1 is a candidate.', 'It has one vote.');
  await wait(400);
  announce('put a 1: OK');
  announceHeadline('n1 is the leader.', 'It has three votes.');
  await wait(1000);
  expect(heard).toEqual(['put a 1: OK', 'n1 is the leader. It has three votes.']);
});

test('a line is not spoken twice', async () => {
  const heard = listenToAnnouncer();
  for (const reason of ['First.', 'First.', 'Second.']) {
    announceHeadline('Statement.', reason);
    await wait(5000);
  }
  announce('The sides.');
  announceHeadline('Split.', 'The sides.');
  await wait(5000);
  expect(heard).toEqual(['Statement. First.', 'Second.', 'The sides.', 'Split.']);
});

test('an open dialog gets the announcements, and the headline waits until it closes', async () => {
  const heard = listenToAnnouncer();
  const { page: dialog, render } = mount();
  await render(<AnnouncerRegion />);
  announceHeadline('n1 is the leader.', '');
  announce('Correct.');
  await wait(1000);
  expect([dialog.textContent, heard]).toEqual(['Correct.', []]);
  await render(undefined);
  await wait(1000);
  expect(heard).toEqual(['n1 is the leader.']);
});

function Plain({ text, when }: { text: string; when: AnnouncedWhen }) {
  useAnnouncement(text, when);
  return null;
}

function Marked({ text, when }: { text: string; when: AnnouncedWhen }) {
  return (
    <div ref={useAnnouncedElement(when)}>
      <b>{text}</b>
      <i aria-hidden="true">✓</i>
    </div>
  );
}

test.each([
  [Plain, 'shown', ['a', 'b', 'b']],
  [Plain, 'changed', ['b', 'b']],
  [Marked, 'shown', ['a', 'b', 'b']],
  [Marked, 'changed', ['b', 'b']],
] as const)('a hook announces each new text once (%#)', async (Component, when, expected) => {
  const heard = listenToAnnouncer();
  const { render } = mount();
  for (const text of ['a', 'b', 'b', '', 'b']) {
    await render(<Component text={text} when={when} />);
    await wait(1000);
  }
  expect(heard).toEqual(expected);
});

test('sentences are joined with a full stop only where one is missing', () => {
  expect(joinSentences(['Challenge', '', 'Why?', '已完成。', 'He said “no.”', 'The end'])).toBe(
    'Challenge. Why? 已完成。 He said “no.” The end',
  );
});
