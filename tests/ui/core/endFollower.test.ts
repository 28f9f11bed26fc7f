// @vitest-environment happy-dom
/**
 * A box follows its end until the user scrolls away. happy-dom has no layout, so the test computes the sizes and reports each
 * layout.
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { createEndFollower, type FollowOptions, type FollowStatus } from '../../../src/ui/core/rendering/endFollower.ts';

const ROW_PX = 20;
const BOX_PX = 5 * ROW_PX;

/** @returns a function that reports a layout. As in a browser, an observer of unchanged sizes is called only after `observe`. */
function stubResizeObserver(): () => void {
  let pending: (() => void) | undefined;
  vi.stubGlobal('ResizeObserver', function observerOf(callback: () => void) {
    return { observe: () => (pending = callback), disconnect: () => (pending = undefined) };
  });
  return () => {
    const callback = pending;
    pending = undefined;
    callback?.();
  };
}

/** A box that has room for 5 of its rows 0 to 19, after its first layout. */
async function createList(options: Partial<FollowOptions> = {}) {
  const reportLayout = stubResizeObserver();
  const box = document.body.appendChild(document.createElement('div'));
  box.style.overflowY = 'auto';
  let top = 0;
  const clamp = (position: number) => Math.max(0, Math.min(position, box.scrollHeight - BOX_PX));
  Object.defineProperties(box, {
    clientHeight: { value: BOX_PX },
    scrollHeight: { get: () => Math.max(BOX_PX, box.children.length * ROW_PX) },
    scrollTop: { get: () => top, set: (position: number) => (top = clamp(position)) },
  });
  let status: FollowStatus | undefined;
  const follower = createEndFollower(box, { rowSelector: 'p', ...options }, (next) => (status = next));
  onTestFinished(() => {
    follower.dispose();
    box.remove();
  });

  let nextId = 0;
  function addRow(): void {
    const row = box.appendChild(document.createElement('p'));
    const offset = () => [...box.children].indexOf(row) * ROW_PX;
    row.id = String(nextId++);
    row.getBoundingClientRect = () => new DOMRect(0, offset() - top, 0, ROW_PX);
  }

  /**
   * In one frame, the user scrolls, and rows are added, dropped at the start or cut at the end.
   * @returns the first visible row
   */
  async function frame({ scroll = 0, add = 0, drop = 0, cut = 0 } = {}): Promise<number> {
    box.scrollTop += scroll * ROW_PX;
    if (scroll !== 0) for (const type of ['touchmove', 'scroll']) box.dispatchEvent(new Event(type));
    for (let count = 0; count < add; count++) addRow();
    for (let count = 0; count < drop; count++) box.firstElementChild?.remove();
    for (let count = 0; count < cut; count++) box.lastElementChild?.remove();
    await Promise.resolve(); // mutations are reported in a microtask
    top = clamp(top);
    reportLayout();
    return Number(box.children[top / ROW_PX]?.id);
  }
  const wheel = (init: WheelEventInit) => box.dispatchEvent(Object.assign(new Event('wheel'), { deltaX: 0, ...init }));
  await frame({ add: 20 });
  return { box, follower, frame, wheel, status: () => status };
}

test('a box follows its end, stays where the user has scrolled up to, and follows again from its end', async () => {
  const { frame, status } = await createList();
  expect([await frame({ add: 5 }), status()]).toEqual([20, { isFollowing: true, hasMoreBelow: false }]);
  await frame({ scroll: -8 });
  expect([await frame({ add: 5 }), status()]).toEqual([12, { isFollowing: false, hasMoreBelow: true }]);
  expect(await frame({ scroll: 13, add: 2 }), 'the end moves on as the user reaches it').toBe(27);
  expect(await frame({ add: 1 })).toBe(28);
});

test.each([{ add: 3 }, { add: 3, drop: 3 }, { add: 3, drop: 1 }])('a scroll up is kept in a frame with %j', async (change) => {
  const { frame } = await createList();
  expect([await frame({ scroll: -2, ...change }), await frame(change)]).toEqual([13, 13]);
});

