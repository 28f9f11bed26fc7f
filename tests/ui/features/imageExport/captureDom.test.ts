// @vitest-environment happy-dom
/** The order in which an exported image paints its boxes. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { type CaptureContext, captureDom } from '../../../../src/ui/features/imageExport/captureDom.ts';

it.each([
  ['above a later row', '', ['#0000ff', '#ff0000']],
  ['inside its stacking context', 'isolation: isolate', ['#ff0000', '#0000ff']],
])('paints a box with a z-index %s', (_, rowStyle, colours) => {
  document.body.innerHTML = `
    <style>* { opacity: 1; visibility: visible; z-index: auto; content: none }</style>
    <div style="${rowStyle}"><i style="position: absolute; z-index: 4; background-color: rgb(255, 0, 0)"></i></div>
    <div><i style="position: relative; background-color: rgb(0, 0, 255)"></i></div>`.replace(/\n */g, '');
  onTestFinished(() => document.body.replaceChildren());
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, 0, 10, 10));
  const context = { recorders: new WeakMap() } as CaptureContext; // there is no text to measure
  const fills = captureDom(document.body, context).flatMap((item) => (item.type === 'shape' && item.fill ? item.fill.hex : []));
  expect([...new Set(fills)]).toEqual(colours);
});
