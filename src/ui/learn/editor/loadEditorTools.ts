/** Lazy-loads the editor's tools: a chunk on a site, and a separate payload in the single file. */
import { assert } from '../../../base/index.ts';
import { SINGLE_FILE } from '../../../workers/index.ts';

export type EditorTools = typeof import('./tools/index.ts');

declare global {
  /** Set by `src/ui/app/singleFile/editorEntry.ts`. */
  var etcdscopeEditorTools: EditorTools | undefined;
}

export async function loadEditorTools(): Promise<EditorTools> {
  if (SINGLE_FILE === undefined) return await import('./tools/index.ts');
  await SINGLE_FILE.loadEditor?.();
  assert(globalThis.etcdscopeEditorTools !== undefined, 'this file has the editor');
  return globalThis.etcdscopeEditorTools;
}

/** False in a saved homework or lesson file. */
export function hasEditorTools(): boolean {
  return SINGLE_FILE === undefined || SINGLE_FILE.loadEditor !== undefined;
}
