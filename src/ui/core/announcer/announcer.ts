/**
 * The page's one queue of announcements for screen readers. Each is a plain string, which is written into a live region as one
 * paragraph. The state is per module, like the document that the regions are in.
 */

/** The delay before each announcement; ms. A move of the focus interrupts speech, so it must come first. */
const SPACING_MS = 200;
/** A headline is announced once it has stood this long; ms. */
const HEADLINE_DELAY_MS = 500;
/** An announcement is removed after this time, so that a user who reads the page does not meet it again; ms. */
const LIFETIME_MS = 3000;

/** The large line and the small line. */
type HeadlineLines = readonly [statement: string, reason: string];
const NO_HEADLINE: HeadlineLines = ['', ''];

/** The page's region, then those of the open dialogs. A modal dialog makes all regions before its own inert. */
let regions: readonly HTMLElement[] = [];
let queue: string[] = [];
/** The texts that are queued or still in a region, oldest first. */
let recent: string[] = [];
let queueTimer: ReturnType<typeof setTimeout> | undefined;
let headline = NO_HEADLINE;
let announcedHeadline = NO_HEADLINE;
let headlineTimer: ReturnType<typeof setTimeout> | undefined;

/** Queues a text, unless it is empty or the page has no region. */
export function announce(text: string): void {
  if (text === '' || regions.length === 0) return;
  queue.push(text);
  recent.push(text);
  queueTimer ??= setTimeout(writeNext, SPACING_MS);
}

function writeNext(): void {
  const paragraph = document.createElement('p');
  paragraph.textContent = queue.shift() ?? '';
  regions.at(-1)?.append(paragraph);
  const texts = recent;
  setTimeout(() => {
    paragraph.remove();
    texts.shift();
  }, LIFETIME_MS);
  queueTimer = queue.length > 0 ? setTimeout(writeNext, SPACING_MS) : undefined;
}

/** Announces the headline, unless another replaces it soon. It waits while a dialog is open. */
export function announceHeadline(statement: string, reason: string): void {
  headline = [statement, reason];
  scheduleHeadline();
}

function scheduleHeadline(): void {
  clearTimeout(headlineTimer);
  if (regions.length === 1) headlineTimer = setTimeout(queueHeadline, HEADLINE_DELAY_MS);
}

/** Leaves out a line that has not changed, or that another kind of announcement has just said. */
function queueHeadline(): void {
  const newLines = headline.filter((line, i) => line !== announcedHeadline[i] && !recent.includes(line));
  announcedHeadline = headline;
  announce(joinSentences(newLines));
}

/** Joins texts so that a voice pauses between them. */
export function joinSentences(texts: readonly string[]): string {
  const sentences = texts.map((text) => text.trim()).filter((text) => text !== '');
  const isOpenEnded = (text: string, i: number): boolean => i < sentences.length - 1 && !/[.!?:;,。！？：；，…][”）)]?$/.test(text);
  return sentences.map((text, i) => (isOpenEnded(text, i) ? `${text}.` : text)).join(' ');
}

/** Adds a live region, and returns a function that removes it. */
export function attachRegion(region: HTMLElement): () => void {
  regions = [...regions, region];
  scheduleHeadline();
  return () => {
    regions = regions.filter((other) => other !== region);
    scheduleHeadline();
    if (regions.length === 0) reset();
  };
}

function reset(): void {
  clearTimeout(queueTimer);
  queueTimer = undefined;
  queue = [];
  recent = [];
  headline = NO_HEADLINE;
  announcedHeadline = NO_HEADLINE;
}
