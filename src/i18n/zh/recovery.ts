/** Chinese messages of the recovery notice. */
import type { recovery as english, FAILED_STARTS as englishStarts } from '../en/recovery.ts';

export function describeLoss(count: number): string {
  return count === 0 ? '已提交的条目全部保留。' : `丢失了 ${count} 个已提交的条目。`;
}

export const FAILED_STARTS: typeof englishStarts = {
  alreadyBootstrapped: ({ name }) => `${name} 的数据已丢失，启动失败。`,
  noPeers: ({ name }) => `${name} 没有收到其他节点的响应，启动失败。`,
  notListed: ({ name }) => `${name} 不在节点列表中，启动失败。`,
};

export const recovery: typeof english = {
  title: '恢复',
  what: {
    wiped: ({ name }) => `${name} 的数据已丢失，包括投过的票和确认过的条目。`,
    noPeers: ({ name }) => `${name} 必须能连上一个运行中的节点。`,
    panic: ({ name }) => `${name} 和真实的 etcd 一样发生 panic，以状态码 2 退出。`,
    unsafePanic: ({ name }) => `${name} 发生 panic，因为关闭规则后出现了 Raft 认为不可能的状态。`,
    former: ({ forced }) => `${forced?.name} 强制建立了新集群，移除了其他节点，${describeLoss(forced?.lost ?? 0)}`,
    rejected: ({ name }) => `${name} 已被新集群移除，旧数据不能再用，所以退出了。`,
  },
  steps: (name) => `恢复 ${name} 的步骤：`,
  remove: (name) => `移除 ${name}`,
  add: (name) => `重新添加 ${name}`,
  start: '该节点随后会以新 ID 启动，并从 Leader 同步数据。',
  done: '已完成',
  noQuorum: '移除和添加节点都需要多数派。如果多数派无法恢复，请用 --force-new-cluster 启动一个还有数据的节点。',
  startOld: (name) => `用旧数据启动 ${name}`,
  dismiss: '关闭提示',
};
