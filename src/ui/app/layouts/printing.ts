/**
 * Prepares the page for printing. An open dialog is printed alone, over as many sheets as it needs. Otherwise the sheet gets the
 * window's size, and the browser scales it to the paper: no ResizeObserver runs during printing, so the regions cannot adapt.
 */
import './printing.css';

const MARGIN_PX = 32;

export function preparePrinting(): void {
  const selector = 'dialog[open][data-size]';
  const dialog = document.activeElement?.closest(selector) ?? [...document.querySelectorAll(selector)].at(-1);
  if (dialog === undefined) keepWindowLayout();
  else printAlone(dialog);
}

function printAlone(dialog: Element): void {
  for (const element of [document.body, dialog]) {
    element.toggleAttribute('data-prints-dialog', true);
    afterPrint(() => element.removeAttribute('data-prints-dialog'));
  }
  // A dark theme would print black sheets.
  const { dataset } = document.documentElement;
  const { theme } = dataset;
  dataset.theme = 'light';
  afterPrint(() => Object.assign(dataset, { theme }));
}

function keepWindowLayout(): void {
  const pageSize = new CSSStyleSheet();
  pageSize.replaceSync(`@page { size: ${innerWidth + 2 * MARGIN_PX}px ${innerHeight + 2 * MARGIN_PX}px; margin: ${MARGIN_PX}px }`);
  document.adoptedStyleSheets.push(pageSize);
  afterPrint(() => {
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== pageSize);
  });
  for (const sheet of document.styleSheets) {
    // The rules of another origin's sheet, such as a page translator's, cannot be read.
    if (sheet.href === null || sheet.href.startsWith(`${window.origin}/`)) freezeSizeQueries(sheet.cssRules);
  }
}

/** Media queries measure the paper, whatever `@page` says, so each is replaced by its result in the window. */
function freezeSizeQueries(rules: CSSRuleList): void {
  for (const rule of rules) {
    if (rule instanceof CSSGroupingRule) freezeSizeQueries(rule.cssRules);
    if (!(rule instanceof CSSMediaRule && /width|height/.test(rule.conditionText))) continue;
    const query = rule.media.mediaText;
    rule.media.mediaText = matchMedia(query).matches ? 'all' : 'not all';
    afterPrint(() => {
      rule.media.mediaText = query;
    });
  }
}

function afterPrint(undo: () => void): void {
  window.addEventListener('afterprint', undo, { once: true });
}
