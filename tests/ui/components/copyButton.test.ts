// @vitest-environment happy-dom
/** The copy button confirms only the text that it has copied. */
import { createElement } from 'react';
import { flushSync } from 'react-dom';
import { expect, it, vi } from 'vitest';
import { CopyButton } from '../../../src/ui/components/CopyButton.tsx';
import { WAIT_TIMEOUT_MS } from '../../scale.ts';
import { createTestRoot } from '../testRoot.ts';

it('stops saying "Copied" when the text changes', { tags: 'long' }, async () => {
  const element = document.createElement('div');
  const root = createTestRoot(element, { usesAct: false });
  const props = { field: { current: document.createElement('input') }, labels: { copy: 'Copy', copied: 'Copied' } };
  const render = (text: string) => flushSync(() => root.render(createElement(CopyButton, { ...props, text })));
  render('first');
  element.querySelector('button')?.click();
  await vi.waitUntil(() => element.textContent === 'Copied', { timeout: WAIT_TIMEOUT_MS });
  render('second');
  expect(element.textContent).toBe('Copy');
});
