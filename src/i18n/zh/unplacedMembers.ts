/** The messages about members whose peer URL matches no machine, in Chinese. */

import type { HeadlineActivity } from '../en/activitySentences.ts';
import type { unplacedMembers as english } from '../en/unplacedMembers.ts';
import { list } from './headlineReasons.ts';

type MembershipChange = Extract<HeadlineActivity, { type: 'membership' }>;

export const unplacedMembers: typeof english = {
  captions: ['没有机器，无法启动', '没有机器'],
  count: ({ voters, learners }) => {
    if (learners === 0) return `${voters} 个投票节点没有对应的机器。`;
    return voters === 0
      ? `${learners} 个 Learner 没有对应的机器。`
      : `${voters} 个投票节点和 ${learners} 个 Learner 没有对应的机器。`;
  },
  cause: '如果添加节点时填写的 peer URL 不属于任何机器，该节点就永远无法启动。',
  remedy: '用 member list 查出该节点的 ID，再用 member remove 移除。如果已经失去多数派，请用 --force-new-cluster 重启一个节点。',
};

/** A change of configuration that has added or removed a voter without a machine, perhaps together with other members. */
export function describeUnplacedChange({ unplaced = 0, added, removed, needed, voters }: MembershipChange): string {
  const majority = `现在多数派是 ${voters} 个节点中的 ${needed} 个`;
  if (unplaced > 0 && removed.length > 0) return `${list(removed)} 被一个没有机器的节点替换，${majority}。`;
  if (unplaced > 0) return `集群新增了一个没有机器的投票节点，${majority}。`;
  if (added.length > 0) return `${list(added)} 替换了一个没有机器的节点，${majority}。`;
  return `${removed.length > 0 ? `${list(removed)} 以及` : ''}没有机器的节点已被移除，${majority}。`;
}
