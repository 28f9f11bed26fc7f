/**
 * The kinds of cluster: etcd's, the Raft paper's, or a mixture. A scenario does not store its kind, which follows from three
 * fields.
 */
import type { Scenario } from './scenario.ts';

export type KindFields = Pick<Scenario, 'boot' | 'preVote' | 'checkQuorum'>;

export const CLUSTER_PRESETS = ['etcd', 'paper'] as const;
export type ClusterPreset = (typeof CLUSTER_PRESETS)[number];
export type ClusterKind = ClusterPreset | 'custom';

export const PRESET_FIELDS: Readonly<Record<ClusterPreset, KindFields>> = {
  etcd: { boot: 'etcd', preVote: true, checkQuorum: true },
  paper: { boot: 'lean', preVote: false, checkQuorum: false },
};

export function clusterKindOf({ boot, preVote, checkQuorum }: KindFields): ClusterKind {
  const matches = (fields: KindFields) => fields.boot === boot && fields.preVote === preVote && fields.checkQuorum === checkQuorum;
  return CLUSTER_PRESETS.find((preset) => matches(PRESET_FIELDS[preset])) ?? 'custom';
}
