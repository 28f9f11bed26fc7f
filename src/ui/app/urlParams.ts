/** Parses the page's URL parameters. */
import { CLUSTER_PRESETS, type ClusterPreset } from '../../workers/index.ts';
import type { ContentLink } from '../core/stores/overlay.ts';
import { VIEW_MODES, type ViewMode } from '../core/views/drawnParts.ts';
import { type EmbedOptions, parseEmbedParams } from '../pages/embed/embedParams.ts';

export interface UrlParams {
  /** `?seed=N` repeats a run. */
  readonly seed: number | undefined;
  /** `?quota=BYTES` sets the backend quota of each member, in every cluster of the page. */
  readonly quotaBytes: number | undefined;
  /** `?preset=paper` starts a new cluster of that kind. */
  readonly preset: ClusterPreset | undefined;
  /** `?view=simple` or `?view=detailed` opens that view, without remembering it. */
  readonly viewMode: ViewMode | undefined;
  /** `?embed=stage,log` shows these parts and nothing else. */
  readonly embed: EmbedOptions | undefined;
  /** `?notes=NAME` opens the presenter notes of a class. */
  readonly notes: string | undefined;
  /** `?live` opens the page for a real etcd cluster. */
  readonly isLive: boolean;
  /**
   * `?lesson=ID`, `?drill=ID`, `?scene=ID` or `?lab=SWITCH` opens that lesson, drill, scene or prepared run; `?logs=ROWS` the log
   * editor; `?practice=KINDS,SEED` practice.
   */
  readonly contentLink: UrlLink | undefined;
}

/** The `id` of logs is their rows, and that of practice its kinds and seed. */
export type UrlLink = ContentLink | { readonly kind: 'logs' | 'practice'; readonly id: string };

export const CONTENT_PARAMS = ['lesson', 'drill', 'scene', 'lab', 'logs', 'practice'] as const;

/** Numeric parameters with any other value are ignored. @param search `location.search` */
export function readUrlParams(search: string): UrlParams {
  const params = new URLSearchParams(search);
  return {
    seed: numberIn(search, 'seed'),
    quotaBytes: numberIn(search, 'quota'),
    preset: CLUSTER_PRESETS.find((name) => name === params.get('preset')?.toLowerCase()),
    viewMode: VIEW_MODES.find((name) => name === params.get('view')?.toLowerCase()),
    embed: parseEmbedParams(params),
    notes: params.get('notes') ?? undefined,
    isLive: params.has('live'),
    contentLink: CONTENT_PARAMS.map((kind) => ({ kind, id: params.get(kind) ?? '' })).find(
      ({ kind, id }) => id !== '' || (kind === 'practice' && params.has(kind)),
    ),
  };
}

/** Whether the page continues its tab's stored run. With `?seed=`, `?preset=` or `?embed=` it starts the same way each time. */
export function resumesStoredRun({ seed, preset, embed }: UrlParams): boolean {
  return seed === undefined && preset === undefined && embed === undefined;
}

function numberIn(search: string, name: string): number | undefined {
  const params = new URLSearchParams(search).get(name);
  return params !== null && /^\d{1,9}$/.test(params) ? Number(params) : undefined;
}
