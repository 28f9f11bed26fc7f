// @vitest-environment happy-dom
/** The first paint's JSX runtime creates SVG and HTML elements as React does. */
import { expect, it } from 'vitest';
import { jsx } from '../../../src/ui/app/firstPaint/staticJsxRuntime.ts';

it('creates each tag in its namespace', () => {
  for (const tag of ['svg', 'text', 'rect', 'polygon', 'clipPath']) expect(jsx(tag, {}), tag).toBeInstanceOf(SVGElement);
  for (const tag of ['div', 'header']) expect(jsx(tag, {}), tag).toBeInstanceOf(HTMLElement);
});

it('hyphenates only presentation attributes', () => {
  expect(jsx('text', { className: 'a', fillOpacity: 0.5, textLength: 9 })).toHaveProperty(
    'outerHTML',
    '<text class="a" fill-opacity="0.5" textLength="9"></text>',
  );
});
