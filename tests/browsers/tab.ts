/** A user's actions in a tab, as real pointer and key events, on top of either browser's driver. */
import { expect } from '@playwright/test';
import type { Run } from '../../src/workers/index.ts';
import type { Driver } from './driver.ts';

const KEY_CODES: Readonly<Record<string, string>> = { '\n': '\uE007' };

export class Tab {
  readonly driver: Driver;

  constructor(driver: Driver) {
    this.driver = driver;
  }

  /** Calls a function in the page. It cannot use variables of the test; its arguments and result travel as JSON. */
  evaluate<T, Args extends unknown[]>(callback: (...args: Args) => T | Promise<T>, ...args: Args): Promise<T> {
    return this.resultOf(`(${callback})(...${JSON.stringify(args)})`);
  }

  withRun<T>(callback: (run: Run) => T | Promise<T>): Promise<T> {
    return this.resultOf(`(${callback})(window.etcdscope.run())`);
  }

  private async resultOf<T>(expression: string): Promise<T> {
    return JSON.parse(await this.driver.evaluate(`(async () => JSON.stringify({ value: await ${expression} }))()`)).value;
  }

  async ready(): Promise<void> {
    await expect.poll(() => this.evaluate(() => window.etcdscope?.run().state().phase)).toBe('ready');
    await this.evaluate(() => window.etcdscope?.whenIdle());
  }

  texts(selector: string): Promise<string[]> {
    return this.evaluate((all) => [...document.querySelectorAll(all)].map((element) => element.textContent), selector);
  }

  /** Clicks the first enabled match that contains the text, once it is uncovered and has stopped moving. */
  async click(selector: string, text = ''): Promise<void> {
    let point: object | undefined;
    const locate = async () => (point = await this.evaluate(clickablePoint, selector, text));
    await expect.poll(locate, `${selector} ${text} can be clicked`).toBeDefined();
    const press = ['pointerDown', 'pointerUp'].map((type) => ({ type, button: 0 }));
    await this.driver.perform({ type: 'pointer', id: 'mouse', actions: [{ type: 'pointerMove', ...point }, ...press] });
  }

  async wheel(selector: string, deltaY: number): Promise<void> {
    const point = await this.evaluate(clickablePoint, selector, '');
    await this.driver.perform({ type: 'wheel', id: 'wheel', actions: [{ type: 'scroll', ...point, deltaX: 0, deltaY }] });
  }

  async type(text: string): Promise<void> {
    const actions = [...text].flatMap((key) => ['keyDown', 'keyUp'].map((type) => ({ type, value: KEY_CODES[key] ?? key })));
    await this.driver.perform({ type: 'key', id: 'keyboard', actions });
  }
}

async function clickablePoint(selector: string, text: string): Promise<object | undefined> {
  for (const element of document.querySelectorAll(selector)) {
    if (element.matches(':disabled') || !`${element.getAttribute('aria-label')} ${element.textContent}`.includes(text)) continue;
    element.scrollIntoView({ block: 'nearest' });
    const box = element.getBoundingClientRect();
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    const x = Math.round(box.x + box.width / 2);
    const y = Math.round(box.y + box.height / 2);
    const isStill = JSON.stringify(box) === JSON.stringify(element.getBoundingClientRect());
    if (isStill && element.contains(document.elementFromPoint(x, y))) return { x, y };
  }
  return undefined;
}
