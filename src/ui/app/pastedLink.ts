/** Reads a link of any copy of etcdscope. Its host and path are ignored, and nothing is fetched. */
import type { ClusterPreset } from '../../workers/index.ts';
import { isDocumentLink, runParamOf } from '../persistence/importExport/runLink.ts';
import { readUrlParams, type UrlLink } from './urlParams.ts';

export type PastedLink =
  | { readonly type: 'run'; readonly address: string }
  | { readonly type: 'document'; readonly hash: string }
  | { readonly type: 'preset'; readonly preset: ClusterPreset }
  | { readonly type: 'content'; readonly link: UrlLink };

export function readPastedLink(text: string): PastedLink | undefined {
  const [, search = '', hash = ''] = /^[^?#]*(\?[^#]*)?(#.*)?$/s.exec(text.trim()) ?? [];
  if (isDocumentLink(hash)) return { type: 'document', hash };
  // Mail programs wrap long links.
  const address = runParamOf(hash.replace(/[\s>]/g, ''));
  if (address !== undefined) return { type: 'run', address };
  const { contentLink: link, preset } = readUrlParams(search);
  if (link !== undefined) return { type: 'content', link };
  return preset && { type: 'preset', preset };
}
