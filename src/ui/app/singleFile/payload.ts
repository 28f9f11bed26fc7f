/** The contents of the single file. It stores them as JSON, gzipped and in base64, in the element `#payload`. */
export interface Payload {
  /** The file's own text before and after the payload. The DOM is no source for it, because browser extensions change the DOM. */
  readonly shell: readonly [before: string, after: string];
  /** The page, with its workers and fonts. */
  readonly script: string;
  readonly style: string;
  /** The guide's pages and the licences as HTML, by their paths on a site. `?file=PATH` shows one. */
  readonly documents: Readonly<Record<string, string>>;
}
