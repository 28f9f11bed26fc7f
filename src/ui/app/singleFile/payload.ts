/** The contents of the single file. It stores them as JSON, gzipped and in base64, in the element `#payload`. */
export interface Payload {
  /** The file's own text around its two payloads. The DOM is no source for it, because browser extensions change the DOM. */
  readonly shell: readonly [before: string, between: string, after: string];
  /** The page, with its workers and fonts. */
  readonly script: string;
  readonly style: string;
  /** The guide's pages and the licences as HTML, by their paths on a site. `?file=PATH` shows one. */
  readonly documents: Readonly<Record<string, string>>;
}

/** The editor's payload comes first, so that a truncated file is noticed when it opens. */
export function fileText([before, between, after]: Payload['shell'], packedEditor: string, packedPage: string): string {
  return before + packedEditor + between + packedPage + after;
}
