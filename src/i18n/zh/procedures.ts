/** Chinese console hints about data directories, starts and restores. */

import type { procedures as english } from '../en/procedures.ts';
import { propose, rich } from '../richText/proposals.ts';
import { unplacedMembers } from './unplacedMembers.ts';

const MOVE_WIPES = '在这里，移走数据目录会永久清空该节点。';

export const procedures: typeof english = {
  started: ({ names }) => `模拟器会替你启动 ${names}；在真实集群中需要自己启动。`,
  wipedAndStarted: ({ names }) => `模拟器会删除 ${names} 的旧数据再启动；在真实集群中，这两步都要自己做。`,
  notStarted: ({ names }) => `这条命令只做成员变更，不会清空或启动 ${names}。`,
  noMachine: ({ detail }) => `没有机器使用 peer URL ${detail}，该节点无法启动。peer URL 的格式是 http://n1:2380。`,
  removeUnplaced: () => unplacedMembers.remedy,
  otherName: ({ names, detail }) => `名称 ${detail} 不会生效，这里使用该 peer URL 的节点始终叫 ${names}。`,
  running: ({ names, numbers }) =>
    rich`${names} 还在运行，所以未做任何更改。真实的 etcd 会因此丢失数据，随后出错。${MOVE_WIPES}如果还需要这些数据，请先执行 snapshot save，再停止节点：${propose(`fault stop ${numbers}`)}`,
  partialChange: ({ names, moveAside, saveSnapshot }) =>
    rich`未做任何更改。这里只能整体移动或删除节点的数据，而这会永久清空该节点。要保留数据，请启动 ${names}（多数派无法恢复时加 --force-new-cluster），等选出 Leader 后执行 ${propose(saveSnapshot)}。如果确实要清空，请执行：${propose(moveAside)}`,
  cannotWipe: ({ names }) => `现在不能清空 ${names}，所以未做任何更改。`,
  wipeForbidden: () => '本题的规则不允许删除或替换节点的数据。',
  tooLarge: ({ detail }) => `本任务的文件总大小不能超过 ${detail}，所以没有写入。`,
  wiped: ({ names }) => `已清空 ${names} 的数据。`,
  placeholder: () =>
    `这里的节点数据文件只是空的占位文件，副本不能像真实环境那样用来启动或恢复；节点运行时用 snapshot save 保存的文件可以恢复。${MOVE_WIPES}`,
  snapshotSaved: () => '本任务的所有终端都能使用该文件。etcdutl snapshot restore 可以从该文件生成数据目录。',
  notEmpty: () => `恢复不会覆盖已有数据，真实集群也是如此。${MOVE_WIPES}确认不再需要这些数据后，先停止节点，再移走目录。`,
  token: () => '在真实集群中，--initial-cluster-token 会改变集群 ID 和节点 ID，这里不会。',
  unusedDirectory: ({ detail }) =>
    `没有节点使用 ${detail}，所以数据还没有恢复。请先停止一个节点，再用这个目录替换其数据目录，例如 n1.etcd。在真实集群中，也可以修改该节点的 --data-dir。`,
  missingFlags: () =>
    '不带 --name、--initial-cluster 和 --initial-advertise-peer-urls 时，真实的节点会各自成为单节点集群，而且看起来都是健康的。请删除该目录，带上这些参数重新恢复。',
  unknownUrl: ({ detail }) =>
    `没有机器使用 peer URL ${detail}，真实的节点会连不上这个地址。请删除该目录，用 http://n1:2380 这样的地址重新恢复。`,
  destroyed: ({ names }) =>
    `--initial-cluster 中的 ${names} 已无法启动，而真实集群会按列出的全部节点计算多数派。请删除该目录，只列出可用的机器。`,
  otherMember: ({ names, directories, detail }) =>
    `${directories} 是为 ${detail} 恢复的，真实的 ${names} 会带着那个节点的 ID 运行。请删除该目录，用 ${names} 自己的名称和 peer URL 重新恢复。`,
  largeBump: () => '恢复出的数据库已损坏，或 --bump-revision 使 revision 超过了模拟器的上限 2^52。',
  differs: ({ names, detail }) =>
    `恢复 ${names} 时所用的${detail === '' ? '快照' : ` ${detail} `}不一致。${detail.startsWith('--initial') ? '真实的节点会得到不同的集群 ID，无法组成一个集群。' : '真实的节点会组成一个集群，但数据不一致。'}请删除有误的目录，重新恢复。`,
  othersRunning: ({ names, numbers }) =>
    rich`${names} 还在运行。恢复出的是一个新集群。在真实环境中，运行中的节点会保留原有数据，要么拒绝恢复出的节点，要么造成数据不一致。请先停止这些节点：${propose(`fault stop ${numbers}`)}`,
  oldData: ({ names, moveAside }) =>
    rich`${names} 还留着 member add 之前的数据。真实的 etcd 会带着旧 ID 启动，然后被集群拒绝。${MOVE_WIPES}确认不再需要这些数据后执行：${propose(moveAside)}`,
  joins: ({ names }) =>
    `这里会自动给 ${names} 加上加入集群所需的参数。在真实集群中，要自己传入 member add 输出的配置，包括 --initial-cluster-state existing。`,
  incomplete: ({ detail }) =>
    `模拟器无法从 ${detail} 启动：目录必须由 etcdutl snapshot restore 生成（不带 --wal-dir）且未被改动。节点数据文件的副本在这里不含数据。`,
  notRestored: ({ names }) =>
    `还没有为 ${names} 执行恢复。真实的节点会用旧数据或空目录启动，得不到快照里的数据。每个节点都要恢复一次。`,
  leftoverData: ({ names, moveAside }) =>
    rich`${names} 上还有旧集群的数据。真实环境中新集群照样能启动，但模拟器只能容纳一个集群。${MOVE_WIPES}确认不再需要这些数据后执行：${propose(moveAside)}`,
  forced: ({ numbers }) =>
    rich`恢复出的目录已经属于新集群，--force-new-cluster 会移除其中的其他节点。请改用：${propose(`fault start ${numbers}`)}`,
  waits: ({ names }) => `模拟器在等待 ${names} 启动，之后会同时运行所有恢复出的节点。真实集群在多数派启动后即可提供服务。`,
};
