/** Exports an image as SVG, and reads its texts as a browser lays them out. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { openShare } from './navigation.ts';

export async function openImageExport(page: Page): Promise<void> {
  await openShare(page);
  await page.getByRole('button', { name: /^(Export image|导出图片)$/ }).click();
}

/** Saves the image that the open dialog shows. */
export async function saveSvg(page: Page): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: /SVG$/ }).click()]);
  return readFile(await download.path(), 'utf8');
}

export interface ImageTexts {
  readonly texts: readonly string[];
  /** Names each text that overlaps another, or that a clip path or the image's edge cuts. */
  readonly defects: readonly string[];
}

/** Opens the image in a tab of its own, with its embedded fonts. */
export async function readImageTexts(page: Page, svg: string): Promise<ImageTexts> {
  const viewer = await page.context().newPage();
  await viewer.route('**/image.svg', (route) => route.fulfill({ contentType: 'image/svg+xml', body: svg }));
  await viewer.goto('./image.svg');
  const result = await viewer.evaluate(measureTexts);
  await viewer.close();
  return result;
}

async function measureTexts(): Promise<ImageTexts> {
  await Promise.all([...document.fonts].map((face) => face.load()));
  // A text without a fill is the halo of another.
  const lines = [...document.querySelectorAll('text:not([fill="none"])')].map((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    // The letters take only the middle of their line.
    return { element, text: element.textContent, box: new DOMRect(x, y + 0.25 * height, width, 0.55 * height) };
  });
  const commonWidth = (a: DOMRect, b: DOMRect) => Math.min(a.right, b.right) - Math.max(a.left, b.left);
  const commonHeight = (a: DOMRect, b: DOMRect) => Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  const image = document.documentElement.getBoundingClientRect();
  const clips = [...document.querySelectorAll<SVGPathElement>('clipPath > path')].map((path) => {
    const group = path.parentElement?.nextElementSibling;
    // A path has a box only where it is drawn.
    document.documentElement.append(path);
    return { group, box: path.getBoundingClientRect() };
  });
  const defects = lines.flatMap(({ element, text, box }, at) => {
    // Kerning moves a full stop a little below the letter before it.
    const tolerance = 0.2 * box.height;
    const bounds = [image, ...clips.filter(({ group }) => group?.contains(element)).map((clip) => clip.box)];
    const isCut = bounds.some(
      (each) => Math.max(box.width - commonWidth(box, each), box.height - commonHeight(box, each)) > tolerance,
    );
    const overlapping = lines
      .slice(at + 1)
      .filter((other) => Math.min(commonWidth(box, other.box), commonHeight(box, other.box)) > tolerance);
    return [...(isCut ? [`"${text}" is cut`] : []), ...overlapping.map((other) => `"${text}" overlaps "${other.text}"`)];
  });
  return { texts: lines.map(({ text }) => text), defects };
}

/** The texts that these regions show on the page, apart from their controls. */
export function shownTexts(page: Page, regions: readonly string[]): Promise<readonly string[]> {
  const selector = regions.map((region) => `[data-region="${region}"]`).join();
  return page.locator(selector).evaluateAll((elements) => {
    const isShown = (element: Element) =>
      element.checkVisibility({ visibilityProperty: true }) && element.closest('.visually-hidden, [data-action], title') === null;
    return elements
      .flatMap((region) => [...region.querySelectorAll('*')].filter(isShown))
      .flatMap((element) => [...element.childNodes].flatMap((node) => (node instanceof Text ? node.data.trim() : [])))
      .filter((text) => text !== '');
  });
}
