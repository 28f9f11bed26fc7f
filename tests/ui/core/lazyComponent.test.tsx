// @vitest-environment happy-dom
/** A lazy component replaces its placeholder, and loads its chunk once. */
import { act } from 'react';
import { beforeAll, expect, it, vi } from 'vitest';
import { afterFirstPaint } from '../../../src/ui/core/lazy/afterFirstPaint.ts';
import { isComponentLoading, lazyComponent } from '../../../src/ui/core/lazy/lazyComponent.tsx';
import { createTestRoot } from '../testRoot.ts';

beforeAll(() => afterFirstPaint());

it.for([
  ['loaded', async () => () => 'loaded'],
  ['failed', () => Promise.reject(new Error('offline'))],
] as const)('shows the placeholder, then the %s component, which a later instance shows at once', async ([text, chunk]) => {
  const load = vi.fn<() => Promise<() => string>>(chunk);
  const Lazy = lazyComponent<object>(
    load,
    () => 'failed',
    () => 'waiting',
  );
  const page = document.createElement('div');
  const root = createTestRoot(page);
  act(() => root.render(<Lazy />));
  expect([page.textContent, isComponentLoading()]).toEqual(['waiting', true]);
  await act(async () => {});
  expect([page.textContent, isComponentLoading()]).toEqual([text, false]);
  act(() => root.render(<Lazy key="later" />));
  expect(page.textContent).toBe(text);
  expect(load).toHaveBeenCalledOnce();
});
