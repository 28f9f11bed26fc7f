/** The steps of the random user, as JSON that can be printed and replayed, and how each is performed. */
import type { Page } from '@playwright/test';
import { setDefaultFontSize } from '../defaultFont.ts';
import type { Control } from './observe.ts';

export type Step =
  | readonly ['open', url: string]
  | readonly ['resize', width: number, height: number]
  | readonly ['font', defaultSizePx: number]
  | readonly ['click' | 'enter', control: string]
  | readonly ['drag' | 'scroll', control: string, distancePx: number]
  | readonly ['fill', control: string, text: string]
  | readonly ['type', command: string]
  | readonly ['press', key: string]
  | readonly ['wait' | 'pause' | 'back' | 'forward' | 'reload'];

export async function perform(page: Page, pageUrl: string, step: Step, controls: readonly Control[]): Promise<unknown> {
  const { keyboard, mouse } = page;
  function find(name: string): Control {
    const control = controls.find((each) => each.name === name);
    if (control === undefined) throw new Error(`"${name}" is not visible`);
    return control;
  }
  const focus = (name: string) =>
    page.evaluate((key) => {
      const element = window.controls.get(key);
      element?.focus();
      if (element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement) element.select();
    }, find(name).name);

  switch (step[0]) {
    case 'open':
      return page.goto(new URL(step[1], pageUrl).href);
    case 'resize':
      return page.setViewportSize({ width: step[1], height: step[2] });
    case 'font':
      return setDefaultFontSize(page, step[1]);
    case 'click':
      return mouse.click(find(step[1]).x, find(step[1]).y);
    case 'enter':
      await focus(step[1]);
      return keyboard.press('Enter');
    case 'drag': {
      const { x, y } = find(step[1]);
      await mouse.move(x, y);
      await mouse.down();
      await mouse.move(x + step[2], y + step[2] / 4);
      return mouse.up();
    }
    case 'scroll':
      // The wheel would scroll in real time.
      return page.evaluate(([, name, top]) => {
        for (let box = window.controls.get(name) ?? null; box !== null; box = box.parentElement)
          if (/auto|scroll/.test(getComputedStyle(box).overflowY)) box.scrollBy({ top, behavior: 'instant' });
      }, step);
    case 'fill':
      await focus(step[1]);
      return step[1].startsWith('select') ? keyboard.press('ArrowDown') : keyboard.insertText(step[2]);
    case 'type':
      await focus('prompt');
      await keyboard.insertText(step[1]);
      return keyboard.press('Enter');
    case 'press':
      return keyboard.press(step[1]);
    case 'back':
      return page.goBack();
    case 'forward':
      return page.goForward();
    case 'reload':
      return page.reload();
    case 'pause':
      return page.evaluate(() => window.etcdscope?.run().pause());
    case 'wait':
      return;
  }
}
