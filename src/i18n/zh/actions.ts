/** Chinese texts of each kind of action. */
import type { actions as english } from '../en/actions.ts';
import type { ActionSubject, LinkGroup } from '../en/actionTexts.ts';
import { spaced } from './clientName.ts';
import { endsOf, messageActions } from './messageActions.ts';

/** More groups of links than this are hard to follow in words, so the links are only counted. */
const MAX_NAMED_GROUPS = 2;

/** A noun phrase that begins with a member's name or a number, such as "n1 与 n2、n3 之间的链路". */
export function describeLinks(groups: readonly LinkGroup[]): string {
  const { members, isComplete } = endsOf(groups);
  if (groups.length > 1 && isComplete) return `${members} 之间的所有链路`;
  if (groups.length > MAX_NAMED_GROUPS) return `${groups.reduce((sum, { from, to }) => sum + from.length * to.length, 0)} 条链路`;
  const parts = groups.map(({ from, to, isOneWay }) =>
    isOneWay ? `${from.join('、')} 到 ${to.join('、')} 方向` : `${from.join('、')} 与 ${to.join('、')} 之间`,
  );
  return parts.map((part) => `${part}的链路`).join('以及 ');
}

function linksOf({ linkGroups, links, name }: ActionSubject, unnamed = '链路'): string {
  if (links === 'all') return '所有链路';
  if (linkGroups.length > 0) return describeLinks(linkGroups);
  return name === '' ? unnamed : `${name} 的链路`;
}

/** Each of two groups gets a clause, because their names would run together. */
function stateCuts(subject: ActionSubject): string {
  const { linkGroups } = subject;
  const isNamed = subject.links !== 'all' && linkGroups.length > 0 && linkGroups.length <= MAX_NAMED_GROUPS;
  if (!isNamed || endsOf(linkGroups).isComplete) return `${linksOf(subject, '部分链路')}被切断`;
  const clauses = linkGroups.map((group, index) => {
    const also = linkGroups[index - 1]?.isOneWay === group.isOneWay ? '也' : '';
    if (!group.isOneWay) return `${describeLinks([group])}${also}被切断`;
    return `${group.from.join('、')} 到 ${group.to.join('、')} 的链路${also}单向中断`;
  });
  return clauses.join('，');
}

function latencyOf(subject: ActionSubject, unnamed?: string): string {
  const links = linksOf(subject, unnamed);
  return `${links}${links.endsWith('的链路') ? '' : '的'}延迟`;
}

