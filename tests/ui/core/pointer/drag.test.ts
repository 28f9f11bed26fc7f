// @vitest-environment happy-dom
/** How a drag ends, and whether a click follows. */
import { beforeEach, expect, it, vi } from 'vitest';
import { listenForDrags, startDrag } from '../../../../src/ui/core/pointer/drag.ts';

const POINTERS: Readonly<Record<string, PointerEventInit>> = {
  mouse: { pointerId: 1, pointerType: 'mouse', isPrimary: true },
  pen: { pointerId: 2, pointerType: 'pen', isPrimary: true },
  finger: { pointerId: 3, pointerType: 'touch', isPrimary: true },
  second: { pointerId: 4, pointerType: 'touch', isPrimary: false },
};

beforeEach(() => void vi.useFakeTimers());

/** Performs the steps on a draggable element. Returns what its handlers saw. */
function perform(steps: string): string {
  const seen: string[] = [];
  const note = (name: string) => () => void seen.push(name);
  listenForDrags();
  const element = document.body.appendChild(document.createElement('div'));
  element.setPointerCapture = () => undefined;
  for (const type of ['click', 'keydown', 'contextmenu']) element.addEventListener(type, note(type));
  element.addEventListener('pointerdown', (press) =>
    startDrag(element, press, {
      onMove: note('move'),
      onTap: note('tap'),
      onDrop: note('drop'),
      onCancel: note('cancel'),
      onLongPress: note('long'),
    }),
  );
  for (const step of steps.split(', ')) {
    const [subject = '', verb = ''] = step.split(' ');
    const send = (type: string, init: PointerEventInit = {}) =>
      element.dispatchEvent(new PointerEvent(type, { bubbles: true, buttons: 1, ...POINTERS[subject], ...init }));
    const actions: Readonly<Record<string, () => unknown>> = {
      lands: () => send('pointerdown'),
      slips: () => send('pointermove', { clientX: 3 }),
      moves: () => send('pointermove', { clientX: 50 }),
      hovers: () => send('pointermove', { clientX: 50, buttons: 0 }),
      rests: () => vi.runAllTimers(),
      lifts: () => send('pointerup') && send('click', { detail: 1 }),
    };
    if (subject === 'Esc') element.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', repeat: verb === 'repeats' }));
    else if (verb in actions) actions[verb]?.();
    else send(verb);
  }
  return seen.join(' ');
}

it.each([
  ['mouse lands, mouse slips, mouse lifts', 'tap click'],
  ['mouse lands, mouse moves, mouse rests, mouse lifts', 'move drop'],
  ['finger lands, finger moves, finger lifts, keyboard click', 'move drop click'],
  ['mouse lands, Esc, Esc repeats, mouse moves, mouse lifts', 'cancel'],
  ['mouse lands, Esc, mouse lifts, Esc, mouse lands, mouse lifts', 'cancel keydown tap click'],
  ['mouse lands, mouse moves, mouse lostpointercapture, mouse lifts', 'move cancel'],
  ['mouse lands, mouse hovers, mouse lands, mouse lifts', 'cancel tap click'],
  ['mouse lands, mouse contextmenu, mouse lifts', 'cancel contextmenu'],
  ['finger lands, finger pointercancel, finger rests', 'cancel'],
  ['finger lands, finger slips, finger rests, finger lifts', 'cancel long'],
  ['finger lands, second lands, finger moves, second moves, second lifts, finger lifts', 'cancel'],
  ['second lands, second moves, second pointercancel', ''],
  ['finger lands, pen lands, finger lifts, pen moves, pen lifts', 'cancel move drop'],
  ['pen lands, finger lands, finger moves, finger contextmenu, pen lifts, finger lifts', 'tap click'],
  ['pen lands, finger lands, finger pointercancel, pen moves, pen lifts', 'move drop'],
])('%s', (steps, expected) => {
  expect(perform(steps)).toBe(expected);
});
