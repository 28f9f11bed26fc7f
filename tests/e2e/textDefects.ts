/** Finds text that overlaps other text or a control, is squeezed, or is clipped without a sign. Text on a canvas is not seen. */

interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** The range that an ancestor leaves visible along one axis. */
interface Clip {
  readonly element: Element;
  readonly axis: 'x' | 'y';
  readonly from: number;
  readonly to: number;
  readonly hasSign: boolean;
}

interface Item {
  readonly element: Element;
  /** Undefined: it is a control. */
  readonly text: Node | undefined;
  readonly box: Box;
  /** A popup, or an opaque fixed or sticky element, is meant to cover others. So only items of the same layer are compared. */
  readonly layer: Element;
}

/**
 * Runs in the page, in one pass over the DOM. The signs of clipping are an ellipsis, a mask, scroll shadows, and `data-says-more`
 * on a container whose hidden content is counted beside it. A scrollbar is none, because many systems hide it.
 */
export function findTextDefects(): string[] {
  /** A skip link and a region's heading are shown over the page while they have the focus. */
  const LABELS = '[data-region="summary"] a, [data-heading]';
  const POPUPS = `dialog, [role="dialog"], [role="menu"], [role="tooltip"], [data-toasts] [data-tone], ${LABELS}`;
  const CONTROLS = 'button, input, select, textarea, summary';
  const TOLERANCE_PX = 2;
  /** Text that is drawn at less than this share of its natural width is squeezed. */
  const MIN_WIDTH_RATIO = 0.95;
  const defects = new Set<string>();
  /** Containers that have been reported for clipping. */
  const reported = new Set<Element>();
  const items: Item[] = [];
  const range = document.createRange();

  function describe(element: Element, text?: Node): string {
    const words = (text?.textContent ?? element.ariaLabel ?? element.textContent ?? '').trim().slice(0, 40);
    return `${text ? '' : 'control '}"${words}" in ${element.closest('[data-region]')?.getAttribute('data-region') ?? 'the page'}`;
  }

  function clipsOf(element: Element, style: CSSStyleDeclaration): Clip[] {
    const isInline = style.display === 'contents' || (style.display === 'inline' && element instanceof HTMLElement);
    if (style.overflow === 'visible' || isInline) return [];
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const saysMore = element.hasAttribute('data-says-more');
    const shadowAxis = style.backgroundAttachment.includes('local') && (style.backgroundImage.includes('to right') ? 'x' : 'y');
    const hasSign = saysMore || style.maskImage !== 'none' || style.webkitLineClamp !== 'none';
    // A flex or grid container draws no ellipsis.
    const hasEllipsis = style.textOverflow === 'ellipsis' && !/flex|grid/.test(style.display);
    // The rows that count hidden content lie over the scroll padding.
    const inset = saysMore ? Number.parseFloat(style.scrollPaddingTop) || 0 : 0;
    const clips: Clip[] = [];
    if (style.overflowX !== 'visible')
      clips.push({ element, axis: 'x', from: left, to: right, hasSign: hasSign || hasEllipsis || shadowAxis === 'x' });
    if (style.overflowY !== 'visible')
      clips.push({ element, axis: 'y', from: top + inset, to: bottom - inset, hasSign: hasSign || shadowAxis === 'y' });
    return clips;
  }

  /** Adds the visible part of an item. @param clips from the innermost */
  function add(item: Item, clips: readonly Clip[]): void {
    const { left, top, right, bottom } = item.box;
    const box = { left, top, right, bottom };
    for (const { element, axis, from, to, hasSign } of clips) {
      const [start, end] = axis === 'x' ? (['left', 'right'] as const) : (['top', 'bottom'] as const);
      if (item.text && !hasSign && !reported.has(element) && Math.max(from - box[start], box[end] - to) > TOLERANCE_PX) {
        reported.add(element);
        defects.add(
          `clipped text: ${describe(item.element, item.text)}, by ${[element.localName, ...element.classList].join('.')}`,
        );
      }
      box[start] = Math.max(box[start], from);
      box[end] = Math.min(box[end], to);
      if (box[end] <= box[start]) return;
    }
    items.push({ ...item, box });
  }

  /** The factor by which an element narrows its text. */
  function widthRatio(element: Element, style: CSSStyleDeclaration): number {
    const textLength = element.getAttribute('textLength');
    if (element instanceof SVGTextContentElement && textLength !== null) {
      element.removeAttribute('textLength');
      const naturalLength = element.getComputedTextLength();
      element.setAttribute('textLength', textLength);
      return Number(textLength) / naturalLength;
    }
    if (style.transform === 'none') return 1;
    const { a, b, c, d } = new DOMMatrix(style.transform);
    return Math.hypot(a, b) / Math.hypot(c, d);
  }

  function addText(text: Node, element: Element, style: CSSStyleDeclaration, layer: Element, clips: readonly Clip[]): void {
    const length = text.textContent?.trimEnd().length ?? 0;
    if (length === 0 || style.fontSize === '0px') return;
    range.setStart(text, 0);
    range.setEnd(text, length);
    const lines = [...range.getClientRects()].filter(({ width }) => width > 0);
    const rowCount = new Set(lines.map(({ top }) => top)).size;
    if (rowCount >= 3 && length / rowCount < 3) defects.add(`squeezed text: ${describe(element, text)}`);
    // The top and bottom of a line are blank.
    for (const { left, right, top, bottom, height } of lines)
      add({ element, text, layer, box: { left, right, top: top + height / 6, bottom: bottom - height / 6 } }, clips);
  }

  /** @param positionedClips those that also apply to an absolutely positioned element */
  function visit(element: Element, parentLayer: Element, parentClips: readonly Clip[], positionedClips: readonly Clip[]): void {
    const isControl = element.matches(CONTROLS);
    if (!isControl && !element.hasChildNodes()) return;
    const style = getComputedStyle(element);
    if (style.display === 'none' || style.opacity === '0' || style.clipPath === 'inset(50%)') return;
    if (element.matches('details:not([open]) > :not(summary)')) return;
    const { position } = style;
    const isOpaque = style.backgroundColor.startsWith('rgb(');
    const layer = (isOpaque && (position === 'fixed' || position === 'sticky')) || element.matches(POPUPS) ? element : parentLayer;
    const outer = position === 'fixed' ? viewport : position === 'absolute' ? positionedClips : parentClips;
    const clips = [...clipsOf(element, style), ...outer];
    const isVisible = style.visibility === 'visible';
    // An empty, transparent button only makes the text under it clickable.
    const isHitArea = element.matches('button:empty:not([data-label])') && !isOpaque;
    if (isVisible && isControl && !isHitArea) add({ element, text: undefined, layer, box: element.getBoundingClientRect() }, outer);
    if (isVisible && widthRatio(element, style) < MIN_WIDTH_RATIO && element.textContent?.trim())
      defects.add(`squeezed text: ${describe(element, element)}`);
    for (const child of element.childNodes) {
      if (child instanceof Element) visit(child, layer, clips, position === 'static' ? positionedClips : clips);
      else if (isVisible && child instanceof Text) addText(child, element, style, layer, clips);
    }
  }

  function overlap(a: Item, b: Item): boolean {
    if (a.layer !== b.layer || a.text === b.text) return false;
    const width = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
    const height = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top);
    const isLabel = (!a.text && a.element.contains(b.element)) || (!b.text && b.element.contains(a.element));
    return Math.min(width, height) > TOLERANCE_PX && !isLabel;
  }

  const { body } = document;
  const viewport: readonly Clip[] = [
    { element: body, axis: 'x', from: 0, to: innerWidth, hasSign: false },
    { element: body, axis: 'y', from: 0, to: innerHeight, hasSign: false },
  ];
  visit(body, body, viewport, viewport);
  items.sort((a, b) => a.box.top - b.box.top);
  for (const [at, a] of items.entries())
    for (const b of items.slice(at + 1)) {
      if (b.box.top >= a.box.bottom) break;
      if (overlap(a, b)) defects.add(`overlapping text: ${describe(a.element, a.text)} and ${describe(b.element, b.text)}`);
    }
  return [...defects];
}