export const actions: typeof english = {
  stop: {
    label: ({ name }) => [`${name} 宕机`, name],
    done: ({ name }) => `${name} 宕机`,
    branch: ({ name }) => `${name} 宕机`,
    branchWithout: ({ name }) => `${name} 未宕机`,
  },
  start: {
    label: ({ name }) => [`启动 ${name}`, name],
    done: ({ name }) => `正在启动 ${name}`,
    branch: ({ name }) => `${name} 启动`,
    branchWithout: ({ name }) => `${name} 未启动`,
  },
  shutdown: {
    label: ({ name }) => [`关闭 ${name}`, name],
    done: ({ name }) => `已向 ${name} 发送 SIGTERM`,
    active: ({ name }) => `${name} 已关闭`,
    branch: ({ name }) => `${name} 关闭`,
    branchWithout: ({ name }) => `${name} 未关闭`,
  },
  wipe: {
    label: ({ name }) => [`删除 ${name} 的数据`, name],
    done: ({ name }) => `已删除 ${name} 的数据目录`,
    active: ({ name }) => `${name} 的数据目录已被删除`,
    branch: ({ name }) => `删除 ${name} 的数据`,
    branchWithout: ({ name }) => `未删除 ${name} 的数据`,
  },
  startExisting: {
    label: ({ name }) => [`启动 ${name}（existing）`, `启动 ${name}`, name],
    done: ({ name }) => `正在用 --initial-cluster-state existing 启动 ${name}`,
    branch: ({ name }) => `${name} 启动（existing）`,
    branchWithout: ({ name }) => `${name} 未启动`,
  },
  forceNewCluster: {
    label: ({ name }) => [`${name} 强制建立新集群`, `${name} 新集群`, name],
    done: ({ name }) => `正在用 --force-new-cluster 启动 ${name}`,
    branch: ({ name }) => `${name} 强制建立新集群`,
    branchWithout: ({ name }) => `${name} 未建立新集群`,
  },
  restore: {
    label: () => ['从备份恢复', '恢复'],
    done: () => '正在从备份启动集群',
    branch: () => '从备份恢复',
    branchWithout: () => '未从备份恢复',
  },
  pause: {
    label: ({ name }) => [`挂起 ${name}`, name],
    done: ({ name }) => `${name} 已挂起`,
    branch: ({ name }) => `${name} 挂起`,
    branchWithout: ({ name }) => `${name} 未挂起`,
  },
  resume: {
    label: ({ name }) => [`恢复 ${name}`, name],
    pending: ({ name }) => `让 ${name} 恢复运行`,
    done: ({ name }) => `${name} 已恢复运行`,
    branch: ({ name }) => `${name} 恢复运行`,
    branchWithout: ({ name }) => `${name} 未恢复运行`,
  },
  timeout: {
    label: ({ names, name }) => (names.length === 1 ? [`${name} 超时`, name] : ['超时']),
    pending: ({ names }) => `触发 ${names.join('、')} 的选举超时`,
    done: ({ names, name }) => (names.length === 1 ? `${name} 选举超时` : `${names.length} 个节点同时选举超时`),
    branch: ({ names }) => `${names.join('、')} 超时`,
    branchWithout: ({ names }) => `${names.join('、')} 未超时`,
  },
  first: {
    label: ({ name }) => [`${name} 最先超时`, name],
    pending: ({ name }) => `让 ${name} 最先超时`,
    done: ({ name }) => `${name} 的选举计时器已设为最短`,
    branch: ({ name }) => `${name} 最先超时`,
    branchWithout: () => '随机超时',
  },
  diskSlow: {
    label: ({ name }) => [`${name} 磁盘变慢`, '磁盘变慢', name],
    done: ({ name, text }) => `${name} 的磁盘变慢，每次 fsync 耗时 ${text}`,
    branch: ({ name }) => `${name} 磁盘变慢`,
    branchWithout: ({ name }) => `${name} 磁盘未变慢`,
  },
  diskStall: {
    label: ({ name }) => [`${name} 磁盘卡住`, '磁盘卡住', name],
    pending: ({ name }) => `让 ${name} 的磁盘卡住`,
    done: ({ name }) => `${name} 的磁盘卡住了`,
    branchWithout: ({ name }) => `${name} 磁盘未卡住`,
  },
  diskOk: {
    label: ({ name }) => [`${name} 磁盘恢复`, '磁盘恢复', name],
    pending: ({ name }) => `修复 ${name} 的磁盘`,
    done: ({ name }) => `${name} 的磁盘已恢复正常`,
    branchWithout: ({ name }) => `${name} 磁盘未恢复`,
  },
  clockRate: {
    label: ({ name, text }) => [`${name} 时钟 ${text}`, `${name} ${text}`, name],
    done: ({ name, text }) => `${name} 的时钟开始以 ${text.replace('×', '')} 倍速运行`,
    active: ({ name, text }) => `${name} 的时钟以 ${text.replace('×', '')} 倍速运行`,
    branchWithout: ({ name, text }) => `${name} 时钟速率未设为 ${text}`,
  },
  clockJump: {
    label: ({ name, text }) => [`${name} 时钟 ${text}`, `${name} ${text}`, name],
    done: ({ name, text }) => `${name} 的系统时间跳变了 ${text}`,
    active: ({ name, text }) => `${name} 的系统时间偏差为 ${text}`,
    branchWithout: ({ name }) => `${name} 系统时间未跳变`,
  },
  clockOk: {
    label: ({ name }) => [`校正 ${name} 的时钟`, '校正时钟', name],
    done: ({ name }) => `${name} 的时钟已校正`,
    branchWithout: ({ name }) => `${name} 时钟未校正`,
  },
  cut: {
    active: stateCuts,
    label: ({ link, path, variant }) => (link === '' ? ['切断'] : [`切断 ${variant === 'oneWay' ? path : link}`, '切断']),
    pending: () => '切断链路',
    done: (subject) => spaced`已切断${linksOf(subject)}`,
    branch: ({ link }) => (link === '' ? '切断链路' : `切断 ${link}`),
    branchWithout: ({ link }) => (link === '' ? '未切断链路' : `未切断 ${link}`),
  },
  isolate: {
    label: ({ name }) => [`隔离 ${name}`, '隔离', name],
    pending: ({ name }) => `隔离 ${name}`,
    active: ({ name }) => `${name} 已被隔离`,
    done: ({ name }) => `已隔离 ${name}`,
    branch: ({ name }) => `隔离 ${name}`,
    branchWithout: ({ name }) => `未隔离 ${name}`,
  },
  split: {
    active: ({ names, text }) => {
      if (text) return `网络分成了 ${text} 个分区`;
      return names.length === 0 ? '网络被分割成多个分区' : `${names.join('、')} 与其他节点之间出现网络分区`;
    },
    label: () => ['分区'],
    done: () => '网络已分区',
    branch: () => '网络分区',
    branchWithout: () => '未分区',
  },
  heal: {
    label: ({ variant }) => (variant === 'split' ? ['修复分区', '修复'] : ['修复']),
    done: (subject) => (subject.variant === 'split' && !subject.links ? '分区已修复' : spaced`已修复${linksOf(subject)}`),
    branch: ({ link }) => (link === '' ? '修复链路' : `修复 ${link}`),
    branchWithout: ({ link }) => (link === '' ? '未修复链路' : `未修复 ${link}`),
  },
  slow: {
    active: (subject) => `${latencyOf(subject, '所有链路')}为 ${subject.text}`,
    label: () => ['更改延迟'],
    done: (subject) =>
      subject.variant === 'reset' ? spaced`已重置${latencyOf(subject)}` : spaced`已将${latencyOf(subject)}设为 ${subject.text}`,
    branch: ({ link }) => (link === '' ? '更改延迟' : `更改 ${link} 的延迟`),
    branchWithout: ({ link }) => (link === '' ? '未更改延迟' : `未更改 ${link} 的延迟`),
  },
  ...messageActions,
  pauseClient: {
    label: ({ client }) => [spaced`挂起${client('within')}`, '挂起'],
    active: ({ client }) => spaced`${client('start')}已挂起`,
    done: ({ client }) => spaced`已挂起${client('within')}`,
    branchWithout: ({ client }) => spaced`未挂起${client('within')}`,
  },
  resumeClient: {
    label: ({ client }) => [spaced`恢复${client('within')}`, '恢复'],
    pending: ({ client }) => spaced`让${client('within')}恢复运行`,
    done: ({ client }) => spaced`${client('start')}已恢复运行`,
    branchWithout: ({ client }) => spaced`未恢复${client('within')}`,
  },
  isolateClient: {
    label: ({ client }) => [spaced`${client('start')}断网`, '断网'],
    pending: ({ client }) => spaced`切断${client('within')}的网络`,
    active: ({ client }) => spaced`${client('start')}已断网`,
    done: ({ client }) => spaced`已切断${client('within')}的网络`,
    branchWithout: ({ client }) => spaced`未切断${client('within')}的网络`,
  },
  rejoinClient: {
    label: ({ client }) => [spaced`恢复${client('within')}的网络`, '恢复网络'],
    done: ({ client }) => spaced`已恢复${client('within')}的网络`,
    branchWithout: ({ client }) => spaced`未恢复${client('within')}的网络`,
  },
  workload: {
    label: ({ text }) => (text === '' ? ['停止负载', '停止'] : [`负载 ${text}/s`, `${text}/s`]),
    done: ({ text }) => (text === '' ? '后台负载已停止' : `后台负载每秒发出 ${text} 个请求`),
    branch: ({ text }) => (text === '' ? '负载已停止' : `负载 ${text}/s`),
    branchWithout: ({ text }) => (text === '' ? '未停止负载' : `无 ${text}/s 负载`),
  },
  call: {
    label: ({ text }) => [text],
    done: ({ text }) => text,
    branchWithout: ({ text }) => `未执行 ${text}`,
  },
};
