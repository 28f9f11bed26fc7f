/** Whether everything on the page has room, by looking at it. */
import { expect, type Page } from '@playwright/test';

/** px that two things may share before they overlap: lines of text have air above and below their letters. */
const AIR = 3;
/** px by which a corner of a line of text may reach into the ring round a member. */
const RING = 0;
/** px; the smallest text, and in a hall. */
const SMALLEST = 12;
export const SMALLEST_IN_HALL = 16;

interface Box {
  readonly what: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

interface Disc {
  readonly what: string;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

interface Seen {
  readonly regions: readonly Box[];
  /** Buttons and members: whatever can be pressed. */
  readonly targets: readonly Box[];
  readonly texts: readonly Box[];
  /** Entries in the members' own little logs. */
  readonly cells: readonly Box[];
  /** The dots of those who collect votes. */
  readonly tallies: readonly Box[];
  /** Members with the rings around them. */
  readonly discs: readonly Disc[];
  /** What an ancestor cuts off, or the window. */
  readonly clipped: readonly string[];
  readonly small: readonly string[];
  readonly scrolls: readonly string[];
}

declare global {
  interface Window {
    /** Font sizes that were drawn on a canvas, with a text each. */
    drawnFonts?: Map<number, string>;
  }
}

/** Remembers what canvases write. */
export async function watchCanvases(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const fonts = new Map<number, string>();
    window.drawnFonts = fonts;
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
      const size = Number(/([\d.]+)px/.exec(this.font)?.[1] ?? 0) * (this.getTransform().a / window.devicePixelRatio);
      fonts.set(Math.round(size * 10) / 10, text);
      fillText.call(this, text, ...rest);
    };
  });
}

function lookAround(page: Page, smallest: number): Promise<Seen> {
  return page.evaluate(
    ({ smallest }) => {
      const boxOf = (what: string, { x, y, width, height }: DOMRect) => ({ what, x, y, width, height });
      const isSeen = (element: Element) => {
        if (element.closest('.visually-hidden, dialog:not([open])') !== null) return false;
        for (let each: Element | null = element; each !== null; each = each.parentElement) {
          const style = getComputedStyle(each);
          if (style.opacity === '0' || style.visibility === 'hidden' || style.display === 'none') return false;
        }
        return true;
      };
      const root = document.getElementById('root');
      if (root === null) throw new Error('there is no page');
      const regions = [...root.querySelectorAll('[data-region]')]
        .filter(isSeen)
        .map((element) => boxOf(element.getAttribute('data-region') ?? '', element.getBoundingClientRect()));
      const targets = [...root.querySelectorAll('button, input, [role="slider"], [data-wall] [role="button"]')]
        .filter(isSeen)
        .map((element) => boxOf(element.getAttribute('aria-label') ?? element.textContent ?? '', element.getBoundingClientRect()));

      const marks = (what: string, selector: string) =>
        [...root.querySelectorAll(`[data-stage-member] ${selector}`)]
          .filter(isSeen)
          .map((element, i) => boxOf(`${what} ${i}`, element.getBoundingClientRect()));
      const cells = marks('entry', 'g[data-fill]');
      // They hang on a ring that has no other around it.
      const tallies = marks('votes', 'g[data-tally]');
      // The first circle keeps links away from the outermost ring, by six units.
      const discs = [...root.querySelectorAll('[data-stage-member]')].filter(isSeen).flatMap((element) => {
        const circle = element.querySelector('circle')?.getBoundingClientRect();
        if (circle === undefined) return [];
        const what = `n${element.getAttribute('data-stage-member')}`;
        return [{ what, x: circle.x + circle.width / 2, y: circle.y + circle.height / 2, radius: circle.width / 2 - 6 }];
      });

      const texts: { what: string; x: number; y: number; width: number; height: number }[] = [];
      const clipped: string[] = [];
      const small: string[] = [];
      const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
      for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
        const text = node.textContent?.trim() ?? '';
        const element = node.parentElement;
        if (text === '' || element === null || !isSeen(element)) continue;
        const range = document.createRange();
        range.selectNodeContents(node);
        const style = getComputedStyle(element);
        const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : 1;
        const size = Number.parseFloat(style.fontSize) * scale;
        if (size < smallest - 0.05) small.push(`${text}: ${size} px`);
        for (const rect of range.getClientRects()) {
          let visible = { left: rect.left, top: rect.top, right: rect.right, bottom: rect.bottom };
          let mayScroll = false;
          let endsInDots = false;
          for (let each: Element | null = element; each !== null && each !== root; each = each.parentElement) {
            const around = getComputedStyle(each);
            if (around.textOverflow === 'ellipsis') endsInDots = true;
            if (around.overflowX === 'visible' && around.overflowY === 'visible') continue;
            if (each instanceof SVGElement && !(each instanceof SVGSVGElement)) continue;
            if (around.overflowX === 'auto' || around.overflowY === 'auto' || around.overflowY === 'scroll') mayScroll = true;
            const box = each.getBoundingClientRect();
            visible = {
              left: Math.max(visible.left, box.left),
              top: Math.max(visible.top, box.top),
              right: Math.min(visible.right, box.right),
              bottom: Math.min(visible.bottom, box.bottom),
            };
          }
          visible = {
            left: Math.max(0, visible.left),
            top: Math.max(0, visible.top),
            right: Math.min(innerWidth, visible.right),
            bottom: Math.min(innerHeight, visible.bottom),
          };
          const lost = { x: rect.width - (visible.right - visible.left), y: rect.height - (visible.bottom - visible.top) };
          if (!mayScroll && !endsInDots && (lost.x > 1 || lost.y > 4))
            clipped.push(`${text}: ${lost.x.toFixed(1)} × ${lost.y.toFixed(1)} px`);
          if (visible.right > visible.left && visible.bottom > visible.top)
            texts.push({
              what: text,
              x: visible.left,
              y: visible.top,
              width: visible.right - visible.left,
              height: visible.bottom - visible.top,
            });
        }
      }
      for (const [size, text] of window.drawnFonts ?? []) if (size < smallest - 0.05) small.push(`${text} on a canvas: ${size} px`);
      const { scrollWidth, scrollHeight } = document.documentElement;
      const scrolls: string[] = [];
      if (scrollWidth > innerWidth) scrolls.push(`${scrollWidth} px wide`);
      if (scrollHeight > innerHeight) scrolls.push(`${scrollHeight} px high`);
      return { regions, targets, texts, cells, tallies, discs, clipped, small, scrolls };
    },
    { smallest },
  );
}

