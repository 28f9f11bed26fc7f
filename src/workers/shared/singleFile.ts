/** What the loader of the single file (`src/ui/app/singleFile/loader.ts`) hands to the page. */
export interface SingleFile {
  /** The file's own source text, without an assignment. */
  readonly html: string;
}

declare global {
  var etcdscopeFile: SingleFile | undefined;
}

/** Undefined on a site. */
export const SINGLE_FILE: SingleFile | undefined = globalThis.etcdscopeFile;
