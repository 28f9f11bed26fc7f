/** Chinese texts of each kind of action. */
import type { actions as english } from '../en/actions.ts';
import { messageActions } from './messageActions.ts';

export const actions: typeof english = {
  stop: {
    active: ({ who }) => `${who} 已停止运行`,
    label: ({ who }) => [`${who} 宕机`, who],
    done: ({ who }) => `${who} 已宕机`,
    branch: ({ who }) => `${who} 宕机`,
    leftOut: ({ who }) => `${who} 未宕机`,
  },
  start: {
    label: ({ who }) => [`启动 ${who}`, who],
    done: ({ who }) => `正在启动 ${who}`,
    branch: ({ who }) => `${who} 启动`,
    leftOut: ({ who }) => `${who} 未启动`,
  },
  shutdown: {
    label: ({ who }) => [`关闭 ${who}`, who],
    done: ({ who }) => `已向 ${who} 发送 SIGTERM`,
    active: ({ who }) => `${who} 已关闭`,
    branch: ({ who }) => `${who} 关闭`,
    leftOut: ({ who }) => `${who} 未关闭`,
  },
  wipe: {
    label: ({ who }) => [`删除 ${who} 的数据`, who],
    done: ({ who }) => `已删除 ${who} 的数据目录`,
    branch: ({ who }) => `删除 ${who} 的数据`,
    leftOut: ({ who }) => `未删除 ${who} 的数据`,
  },
  startExisting: {
    label: ({ who }) => [`启动 ${who}（existing）`, `启动 ${who}`, who],
    done: ({ who }) => `正在用 --initial-cluster-state existing 启动 ${who}`,
    branch: ({ who }) => `${who} 启动（existing）`,
    leftOut: ({ who }) => `${who} 未启动`,
  },
  forceNewCluster: {
    label: ({ who }) => [`${who} 强制建立新集群`, `${who} 新集群`, who],
    done: ({ who }) => `正在用 --force-new-cluster 启动 ${who}`,
    branch: ({ who }) => `${who} 强制建立新集群`,
    leftOut: ({ who }) => `${who} 未建立新集群`,
  },
  restore: {
    label: () => ['从备份恢复', '恢复'],
    done: () => '正在从备份启动集群',
    branch: () => '从备份恢复',
    leftOut: () => '未从备份恢复',
  },
  pause: {
    label: ({ who }) => [`暂停 ${who}`, who],
    done: ({ who }) => `${who} 已暂停`,
    branch: ({ who }) => `${who} 暂停`,
    leftOut: ({ who }) => `${who} 未暂停`,
  },
  resume: {
    label: ({ who }) => [`恢复 ${who}`, who],
    pending: ({ who }) => `恢复运行 ${who}`,
    done: ({ who }) => `${who} 已恢复运行`,
    branch: ({ who }) => `${who} 恢复运行`,
    leftOut: ({ who }) => `${who} 未恢复运行`,
  },
  timeout: {
    label: ({ names, who }) => (names.length === 1 ? [`${who} 超时`, who] : ['超时']),
    pending: ({ names }) => `触发 ${names.join('、')} 选举超时`,
    done: ({ names, who }) => (names.length === 1 ? `${who} 选举超时` : `${names.length} 个节点同时选举超时`),
    branch: ({ names }) => `${names.join(', ')} 超时`,
    leftOut: ({ names }) => `${names.join(', ')} 未超时`,
  },
  diskSlow: {
    label: ({ who }) => [`${who} 磁盘变慢`, '磁盘变慢', who],
    done: ({ who, text }) => `${who} 磁盘变慢：每次 fsync ${text}`,
    branch: ({ who }) => `${who} 磁盘变慢`,
    leftOut: ({ who }) => `${who} 磁盘未变慢`,
  },
  diskStall: {
    label: ({ who }) => [`${who} 磁盘卡住`, '磁盘卡住', who],
    done: ({ who }) => `${who} 磁盘卡住`,
    leftOut: ({ who }) => `${who} 磁盘未卡住`,
  },
  diskOk: {
    label: ({ who }) => [`${who} 磁盘恢复`, '磁盘恢复', who],
    done: ({ who }) => `${who} 磁盘已恢复正常`,
    leftOut: ({ who }) => `${who} 磁盘未恢复`,
  },
  clockRate: {
    label: ({ who, text }) => [`${who} 时钟 ${text}`, `${who} ${text}`, who],
    done: ({ who, text }) => `${who} 时钟速率 ${text}`,
    leftOut: ({ who, text }) => `${who} 时钟速率未设为 ${text}`,
  },
  clockJump: {
    label: ({ who, text }) => [`${who} 时钟 ${text}`, `${who} ${text}`, who],
    done: ({ who, text }) => `${who} 系统时间跳变 ${text}`,
    active: ({ who, text }) => `${who} 系统时间偏差 ${text}`,
    leftOut: ({ who }) => `${who} 系统时间未跳变`,
  },
  clockOk: {
    label: ({ who }) => [`校正 ${who} 时钟`, '校正时钟', who],
    done: ({ who }) => `${who} 时钟已校正`,
    leftOut: ({ who }) => `${who} 时钟未校正`,
  },
  cut: {
    active: ({ names, variant }) => `链路 ${names.join(variant === 'oneWay' ? ' → ' : ' – ')} 已切断`,
    label: ({ link }) => (link === '' ? ['切断'] : [`切断 ${link}`, '切断']),
    pending: () => '切断链路',
    done: ({ names, link, variant }) => (link === '' ? '已切断链路' : `已切断 ${names.join(variant === 'oneWay' ? ' → ' : ' – ')}`),
    branch: ({ link }) => (link === '' ? '切断链路' : `切断 ${link}`),
    leftOut: ({ link }) => (link === '' ? '未切断链路' : `未切断 ${link}`),
  },
  isolate: {
    label: ({ who }) => [`隔离 ${who}`, '隔离', who],
    pending: ({ who }) => `隔离 ${who}`,
    done: ({ who }) => `已隔离 ${who}`,
    branch: ({ who }) => `隔离 ${who}`,
    leftOut: ({ who }) => `未隔离 ${who}`,
  },
  split: {
    active: ({ names }) => `网络分区：${names.join('、')} 与其他节点断开`,
    label: () => ['分区'],
    done: () => '网络已分区',
    branch: () => '网络分区',
    leftOut: () => '未分区',
  },
  heal: {
    label: ({ variant }) => (variant === 'split' ? ['修复分区', '修复'] : ['修复']),
    done({ names, link, variant }) {
      if (variant === 'split') return '分区已修复';
      return link === '' ? '已修复链路' : `已修复 ${names.join(' – ')}`;
    },
    branch: ({ link }) => (link === '' ? '修复链路' : `修复 ${link}`),
    leftOut: ({ link }) => (link === '' ? '未修复链路' : `未修复 ${link}`),
  },
  slow: {
    active: ({ names, text, variant }) =>
      `${names.length === 0 ? '所有链路' : `${names.join(variant === 'oneWay' ? ' → ' : ' – ')} `}延迟 ${text}`,
    label: () => ['更改延迟'],
    done({ names, link, variant }) {
      if (link === '') return variant === 'reset' ? '已重置链路延迟' : '已更改链路延迟';
      return variant === 'reset' ? `已重置 ${names.join(' – ')} 的延迟` : `已更改 ${names.join(' – ')} 的延迟`;
    },
    branch: ({ link }) => (link === '' ? '更改延迟' : `更改 ${link} 的延迟`),
    leftOut: ({ link }) => (link === '' ? '未更改延迟' : `未更改 ${link} 的延迟`),
  },
  ...messageActions,
  pauseClient: {
    label: ({ text }) => [`暂停客户端 ${text}`, '暂停'],
    active: ({ text }) => `客户端 ${text} 已暂停`,
    done: ({ text }) => `已暂停客户端 ${text}`,
    leftOut: ({ text }) => `未暂停客户端 ${text}`,
  },
  resumeClient: {
    label: ({ text }) => [`恢复客户端 ${text}`, '恢复'],
    done: ({ text }) => `已恢复客户端 ${text}`,
    leftOut: ({ text }) => `未恢复客户端 ${text}`,
  },
  isolateClient: {
    label: ({ text }) => [`客户端 ${text} 断网`, '断网'],
    active: ({ text }) => `客户端 ${text} 已断网`,
    done: ({ text }) => `已切断客户端 ${text} 的网络`,
    leftOut: ({ text }) => `未切断客户端 ${text} 的网络`,
  },
  rejoinClient: {
    label: ({ text }) => [`恢复客户端 ${text} 的网络`, '恢复网络'],
    done: ({ text }) => `已恢复客户端 ${text} 的网络`,
    leftOut: ({ text }) => `未恢复客户端 ${text} 的网络`,
  },
  workload: {
    label: ({ text }) => (text === '' ? ['停止负载', '停止'] : [`负载 ${text}/s`, `${text}/s`]),
    done: ({ text }) => (text === '' ? '后台负载已停止' : `后台负载：每秒 ${text} 个请求`),
    branch: ({ text }) => (text === '' ? '负载已停止' : `负载 ${text}/s`),
    leftOut: ({ text }) => (text === '' ? '未停止负载' : `无 ${text}/s 负载`),
  },
  call: {
    label: ({ text }) => [text],
    done: ({ text }) => text,
    leftOut: ({ text }) => `未执行 ${text}`,
  },
};
