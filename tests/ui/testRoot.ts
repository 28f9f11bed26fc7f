/** React roots for component tests. */
import { act, createElement } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { onTestFinished, vi } from 'vitest';
import { ENGLISH } from '../../src/i18n/index.ts';
import { MessagesProvider } from '../../src/ui/core/appContext.tsx';

/**
 * Creates a root in English that is unmounted, and its container removed, when the test ends or fails.
 * @param options `usesAct: false` if updates arrive outside `act`, as query results do
 */
export function createTestRoot(container: Element, { usesAct = true } = {}): Root {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', usesAct);
  const root = createRoot(container);
  onTestFinished(async () => {
    vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
    await act(async () => root.unmount());
    container.remove();
  });
  return {
    render: (children) => root.render(createElement(MessagesProvider, { messages: ENGLISH }, children)),
    unmount: () => root.unmount(),
  };
}
