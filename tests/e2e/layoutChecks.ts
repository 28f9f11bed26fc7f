/** Layout checks on the rendered page: overlaps, clipping, minimum font sizes and covered controls. */
import { expect, type Locator, type Page } from '@playwright/test';
import { whileVisible } from './fixtures.ts';

/** Allowed overlap, px: a line of text has space above and below its glyphs. */
const TOLERANCE = 4;
/** How far a corner of a text may reach into a member's ring, px. */
const RING_TOLERANCE = 0;
/** The minimum font size in px, normally and in presentation mode. */
const MIN_FONT_SIZE = 12;
export const MIN_PRESENTATION_FONT_SIZE = 16;

interface Box {
  readonly label: string;
  /** A member's role or value, which takes the place of a timer ring that is not drawn. */
  readonly isAttached?: boolean;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

interface Disc {
  readonly label: string;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

interface Measurements {
  readonly regions: readonly Box[];
  /** Buttons, inputs and sliders. */
  readonly targets: readonly Box[];
  readonly texts: readonly Box[];
  /** Entries of the small logs beside the members. */
  readonly cells: readonly Box[];
  /** Members with the rings around them. */
  readonly discs: readonly Disc[];
  /** Texts that an ancestor or the window clips. */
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

/** Records the font sizes of text drawn on canvases. */
export async function recordCanvasFonts(page: Page): Promise<void> {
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

function measure(page: Page, minFontSize: number): Promise<Measurements> {
  return page.evaluate(
    ({ smallest: minFontSize }) => {
      const boxOf = (label: string, { x, y, width, height }: DOMRect) => ({ label, x, y, width, height });
      const isVisible = (element: Element) => {
        if (element.closest('.visually-hidden, dialog:not([open])') !== null) return false;
        // Not the root element, which fixtures.ts makes transparent.
        for (let each = element; each.parentElement !== null; each = each.parentElement) {
          const style = getComputedStyle(each);
          if (style.opacity === '0' || style.visibility === 'hidden' || style.display === 'none') return false;
        }
        return true;
      };
      const root = document.getElementById('root');
      if (root === null) throw new Error('there is no page');
      const isScrolledIntoView = (element: Element) => {
        const { top, bottom } = element.getBoundingClientRect();
        for (let each = element.parentElement; each !== null; each = each.parentElement) {
          if (each.scrollHeight <= each.clientHeight || getComputedStyle(each).overflowY !== 'auto') continue;
          const box = each.getBoundingClientRect();
          if (top < box.top || bottom > box.bottom) return false;
        }
        return true;
      };
      const regions = [...root.querySelectorAll('[data-region]:not([data-region] *)')]
        .filter((element) => isVisible(element) && isScrolledIntoView(element))
        .map((element) => boxOf(element.getAttribute('data-region') ?? '', element.getBoundingClientRect()));
      // Annotation pins lie on the scrubber by design.
      const targets = [...root.querySelectorAll('button:not([data-mark]), input, [role="slider"], [data-wall] [role="button"]')]
        .filter((element) => isVisible(element) && isScrolledIntoView(element))
        .map((element) => boxOf(element.getAttribute('aria-label') ?? element.textContent ?? '', element.getBoundingClientRect()));

      const marks = (label: string, selector: string) =>
        [...root.querySelectorAll(`[data-stage-member] ${selector}`)]
          .filter(isVisible)
          .map((element, i) => boxOf(`${label} ${i}`, element.getBoundingClientRect()));
      const cells = marks('entry', 'g[data-fill]');
      // The first circle keeps links away from the outermost ring, by six units.
      const discs = [...root.querySelectorAll('[data-stage-member]')].filter(isVisible).flatMap((element) => {
        const circle = element.querySelector('circle')?.getBoundingClientRect();
        if (circle === undefined) return [];
        const label = `n${element.getAttribute('data-stage-member')}`;
        return [{ label, x: circle.x + circle.width / 2, y: circle.y + circle.height / 2, radius: circle.width / 2 - 6 }];
      });

      const texts: Box[] = [];
      const clipped: string[] = [];
      const small: string[] = [];
      const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
      for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
        const text = node.textContent?.trim() ?? '';
        const element = node.parentElement;
        if (text === '' || element === null || !isVisible(element)) continue;
        const range = document.createRange();
        range.selectNodeContents(node);
        const style = getComputedStyle(element);
        const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : 1;
        const size = Number.parseFloat(style.fontSize) * scale;
        if (size === 0) continue; // only for screen readers
        if (size < minFontSize - 0.05) small.push(`${text}: ${size} px`);
        // A line that ends in an ellipsis is reported twice: whole, and truncated.
        const isOneLine = style.textOverflow === 'ellipsis' && style.whiteSpace === 'nowrap';
        // A range's box ignores the `textLength` that narrows an SVG text.
        const isNarrowed = element.hasAttribute('textLength') && element.childNodes.length === 1;
        const lines = [...(isNarrowed ? element : range).getClientRects()].filter(
          ({ x, y }, i, all) => x !== all[i - 1]?.x || y !== all[i - 1]?.y,
        );
        for (const rect of lines.slice(0, isOneLine ? 1 : undefined)) {
          let visible = { left: rect.left, top: rect.top, right: rect.right, bottom: rect.bottom };
          let mayScroll = false;
          let hasEllipsis = false;
          for (let each: Element | null = element; each !== null && each !== root; each = each.parentElement) {
            const ancestorStyle = getComputedStyle(each);
            if (ancestorStyle.textOverflow === 'ellipsis') hasEllipsis = true;
            if (ancestorStyle.overflowX === 'visible' && ancestorStyle.overflowY === 'visible') continue;
            if (each instanceof SVGElement && !(each instanceof SVGSVGElement)) continue;
            if (ancestorStyle.overflowX === 'auto' || ancestorStyle.overflowY === 'auto' || ancestorStyle.overflowY === 'scroll')
              mayScroll = true;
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
          const clippedSize = { x: rect.width - (visible.right - visible.left), y: rect.height - (visible.bottom - visible.top) };
          if (!mayScroll && !hasEllipsis && (clippedSize.x > 1 || clippedSize.y > 4))
            clipped.push(`${text}: ${clippedSize.x.toFixed(1)} × ${clippedSize.y.toFixed(1)} px`);
          if (visible.right > visible.left && visible.bottom > visible.top)
            texts.push({
              isAttached: element.closest('[data-member-role], [data-member-value]') !== null,
              label: text,
              x: visible.left,
              y: visible.top,
              width: visible.right - visible.left,
              height: visible.bottom - visible.top,
            });
        }
      }
      for (const [size, text] of window.drawnFonts ?? [])
        if (size < minFontSize - 0.05) small.push(`${text} on a canvas: ${size} px`);
      const scrollWidth = Math.max(document.documentElement.scrollWidth, root.scrollWidth);
      const scrollHeight = Math.max(document.documentElement.scrollHeight, root.scrollHeight);
      const scrolls: string[] = [];
      if (scrollWidth > innerWidth) scrolls.push(`${scrollWidth} px wide`);
      if (scrollHeight > innerHeight) scrolls.push(`${scrollHeight} px high`);
      return { regions, targets, texts, cells, discs, clipped, small, scrolls };
    },
    { smallest: minFontSize },
  );
}

/** Pairs that share more than `air` in both directions. */
function overlaps(boxes: readonly Box[], tolerance: number): string[] {
  return boxes.flatMap((a, i) =>
    boxes.slice(i + 1).flatMap((b) => {
      const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
      const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
      return width > tolerance && height > tolerance
        ? [`${a.label} and ${b.label} share ${width.toFixed(1)} × ${height.toFixed(1)} px`]
        : [];
    }),
  );
}

/** Boxes that overlap a member, other than the label in its centre and the group letter on its rim. */
function onDiscs(discs: readonly Disc[], boxes: readonly Box[], tolerance: number): string[] {
  return discs.flatMap((disc) =>
    boxes.flatMap((box) => {
      const middle = Math.hypot(box.x + box.width / 2 - disc.x, box.y + box.height / 2 - disc.y);
      // A term's number is a text of its own, to the right of the centre.
      if (middle < disc.radius * (/^\d+$/.test(box.label) ? 0.75 : 0.6) || /^[A-Z]$/.test(box.label)) return [];
      const nearest = Math.hypot(
        Math.max(box.x - disc.x, 0, disc.x - box.x - box.width),
        Math.max(box.y - disc.y, 0, disc.y - box.y - box.height),
      );
      return nearest < (box.isAttached ? 0.8 : 1) * disc.radius - tolerance
        ? [`${box.label} lies ${(disc.radius - nearest).toFixed(1)} px on ${disc.label}`]
        : [];
    }),
  );
}

function outside(boxes: readonly Box[], size: { readonly width: number; readonly height: number }): string[] {
  return boxes
    .filter(({ x, y, width, height }) => x < -0.5 || y < -0.5 || x + width > size.width + 0.5 || y + height > size.height + 0.5)
    .map(({ label }) => label);
}

/** The violations of each layout rule. */
function violationsOf(
  measured: Measurements,
  size: { readonly width: number; readonly height: number },
): Readonly<Record<string, readonly string[]>> {
  return {
    'the page does not scroll': measured.scrolls,
    'regions are inside the window': outside(measured.regions, size),
    'regions do not overlap': overlaps(measured.regions, 1),
    'controls do not overlap': overlaps(measured.targets, 1),
    'texts and entries do not overlap': overlaps([...measured.texts, ...measured.cells], TOLERANCE).filter(
      (overlap) => !/^(\d+|…) and entry /.test(overlap), // a cell of a mini log contains its term
    ),
    'labels do not overlap members': onDiscs(measured.discs, [...measured.texts, ...measured.cells], RING_TOLERANCE),
    'no text is clipped': measured.clipped,
    'no text is too small': measured.small,
  };
}

export async function expectLayout(
  page: Page,
  size: { readonly width: number; readonly height: number },
  minFontSize = MIN_FONT_SIZE,
): Promise<void> {
  let violations: ReturnType<typeof violationsOf> = {};
  let before: string;
  do {
    before = JSON.stringify(violations);
    await page.evaluate(() => Promise.allSettled(document.getAnimations().map((animation) => animation.finished)));
    const measured = await measure(page, minFontSize);
    expect(measured.texts.length, 'the page has content').toBeGreaterThan(12);
    violations = violationsOf(measured, size);
    // Measure again while the violations change: something is still moving.
  } while (Object.values(violations).some((each) => each.length > 0) && JSON.stringify(violations) !== before);
  const broken = Object.entries(violations).filter(([, found]) => found.length > 0);
  expect.soft(Object.fromEntries(broken), 'broken layout rules').toEqual({});
}

/** The box that the ring is promised in every desktop window from 1280×600 up, px. */
const MIN_STAGE = { width: 420, height: 300 };

export async function expectSpaceForRing(page: Page): Promise<void> {
  const box = await page.locator('[data-region="stage"]').boundingBox();
  expect.soft(box?.width, 'the width of the stage').toBeGreaterThanOrEqual(MIN_STAGE.width);
  expect.soft(box?.height, 'the height of the stage').toBeGreaterThanOrEqual(MIN_STAGE.height);
}

/** Expects that these regions show all their content without scrolling. */
export async function expectUnscrolled(page: Page, regions: readonly string[]): Promise<void> {
  const scrolling = await page.evaluate(
    (names) =>
      names.filter((name) =>
        [...document.querySelectorAll(`[data-region="${name}"], [data-region="${name}"] > div`)].some(
          (box) => getComputedStyle(box).overflowY === 'auto' && box.scrollHeight > box.clientHeight + 2,
        ),
      ),
    regions,
  );
  expect.soft(scrolling, 'regions that scroll').toEqual([]);
}

/**
 * Members, links, buttons and inputs that a click at their centre would miss. Links cross each other, so one free point on a link
 * is enough.
 */
export function coveredControls(page: Page): Promise<string[]> {
  return whileVisible(page, () => findCoveredControls(page));
}

function findCoveredControls(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const covered: string[] = [];
    const isHit = (element: Element, x: number, y: number) => {
      const hit = document.elementFromPoint(x, y);
      return hit !== null && (element === hit || element.contains(hit));
    };
    const members = document.querySelectorAll('[data-stage-member]');
    if (members.length === 0) covered.push('the cluster is not there');
    for (const member of members) {
      const circle = member.querySelector('circle')?.getBoundingClientRect() ?? member.getBoundingClientRect();
      const x = circle.x + circle.width / 2;
      const y = circle.y + circle.height / 2;
      const r = circle.width * 0.3;
      const offsets = [
        [0, 0],
        [r, 0],
        [-r, 0],
        [0, r],
        [0, -r],
      ] as const;
      if (!offsets.every(([dx, dy]) => isHit(member, x + dx, y + dy))) covered.push(`n${member.getAttribute('data-stage-member')}`);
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
      const isClickable = ({ x, y }: DOMPoint) =>
        document.elementFromPoint(x, y)?.closest('[data-link]') != null &&
        lines.every((other) => other.name === name || other.points.every((point) => Math.hypot(point.x - x, point.y - y) > 4));
      if (!points.some(isClickable)) covered.push(`link ${name}`);
    }
    for (const element of document.querySelectorAll('#root :is(button, input)')) {
      const box = element.getBoundingClientRect();
      // Controls in a scrolling container are reached by scrolling.
      const mayScroll = element.closest('[role="toolbar"], [role="log"]') !== null;
      if (mayScroll || !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      if (!isHit(element, box.x + box.width / 2, box.y + box.height / 2))
        covered.push(element.getAttribute('aria-label') ?? element.textContent ?? '');
    }
    return covered;
  });
}

/** Items of an open menu that are outside the window or covered. */
export function coveredMenuItems(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const choices = [...document.querySelectorAll('[role^="menuitem"]')];
    if (choices.length === 0) return ['no menu is open'];
    const isUncovered = (choice: Element) => {
      const { left, right, top, bottom } = choice.getBoundingClientRect();
      const ends = [
        [left + 2, top + 2],
        [right - 2, bottom - 2],
      ] as const;
      return ends.every(([x, y]) => choice.contains(document.elementFromPoint(x, y)));
    };
    return choices.filter((choice) => !isUncovered(choice)).map((choice) => choice.textContent ?? '');
  });
}

/** The number of lines that a scrolling box has room for. */
export function lineCountOf(list: Locator): Promise<number> {
  return list.evaluate((box) => Math.floor(box.clientHeight / Number.parseFloat(getComputedStyle(box).lineHeight)));
}
