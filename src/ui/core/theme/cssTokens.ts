/** Reads CSS custom properties (design tokens) for canvas drawing. Cached until the theme, mode, fonts or window size change. */
import { REM } from './pageScale.ts';
import { termHue } from './termHue.ts';

export interface Tokens {
  /** A token's value, e.g. `text('--text')`. '' if it is not defined. */
  text(name: `--${string}`): string;
  /** A length in CSS px, which includes the page's scale, e.g. `px('--fs-0')`. */
  px(name: `--${string}`): number;
  /** The page's scale, by which a script multiplies its own lengths. */
  scale(): number;
  /** A duration in ms. The minifier rewrites `220ms` as `.22s`. */
  ms(name: `--${string}`): number;
  /** Colour of a term's markers and lines. */
  termColour(term: number): string;
  /** Colour of a term's filled areas. Text on it is `--on-fill`. */
  termFill(term: number): string;
  /** `share` (0 … 1) of colour `a` over colour `b`; both as #rrggbb or #rgb. */
  mix(a: string, b: string, share: number): string;
  /** Width of `--font-ui` relative to Inter: 1, or more for a wider font. */
  fontWidthFactor(): number;
  /** Increases whenever the tokens may have changed. */
  version(): number;
  /** Clears the cache. */
  refresh(): void;
}

/** A typical stage label and its width in Inter, px. */
const SAMPLE = { text: 'pre-candidate cannot commit', font: '600 100px', width: 1431.6 } as const;

/** Reads tokens from `root`'s computed style. */
export function createTokens(root: HTMLElement): Tokens {
  const texts = new Map<string, string>();
  let widthFactor: number | undefined;
  let version = 0;
  let style: CSSStyleDeclaration | undefined;

  function text(name: `--${string}`): string {
    let value = texts.get(name);
    if (value === undefined) {
      style ??= getComputedStyle(root);
      value = style.getPropertyValue(name).trim();
      texts.set(name, value);
    }
    return value;
  }

  return {
    text,
    px: (name) => toPx(text(name), root),
    scale: () => scaleOf(root),
    ms: (name) => (Number.parseFloat(text(name)) || 0) * (text(name).endsWith('ms') ? 1 : 1000),
    termColour: (term) => (termHue(term) === 0 ? text('--text-2') : text(`--term-${termHue(term)}`)),
    termFill: (term) => text(`--term-fill-${termHue(term)}`),
    mix: mixColours,
    fontWidthFactor() {
      widthFactor ??= measureWidthFactor(text('--font-ui'));
      return widthFactor;
    },
    version: () => version,
    refresh() {
      texts.clear();
      widthFactor = undefined;
      style = undefined;
      version++;
    },
  };
}

/** A length in CSS px, as it applies to an element. A region may override the root element's tokens. */
export function lengthAt(element: Element, property: string): number {
  return toPx(getComputedStyle(element).getPropertyValue(property).trim(), element.ownerDocument.documentElement);
}

function toPx(length: string, root: HTMLElement): number {
  const value = Number.parseFloat(length) || 0;
  // Rounding removes the error of the root element's fractional font size.
  return length.endsWith('rem') ? Math.round(value * REM * scaleOf(root) * 100) / 100 : value;
}

/** Reads what `applyWindowSize` has written, without forcing a layout. */
function scaleOf(root: HTMLElement): number {
  return Number.parseFloat(root.style.fontSize) / REM || 1;
}

/** A font narrower than Inter gets the same space as Inter. */
function measureWidthFactor(family: string): number {
  // Skip measuring if possible: the first `measureText` costs as much as rendering a region.
  if ([...document.fonts].some((face) => face.family.includes('Inter') && face.status === 'loaded')) return 1;
  const context = document.createElement('canvas').getContext('2d');
  if (context === null) return 1;
  context.font = `${SAMPLE.font} ${family}`;
  return Math.max(1, context.measureText(SAMPLE.text).width / SAMPLE.width);
}

/** Mixes `share` of `a` over `b`, both #rrggbb or #rgb (the minifier shortens colours). Any other format returns `a`. */
export function mixColours(a: string, b: string, share: number): string {
  const left = parseColour(a);
  const right = parseColour(b);
  if (left === undefined || right === undefined) return a;
  const mixed = left.map((value, i) => Math.round(value * share + (right[i] ?? 0) * (1 - share)));
  return `#${mixed.map((value) => value.toString(16).padStart(2, '0')).join('')}`;
}

function parseColour(colour: string): readonly number[] | undefined {
  const digits = /^#([0-9a-f]{6}|[0-9a-f]{3})$/i.exec(colour)?.[1];
  if (digits === undefined) return undefined;
  const long = digits.length === 6 ? digits : digits.replace(/./g, '$&$&');
  return [0, 2, 4].map((at) => Number.parseInt(long.slice(at, at + 2), 16));
}
