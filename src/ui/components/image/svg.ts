/** Serializes a display list as a self-contained SVG file, with embedded fonts and no external references. */
import { type Colour, type DisplayItem, type DisplayList, type Font, formatPx, type Matrix, type Stroke } from './displayList.ts';

export interface EmbeddedFont {
  /** The CSS `font-family` name. */
  readonly family: string;
  readonly weight: string;
  /** base64 of a woff2 file. */
  readonly data: string;
}

/** @param outputWidth the SVG's width in px. The content scales through its `viewBox`. */
export function toSvg(
  { width, height, background, parts, title }: DisplayList,
  fonts: readonly EmbeddedFont[],
  outputWidth: number,
): string {
  const used = JSON.stringify(parts);
  const usedFonts = fonts.filter(({ family }) => used.includes(family));
  const style = usedFonts.map(
    ({ family, weight, data }) =>
      `@font-face{font-family:"${plainFamily(family)}";font-weight:${weight};src:url(data:font/woff2;base64,${data}) format("woff2")}`,
  );
  let clips = 0;

  function write(part: DisplayItem): string {
    const transform = attribute('transform', transformOf(part.matrix));
    switch (part.type) {
      case 'shape':
        return `<path${transform} d="${part.d}"${paintAttributes(part)}/>`;
      case 'text': {
        const anchor = part.anchor === 'start' ? '' : ` text-anchor="${part.anchor}"`;
        const position = ` x="${formatPx(part.x)}" y="${formatPx(part.y)}"`;
        return `<text${transform}${position}${anchor}${fontAttributes(part.font)}${paintAttributes(part)}>${escapeText(part.text)}</text>`;
      }
      case 'clipped': {
        if (part.parts.length === 0) return '';
        const id = `clip${++clips}`;
        return `<clipPath id="${id}"><path${transform} d="${part.d}"/></clipPath><g clip-path="url(#${id})">\n${part.parts.map(write).join('\n')}\n</g>`;
      }
    }
  }

  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${outputWidth}" height="${Math.round((height / width) * outputWidth)}" viewBox="0 0 ${formatPx(width)} ${formatPx(height)}" text-rendering="geometricPrecision" role="img">`,
    `<title>${escapeText(title)}</title>`,
    ...(style.length === 0 ? [] : [`<style>${style.join('')}</style>`]),
    `<rect width="${formatPx(width)}" height="${formatPx(height)}"${paint('fill', background)}/>`,
    ...parts.map(write),
    '</svg>\n',
  ].join('\n');
}

/** Escapes text for XML and drops the characters that XML forbids. */
export function escapeText(text: string): string {
  const valid = text.replace(/[^\t\n\r\x20-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '');
  return valid.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
}

function attribute(name: string, value: string): string {
  return value === '' ? '' : ` ${name}="${value}"`;
}

function transformOf([a, b, c, d, e, f]: Matrix): string {
  if (a !== 1 || b !== 0 || c !== 0 || d !== 1)
    return `matrix(${[a, b, c, d].map(formatCoefficient).join(' ')} ${formatPx(e)} ${formatPx(f)})`;
  return e === 0 && f === 0 ? '' : `translate(${formatPx(e)} ${formatPx(f)})`;
}

function formatCoefficient(value: number): string {
  return String(Number(value.toFixed(5)));
}

function paintAttributes({ fill, stroke }: { readonly fill: Colour | undefined; readonly stroke: Stroke | undefined }): string {
  return `${fill === undefined ? ' fill="none"' : paint('fill', fill)}${stroke === undefined ? '' : strokeAttributes(stroke)}`;
}

function paint(name: 'fill' | 'stroke', { hex, alpha }: Colour): string {
  return ` ${name}="${hex}"${alpha === 1 ? '' : ` ${name}-opacity="${formatPx(alpha)}"`}`;
}

function strokeAttributes({ colour, width, dash, cap, join }: Stroke): string {
  return [
    paint('stroke', colour),
    ` stroke-width="${formatPx(width)}"`,
    dash.length === 0 ? '' : ` stroke-dasharray="${dash.map(formatPx).join(' ')}"`,
    cap === 'butt' ? '' : ` stroke-linecap="${cap}"`,
    join === 'miter' ? '' : ` stroke-linejoin="${join}"`,
  ].join('');
}

function fontAttributes({ family, size, weight, spacing }: Font): string {
  const families = [...new Set(family.split(',').map((name) => plainFamily(name.trim().replaceAll('"', ''))))];
  const named = families.map((name) => (/^[\w-]+$/.test(name) ? name : `'${name}'`)).join(', ');
  const fonts = spacing === 0 ? '' : ` letter-spacing="${formatPx(spacing)}"`;
  return ` font-family="${named}" font-size="${formatPx(size)}"${weight === '400' ? '' : ` font-weight="${weight}"`}${fonts}`;
}

/** Drops the suffix "Variable": programs that ignore embedded fonts look for an installed font, whose name lacks it. */
function plainFamily(family: string): string {
  return family.replace(/ Variable$/, '');
}
