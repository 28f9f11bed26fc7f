/** Lazy-loads the editor's tools: a chunk on a site, and a separate payload in the single file. */
export type EditorTools = typeof import('./tools/index.ts');

export function loadEditorTools(): Promise<EditorTools> {
  return import('./tools/index.ts');
}

/** False in a saved homework or lesson file. */
export function hasEditorTools(): boolean {
  return true;
}