/** Pairs that share more than `air` in both directions. */
function overlaps(boxes: readonly Box[], air: number): string[] {
  return boxes.flatMap((a, i) =>
    boxes.slice(i + 1).flatMap((b) => {
      const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
      const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
      return width > air && height > air ? [`${a.what} and ${b.what} share ${width.toFixed(1)} × ${height.toFixed(1)} px`] : [];
    }),
  );
}

/** What lies on a member without being written in its middle. */
function onDiscs(discs: readonly Disc[], boxes: readonly Box[], air: number): string[] {
  return discs.flatMap((disc) =>
    boxes.flatMap((box) => {
      const middle = Math.hypot(box.x + box.width / 2 - disc.x, box.y + box.height / 2 - disc.y);
      if (middle < disc.radius * 0.6) return [];
      const nearest = Math.hypot(
        Math.max(box.x - disc.x, 0, disc.x - box.x - box.width),
        Math.max(box.y - disc.y, 0, disc.y - box.y - box.height),
      );
      return nearest < disc.radius - air ? [`${box.what} lies ${(disc.radius - nearest).toFixed(1)} px on ${disc.what}`] : [];
    }),
  );
}

function outside(boxes: readonly Box[], size: { readonly width: number; readonly height: number }): string[] {
  return boxes
    .filter(({ x, y, width, height }) => x < -0.5 || y < -0.5 || x + width > size.width + 0.5 || y + height > size.height + 0.5)
    .map(({ what }) => what);
}

/** What lacks room, by what ought to be. */
function lacksOf(
  seen: Seen,
  size: { readonly width: number; readonly height: number },
): Readonly<Record<string, readonly string[]>> {
  return {
    'the page does not scroll': seen.scrolls,
    'regions are inside the window': outside(seen.regions, size),
    'regions stand side by side': overlaps(seen.regions, 1),
    'what can be pressed stands side by side': overlaps(seen.targets, 1),
    'no text stands on another, or on an entry': overlaps([...seen.texts, ...seen.cells, ...seen.tallies], AIR),
    'labels stand beside their members': onDiscs(seen.discs, [...seen.texts, ...seen.cells], RING),
    'no text is cut off': seen.clipped,
    'every text can be read': seen.small,
  };
}

