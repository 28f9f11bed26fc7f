/** A mouse, a pen and two fingers, which can be down at the same time. Chromium only. */
import type { Page } from '@playwright/test';
import type { Point } from '../../src/ui/regions/stage/geometry/primitives.ts';

const MOUSE_EVENTS = { down: 'mousePressed', move: 'mouseMoved', up: 'mouseReleased' } as const;
const TOUCH_EVENTS = { down: 'touchStart', move: 'touchMove', up: 'touchEnd' } as const;

type Phase = keyof typeof MOUSE_EVENTS;

export async function pointersOf(page: Page) {
  const cdp = await page.context().newCDPSession(page);
  const device = (pointerType: 'mouse' | 'pen') =>
    pointer((phase, at) =>
      cdp.send('Input.dispatchMouseEvent', { type: MOUSE_EVENTS[phase], ...at, pointerType, button: 'left', clickCount: 1 }),
    );
  const finger = (id: number) =>
    pointer((phase, at) => cdp.send('Input.dispatchTouchEvent', { type: TOUCH_EVENTS[phase], touchPoints: [{ ...at, id }] }));
  return {
    mouse: device('mouse'),
    pen: device('pen'),
    touch: finger(0),
    secondTouch: finger(1),
    cancelTouches: () => cdp.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] }),
  };
}

function pointer(send: (phase: Phase, at: Point) => Promise<unknown>) {
  let position = { x: 0, y: 0 };
  const sendAt = (phase: Phase) => (at: Point) => {
    position = at;
    return send(phase, at);
  };
  return { down: sendAt('down'), move: sendAt('move'), up: () => send('up', position) };
}
