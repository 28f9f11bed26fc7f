/**
 * Requests the chunks that the URL and the language call for while the main bundle loads. It would discover them one after another.
 */
import { browserLanguage, parseSettings } from '../../core/stores/settings.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { initialRunSource } from '../initialRunSource.ts';
import { linkKindOf } from '../openingNotice.ts';
import { readUrlParams, resumesStoredRun } from '../urlParams.ts';

/** @param table each chunk's files (`scripts/build/preloadTable.ts`) */
export function preloadChunks(table: Readonly<Record<string, readonly string[]>>): void {
  for (const file of new Set(neededChunks().flatMap((name) => table[name] ?? []))) {
    const kind = file.endsWith('.css') ? { rel: 'preload', as: 'style' } : { rel: 'modulepreload' };
    document.head.append(Object.assign(document.createElement('link'), kind, { crossOrigin: '', href: file }));
  }
}

function neededChunks(): readonly string[] {
  const params = readUrlParams(window.location.search);
  const { embed, contentLink } = params;
  const source = initialRunSource(window.location, resumesStoredRun(params));
  const names: string[] = [embed?.language ?? parseSettings(WEB_STORAGE.settings.read()).language ?? browserLanguage()];
  if (source !== undefined) names.push('autosave');
  // The lessons' chunk has the run format, and shows a run's annotations.
  if (source?.link !== undefined) names.push('lessons');
  if (contentLink !== undefined && contentLink.kind !== 'logs' && contentLink.kind !== 'practice') {
    const { kind, id } = contentLink;
    names.push('lessons', kind === 'lab' ? kind : `${kind}s/${id.toLowerCase()}`);
  }
  if (linkKindOf(window.location) === 'assignment') names.push('lessons', 'openDocument', 'TaskListDialog', 'AssignmentBar');
  return names;
}
