/** The kind of cluster that Reset, a change of size, the settings dialog and the lab take over from the current run. */
import { clusterKindOf, type KindFields, PRESET_FIELDS } from '../../workers/index.ts';
import type { AppServices } from '../core/appContext.tsx';

/** Lessons and scenes are custom clusters for reasons of their own, so only a free run passes a mixture on. */
export function inheritedKind({ runs }: AppServices): KindFields {
  const { run, activity } = runs.getState();
  return activity.type === 'free' || clusterKindOf(run.scenario) === 'paper' ? newClusterKind(run.scenario) : PRESET_FIELDS.etcd;
}

/**
 * With PreVote and CheckQuorum, a new cluster also boots like etcd. No setting changes `boot`, so this is the way back to the
 * default.
 */
export function newClusterKind({ boot, preVote, checkQuorum }: KindFields): KindFields {
  return { boot: preVote && checkQuorum ? 'etcd' : boot, preVote, checkQuorum };
}
