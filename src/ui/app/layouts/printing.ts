/**
 * Prepares the page for printing. An open dialog is printed alone, over as many sheets as it needs. Otherwise the page keeps the
 * window's layout, and is scaled to fit one sheet: no ResizeObserver runs during printing, so the regions cannot adapt.
 */
import './printing.css';

const MARGIN_PX = 32;

const VIEWPORT_LENGTH = /(\d*\.?\d+)[dsl]?v([wh])\b/g;
const DECLARATION = /([\w-]+):([^;!]+)/g;

export function preparePrinting(): void {
  const selector = 'dialog[open][data-size]';
  const dialog = document.activeElement?.closest(selector) ?? [...document.querySelectorAll(selector)].at(-1);
  if (dialog === undefined) keepWindowLayout();
  else printAlone(dialog);
}

function printAlone(dialog: Element): void {
  markWhilePrinting(document.body, 'data-prints-dialog');
  markWhilePrinting(dialog, 'data-prints-dialog');
  // A dark theme would print black sheets.
  const { dataset } = document.documentElement;
  const { theme } = dataset;
  dataset.theme = 'light';
  afterPrint(() => Object.assign(dataset, { theme }));
}

function keepWindowLayout(): void {
  const sizes = new CSSStyleSheet();
  sizes.replaceSync(`
    @page { size: ${innerWidth + 2 * MARGIN_PX}px ${innerHeight + 2 * MARGIN_PX}px; margin: ${MARGIN_PX}px }
    body { --window-width: ${innerWidth}px; --window-height: ${innerHeight}px; --sheet-height: 100vh }
  `);
  document.adoptedStyleSheets.push(sizes);
  afterPrint(() => {
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== sizes);
  });
  markWhilePrinting(document.documentElement, 'data-prints-window');
  // The adopted sheet is not among these, so its `vh` still measures the paper.
  for (const sheet of document.styleSheets) {
    // The rules of another origin's sheet, such as a page translator's, cannot be read.
    if (sheet.href === null || sheet.href.startsWith(`${window.origin}/`)) freezeRules(sheet.cssRules);
  }
}

/** Viewport units would measure the paper, so each is replaced by its result in the window. */
function freezeRules(rules: CSSRuleList): void {
  for (const rule of rules) {
    if ('cssRules' in rule && rule.cssRules instanceof CSSRuleList) freezeRules(rule.cssRules);
    if ('style' in rule && rule.style instanceof CSSStyleDeclaration) freezeViewportUnits(rule.style);
  }
}

function freezeViewportUnits(style: CSSStyleDeclaration): void {
  // Iterating over `style` would give only longhands, which are empty if their shorthand contains `var()`.
  for (const [, property = '', value = ''] of style.cssText.matchAll(DECLARATION)) {
    const frozen = value.replace(VIEWPORT_LENGTH, (_, percent: string, axis: string) => {
      const windowPx = axis === 'w' ? innerWidth : innerHeight;
      return `${(Number(percent) * windowPx) / 100}px`;
    });
    if (frozen === value) continue;
    const priority = style.getPropertyPriority(property);
    style.setProperty(property, frozen, priority);
    afterPrint(() => style.setProperty(property, value, priority));
  }
}

function markWhilePrinting(element: Element, attribute: string): void {
  element.toggleAttribute(attribute, true);
  afterPrint(() => element.removeAttribute(attribute));
}

function afterPrint(undo: () => void): void {
  window.addEventListener('afterprint', undo, { once: true });
}
