// @vitest-environment happy-dom
/** Persistent storage is requested only for the user's work, and the warning stays until it is granted. */
import { act } from 'react';
import { expect, it, vi } from 'vitest';
import { useMayEvict } from '../../../src/ui/persistence/useMayEvict.ts';
import { createTestRoot } from '../testRoot.ts';

function Probe({ hasWork }: { readonly hasWork: boolean }) {
  return String(useMayEvict(hasWork));
}

it.each([
  ['granted', true, async () => true, false],
  ['not needed', false, async () => true, true],
  ['denied', true, async () => false, true],
  ['unanswered', true, () => new Promise(() => {}), true],
  ['failing', true, () => Promise.reject(new TypeError()), true],
  ['unavailable', true, undefined, true],
])('a request that is %s', async (_, hasWork, persist, mayEvict) => {
  const page = document.createElement('div');
  const root = createTestRoot(page);
  vi.stubGlobal('navigator', { storage: persist && { persisted: async () => false, persist } });
  await act(async () => root.render(<Probe hasWork={hasWork} />));
  expect(page.textContent).toBe(String(mayEvict));
});
