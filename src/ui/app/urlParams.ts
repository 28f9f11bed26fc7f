/** Parses the page's URL parameters. */
import type { ContentLink } from '../core/stores/overlay.ts';
import { type EmbedOptions, parseEmbedParams } from '../pages/embed/embedParams.ts';

interface UrlParams {
  /** `?seed=N` repeats a run. */
  readonly seed: number | undefined;
  /** `?quota=BYTES` sets the backend quota of each member, in every cluster of the page. */
  readonly quotaBytes: number | undefined;
  /** `?embed=stage,log` shows these parts and nothing else. */
  readonly embed: EmbedOptions | undefined;
  /** `?notes=NAME` opens the presenter notes of a class. */
  readonly notes: string | undefined;
  /** `?live` opens the page for a real etcd cluster. */
  readonly isLive: boolean;
  /** `?lesson=ID`, `?drill=ID`, `?scene=ID` or `?lab=SWITCH` opens that lesson, drill, scene or prepared run; `?logs=ROWS` the log editor; `?practice=SEED` practice. */
  readonly contentLink: UrlLink | undefined;
}

/** The `id` of logs is their rows, and that of practice its seed. */
export type UrlLink = ContentLink | { readonly kind: 'logs' | 'practice'; readonly id: string };

export const CONTENT_PARAMS = ['lesson', 'drill', 'scene', 'lab', 'logs', 'practice'] as const;

/** Numeric parameters with any other value are ignored. @param search `location.search` */
export function readUrlParams(search: string): UrlParams {
  const params = new URLSearchParams(search);
  return {
    seed: numberIn(search, 'seed'),
    quotaBytes: numberIn(search, 'quota'),
    embed: parseEmbedParams(params),
    notes: params.get('notes') ?? undefined,
    isLive: params.has('live'),
    contentLink: CONTENT_PARAMS.map((kind) => ({ kind, id: params.get(kind) ?? '' })).find(
      ({ kind, id }) => id !== '' || (kind === 'practice' && params.has(kind)),
    ),
  };
}

function numberIn(search: string, name: string): number | undefined {
  const params = new URLSearchParams(search).get(name);
  return params !== null && /^\d{1,9}$/.test(params) ? Number(params) : undefined;
}
