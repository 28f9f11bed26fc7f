// @vitest-environment happy-dom
/** A box follows its end until the user scrolls up. happy-dom has no layout, so the test sets the sizes and reports each layout. */
import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { useFollowEnd } from '../../../src/ui/core/rendering/useFollowEnd.ts';
import { createTestRoot } from '../testRoot.ts';

const BOX_HEIGHT = 100;

function List() {
  return <div ref={useFollowEnd<HTMLDivElement>({}).scroller} />;
}

async function renderList() {
  let onLayout = () => {};
  vi.stubGlobal(
    'ResizeObserver',
    class {
      constructor(callback: () => void) {
        onLayout = callback;
      }
      observe() {}
      disconnect() {}
    },
  );
  const container = document.createElement('div');
  await act(async () => createTestRoot(container).render(<List />));
  const box = container.firstElementChild as HTMLElement;
  const scrollTo = ({ top }: { top: number }) => {
    box.scrollTop = Math.min(top, box.scrollHeight - BOX_HEIGHT);
  };
  Object.defineProperties(box, { clientHeight: { value: BOX_HEIGHT }, scrollTo: { value: scrollTo } });
  /** Lays out content of this height, and returns the scroll position. */
  function layOut(contentHeight: number): number {
    Object.defineProperty(box, 'scrollHeight', { value: contentHeight, configurable: true });
    onLayout();
    return box.scrollTop;
  }
  return { box, layOut };
}

test('a box follows its end, stays where the user has scrolled up to, and follows again from its end', async () => {
  const { box, layOut } = await renderList();
  expect([300, 400].map(layOut)).toEqual([200, 300]);
  box.scrollTop = 120;
  expect([400, 500].map(layOut)).toEqual([120, 120]);
  box.scrollTop = 400;
  expect([500, 600].map(layOut)).toEqual([400, 500]);
});