test('the other visible rows stay in place when the first one is removed', async () => {
  const { frame } = await createList();
  await frame({ scroll: -5 });
  document.getElementById('10')?.remove();
  expect(await frame({ drop: 3 })).toBe(9);
});

test.each([
  [{ deltaY: -40 }, 15],
  [{ deltaY: -40, ctrlKey: true }, 18],
  [{ deltaY: -40, shiftKey: true }, 18],
  [{ deltaY: -4, deltaX: 40 }, 18],
])('only a wheel step up ends the following before the box has moved: %j', async (step, row) => {
  const { frame, wheel } = await createList();
  wheel(step);
  expect(await frame({ add: 3 })).toBe(row);
});

test('a wheel step up does nothing while all rows fit', async () => {
  const { frame, wheel } = await createList();
  await frame({ drop: 18 });
  wheel({ deltaY: -40 });
  expect(await frame({ add: 10 })).toBe(25);
});

test.each([
  [1, 13],
  [2, 18],
])('a wheel step down resumes the following only if it will reach the end: %i of 2 rows', async (rows, row) => {
  const { frame, wheel } = await createList();
  await frame({ scroll: -2 });
  wheel({ deltaY: rows * ROW_PX });
  expect(await frame({ add: 3 })).toBe(row);
});

test('a box rests at its limit, and the user can scroll past it to the end', async () => {
  const { frame, status } = await createList({ limitOf: () => 17 * ROW_PX });
  expect(await frame({ add: 1 })).toBe(16);
  expect([await frame({ add: 9 }), status()]).toEqual([17, { isFollowing: true, hasMoreBelow: true }]);
  expect([await frame({ scroll: 2 }), await frame({ add: 1 })]).toEqual([19, 19]);
  expect([await frame({ scroll: 7 }), await frame({ add: 1 })]).toEqual([26, 27]);
});

test('shrinking content is not taken for a scroll by the user', async () => {
  const { frame } = await createList();
  expect([await frame({ drop: 4 }), await frame({ add: 5 })]).toEqual([15, 20]);
  expect([await frame({ scroll: -2 }), await frame({ drop: 6 }), await frame({ add: 1 })]).toEqual([18, 18, 18]);
});

test('a box follows again once the rows below the reader have gone', async () => {
  const { frame } = await createList();
  await frame({ scroll: -2 });
  expect([await frame({ cut: 8 }), await frame({ add: 2 })]).toEqual([7, 9]);
});

test('setMode needs no change of the content, overrides a scroll in the same frame, and can reveal a row', async () => {
  const { follower, frame } = await createList({ limitOf: () => 10 * ROW_PX });
  follower.setMode('end');
  expect(await frame()).toBe(15);
  follower.setMode('limit');
  expect(await frame({ scroll: -2 })).toBe(10);
  follower.setMode('reading', '3');
  expect([await frame(), await frame({ add: 1 }), await frame({ scroll: 1 })]).toEqual([3, 3, 4]);
});

test.each(['pointerleave', 'keydown'])('a box can stand still under the pointer, until %s', async (type) => {
  const { box, frame } = await createList({ pausesUnderPointer: true });
  box.dispatchEvent(new Event('pointermove'));
  expect(await frame({ add: 3, drop: 3 })).toBe(15);
  box.dispatchEvent(new Event(type));
  expect(await frame()).toBe(18);
});

test('a disposed follower leaves the box alone', async () => {
  const { follower, frame } = await createList();
  follower.dispose();
  expect(await frame({ add: 3 })).toBe(15);
});

test('a box keeps following when WebKit moves it up between the removal of a row and the addition of others', async () => {
  const { box, frame } = await createList();
  box.scrollTop -= ROW_PX;
  expect(await frame({ drop: 1, add: 2 })).toBe(17);
});
