// @vitest-environment happy-dom
/** What the export of an assignment says about the passwords in it. */
import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { challengeItem } from '../../../../src/assignments/index.ts';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { AppProvider } from '../../../../src/ui/core/appContext.tsx';
import { DocumentExport } from '../../../../src/ui/learn/assignments/DocumentExport.tsx';
import { releasedLesson } from '../../../released/course.ts';
import { askAt } from '../../../view/observedRun.ts';
import { createTestRoot } from '../../testRoot.ts';
import { createInlineApp } from '../tutorial/inlineApp.ts';

test.each([
  ['secret', true],
  ['stand-in-1', false],
])('a challenge whose start has the hidden password %s is warned of: %s', (password, isWarned) => {
  // The dialog asks its server for the addresses of the network.
  vi.stubGlobal('fetch', async () => new Response(''));
  const { title, challenge } = releasedLesson('L02');
  const action = askAt(1, 99, { type: 'authUserAdd', name: 'root', password, noPassword: false });
  const run = { ...challenge.run, journal: [{ at: 1, order: 0, action }] };
  const page = document.createElement('div');
  act(() =>
    createTestRoot(page).render(
      <AppProvider app={createInlineApp(false)}>
        <DocumentExport content={{ title: 'Week 3', items: [challengeItem({ title, challenge: { ...challenge, run } })] }} />
      </AppProvider>,
    ),
  );
  expect(page.textContent.includes(ENGLISH.share.exposedPasswords(['root']))).toBe(isWarned);
});
