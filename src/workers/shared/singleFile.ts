/** The global that the single file's loader (`src/ui/app/singleFile/loader.ts`) sets for the page. */
export interface SingleFile {
  /** The file's own source text, without an assignment. */
  readonly html: string;
  /** Unpacks and runs the script of the lesson editor's tools, once. A saved homework or lesson file lacks it. */
  readonly loadEditor?: () => Promise<void>;
}

declare global {
  var etcdscopeFile: SingleFile | undefined;
}

/** Undefined on a site. */
export const SINGLE_FILE: SingleFile | undefined = globalThis.etcdscopeFile;
