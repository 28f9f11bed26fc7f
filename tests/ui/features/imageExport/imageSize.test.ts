// @vitest-environment happy-dom
/** An image grows until its regions need no scrolling. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { enlargeIfCut } from '../../../../src/ui/features/imageExport/imageSize.ts';

/** The final size of an image with a scrolling region, whose box is half as high as the image. */
function sizeWith(region: string, contentHeight: number): string {
  const iframe = { width: '1280', height: '720', contentDocument: document } as HTMLIFrameElement;
  document.body.innerHTML = `<main><section data-region="${region}" style="overflow: auto"></section></main>`;
  onTestFinished(() => document.body.replaceChildren());
  vi.spyOn(Element.prototype, 'scrollHeight', 'get').mockReturnValue(contentHeight);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockImplementation(() => Number(iframe.height) / 2);
  while (enlargeIfCut(iframe));
  return `${iframe.width}×${iframe.height}`;
}

it.each([
  ['log', 360, '1280×720'],
  ['log', 420, '1536×864'],
  ['log', 9_000, '1920×1080'],
  ['changes', 9_000, '1280×720'],
])('%s with %i px of content gives %s', (region, contentHeight, size) => {
  expect(sizeWith(region, contentHeight)).toBe(size);
});