export async function expectRoom(
  page: Page,
  size: { readonly width: number; readonly height: number },
  smallest = SMALLEST,
): Promise<void> {
  let lacks: ReturnType<typeof lacksOf> = {};
  let before: string;
  do {
    before = JSON.stringify(lacks);
    await page.evaluate(() => Promise.allSettled(document.getAnimations().map((animation) => animation.finished)));
    const seen = await lookAround(page, smallest);
    expect(seen.texts.length, 'there is something to look at').toBeGreaterThan(12);
    lacks = lacksOf(seen, size);
    // What still moves into its place has another room the next time.
  } while (Object.values(lacks).some((each) => each.length > 0) && JSON.stringify(lacks) !== before);
  for (const [ought, lack] of Object.entries(lacks)) expect.soft(lack, ought).toEqual([]);
}

/**
 * Members, links, buttons and the line to type in that something covers: whoever aims at their middle hits it. Links cross each other, and
 * the nearest is hit: one place where that is the link itself is enough.
 */
export function coveredThings(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const covered: string[] = [];
    const isHit = (thing: Element, x: number, y: number) => {
      const hit = document.elementFromPoint(x, y);
      return hit !== null && (thing === hit || thing.contains(hit));
    };
    const members = document.querySelectorAll('[data-stage-member]');
    if (members.length === 0) covered.push('the cluster is not there');
    for (const member of members) {
      const circle = member.querySelector('circle')?.getBoundingClientRect() ?? member.getBoundingClientRect();
      const [x, y, r] = [circle.x + circle.width / 2, circle.y + circle.height / 2, circle.width * 0.3];
      const spots = [
        [0, 0],
        [r, 0],
        [-r, 0],
        [0, r],
        [0, -r],
      ] as const;
      if (!spots.every(([dx, dy]) => isHit(member, x + dx, y + dy))) covered.push(`n${member.getAttribute('data-stage-member')}`);
    }
    const lines = [...document.querySelectorAll('[data-link]')].map((link) => {
      const line = [...link.querySelectorAll('path')].at(-1);
      const matrix = line?.getScreenCTM();
      if (line === undefined || matrix == null) throw new Error('a link has no line');
      const points = Array.from({ length: 39 }, (_, i) =>
        line.getPointAtLength((line.getTotalLength() * (i + 1)) / 40).matrixTransform(matrix),
      );
      return { name: link.getAttribute('data-link'), points };
    });
    for (const { name, points } of lines) {
      const isFree = ({ x, y }: DOMPoint) =>
        document.elementFromPoint(x, y)?.closest('[data-link]') != null &&
        lines.every((other) => other.name === name || other.points.every((point) => Math.hypot(point.x - x, point.y - y) > 4));
      if (!points.some(isFree)) covered.push(`link ${name}`);
    }
    for (const thing of document.querySelectorAll('#root :is(button, input)')) {
      const box = thing.getBoundingClientRect();
      // What scrolls sideways is reached by scrolling.
      const mayScroll = thing.closest('[role="toolbar"], [role="log"]') !== null;
      if (mayScroll || !thing.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      if (!isHit(thing, box.x + box.width / 2, box.y + box.height / 2))
        covered.push(thing.getAttribute('aria-label') ?? thing.textContent ?? '');
    }
    return covered;
  });
}

/** Choices of an open menu that are outside the window, or under something. */
export function coveredChoices(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const choices = [...document.querySelectorAll('[role="menu"] button, [data-region="stage"] [role="toolbar"] button')];
    if (choices.length === 0) return ['no menu is open'];
    const isWhole = (choice: Element) => {
      const { left, right, top, bottom } = choice.getBoundingClientRect();
      const ends = [
        [left + 2, top + 2],
        [right - 2, bottom - 2],
      ] as const;
      return ends.every(([x, y]) => choice.contains(document.elementFromPoint(x, y)));
    };
    return choices.filter((choice) => !isWhole(choice)).map((choice) => choice.textContent ?? '');
  });
}
