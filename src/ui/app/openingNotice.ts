/** A page that opens a lesson or the like shows a notice instead of a cluster. The first paint and the app must agree on it. */
import { type Language, OPENING_NOTICES } from '../../i18n/index.ts';
import { applyLanguage } from '../core/theme/applyTheme.ts';
import { isDocumentLink } from '../persistence/importExport/runLink.ts';
import { readUrlParams } from './urlParams.ts';

export type LinkKind = keyof typeof OPENING_NOTICES.en;

/** The kind of content that the URL asks for. Undefined: it asks for none, or is that of an embed, which opens none. */
export function linkKindOf({ search, hash }: Pick<Location, 'search' | 'hash'>): LinkKind | undefined {
  const { embed, contentLink } = readUrlParams(search);
  if (embed !== undefined) return undefined;
  if (contentLink !== undefined || !isDocumentLink(hash)) return contentLink?.kind;
  return hash.startsWith('#submission=') ? 'submission' : 'assignment';
}

/** Shows the notice, unless the first paint has done so. `mount.tsx` replaces it with the app. */
export function showOpeningNotice(kind: LinkKind, language: Language): void {
  if (document.getElementById('opening') !== null) return;
  const notice = Object.assign(document.createElement('main'), { id: 'opening' });
  notice.append(Object.assign(document.createElement('h1'), { textContent: OPENING_NOTICES[language][kind] }));
  applyLanguage(document.documentElement, language);
  document.body.append(notice);
}
