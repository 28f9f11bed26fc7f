/** Writes a DOM tree as XML that compares well: one element on each line, sorted attributes and rounded numbers. */
import type { DisplayItem } from '../../../../../src/ui/components/image/displayList.ts';
import { escapeText, toSvg } from '../../../../../src/ui/components/image/svg.ts';

const INVISIBLE_ELEMENTS = '.visually-hidden, title';
const INVISIBLE_ATTRIBUTE = /^(role|tabindex|title|aria-(label|labelledby|describedby|description|haspopup|hidden))$/;

/** Rounds twice, so that a floating-point error cannot decide a tie. */
const round = (text: string) =>
  text.replace(/-?\d+\.\d{3,}(e-\d+)?/g, (digits) => String(Math.round(Math.round(Number(digits) * 1e6) / 1e4) / 100));

/** @param paintedOn what a canvas shows. An `<svg>` takes its place. */
export function markupOf(node: Node, paintedOn: (canvas: Element) => readonly DisplayItem[]): string {
  if (!(node instanceof Element)) return escapeText(node.textContent ?? '');
  if (node.matches(INVISIBLE_ELEMENTS)) return '';
  const attributes = [...node.attributes]
    .filter(({ name }) => !INVISIBLE_ATTRIBUTE.test(name))
    .map(({ name, value }) => ` ${name}="${escapeText(round(value))}"`)
    .sort()
    .join('');
  const tag = node.localName;
  if (tag === 'canvas') return `<svg xmlns="http://www.w3.org/2000/svg"${attributes}>\n${shapesOf(paintedOn(node))}\n</svg>`;
  const namespace = node.namespaceURI === node.parentElement?.namespaceURI ? '' : ` xmlns="${node.namespaceURI}"`;
  const children = [...node.childNodes].map((child) => markupOf(child, paintedOn)).filter((child) => child !== '');
  if (children.length === 0) return `<${tag}${namespace}${attributes}/>`;
  // Within a text, a line break would show as a space.
  const isText = node.closest('text, span') !== null || children.some((child) => !child.startsWith('<'));
  return [`<${tag}${namespace}${attributes}>`, ...children, `</${tag}>`].join(isText ? '' : '\n');
}

/** The lines of an exported image, without its root, title and background, and with only the first font of each list. */
function shapesOf(parts: readonly DisplayItem[]): string {
  const image = toSvg({ width: 1, height: 1, title: '', background: { hex: '', alpha: 0 }, parts }, [], 1);
  return image
    .split('\n')
    .slice(3, -2)
    .join('\n')
    .replace(/font-family="'?([^,'"]+)[^"]*"/g, 'font-family="$1 Variable"');
}
