/** Chinese messages that explain why a member does not respond. */
import type { diagnoses as english, UnreachedVoters } from '../en/diagnoses.ts';

function orAsk(name: string | undefined, before = '，或'): string {
  return name === undefined ? '' : `${before}改连 ${name}`;
}

/** General advice, because text in the scrollback must stay true after the cluster changes. */
function could(ways: readonly string[], ask: string | undefined): string {
  const all = [...ways, ...(ask === undefined ? [] : [`改连 ${ask}`])];
  return all.length === 0 ? '' : `，可以${all.join('，或')}`;
}

function healing(isSplit: boolean): string {
  return isSplit ? '修复分区' : '修复这条链路';
}

function remedies({ stopped, paused, cut }: UnreachedVoters, missing: number, isSplit: boolean): readonly string[] {
  const reviving = [
    ...(stopped.length === 0 ? [] : [`启动 ${stopped.join(' 或 ')}`]),
    ...(paused.length === 0 ? [] : [`恢复运行 ${paused.join(' 或 ')}`]),
  ];
  if (isSplit) return [...(missing > 1 ? [] : reviving), healing(true)];
  if (missing > 1) return [`恢复 ${[...stopped, ...paused, ...cut].sort().join('、')} 中的 ${missing} 个`];
  return [...reviving, ...(cut.length === 0 ? [] : [`修复到 ${cut.join(' 或 ')} 的链路`])];
}

export const diagnoses: typeof english = {
  sentenceSeparator: '',
  past: {
    unknownEndpoint: (address, members) => `没有节点监听 ${address}，可用的地址有 ${members.join('、')}。`,
    isolatedClient: (client) => `当时此客户端已断网，连不上任何节点。输入“fault rejoin client ${client}”可恢复。`,
    https: (address) => `节点未启用 TLS，请改用 ${address.replaceAll('https://', 'http://')}`,
    removed: (name, ask) => `当时 ${name} 已从集群中移除${could([], ask)}。`,
    stopped: (name, ask) => `当时 ${name} 未运行${could(['启动它'], ask)}。`,
    paused: (name, ask) => `当时 ${name} 已暂停${could(['让它恢复运行'], ask)}。`,
    fsync: (blocked, ask) => `当时 ${blocked.join('、')} 阻塞在 fsync 上${could(['恢复磁盘'], ask)}。`,
    linkTo: (name, leader, ask, isSplit) => `当时 ${name} 连不上 Leader ${leader}${could([healing(isSplit)], ask)}。`,
    linkFrom: (name, leader, ask, isSplit) => `当时 ${name} 收不到 Leader ${leader} 的消息${could([healing(isSplit)], ask)}。`,
    quorum: (name, reached, voters, needed) =>
      `当时 ${name} 只能连通 ${voters} 个投票节点中的 ${reached} 个（含自己），多数派需要 ${needed} 个。`,
    tooFewResponses: (name, answering, voters, needed) =>
      `当时 ${name} 的消息能发出，但只能收到 ${voters} 个投票节点中 ${answering} 个（含自己）的响应，多数派需要 ${needed} 个。`,
    remedy: (voters, ask, missing, isSplit) => {
      const text = could(remedies(voters, missing, isSplit), ask);
      return text === '' ? '' : `${text.slice(1)}。`;
    },
    blocked: (name, message, isHeld) =>
      `当时 ${name} 依赖的链路${isHeld ? '扣留' : '丢弃'}了${message === '' ? '所有' : ` ${message} `}消息${could(['修复这些链路'], undefined)}。`,
    election: (name) => `当时 ${name} 能连通多数派，但还没有可提交日志的 Leader，请重试。`,
    recovered: (name) => `当时 ${name} 已重新连上 Leader 和多数派，请重试。`,
    timeoutTooShort: (name, seconds) =>
      `${name} 与 Leader 和多数派的连接正常，只是 ${seconds} 秒的超时太短，请改用 --command-timeout=5s。`,
  },
  now: {
    stopped: (name, ask) => `${name} 未运行：请启动它${orAsk(ask)}。`,
    paused: (name, ask) => `${name} 已暂停：请让它恢复运行${orAsk(ask)}。`,
    fsync: (blocked, ask) => `${blocked.join('、')} 阻塞在 fsync 上：请恢复磁盘${orAsk(ask)}。`,
    linkTo: (name, leader, ask, isSplit) => `${name} 连不上 Leader ${leader}：请${healing(isSplit)}${orAsk(ask)}。`,
    linkFrom: (name, leader, ask, isSplit) => `${name} 收不到 Leader ${leader} 的消息：请${healing(isSplit)}${orAsk(ask)}。`,
    quorum: (name, reached, voters, needed) =>
      `${name} 只能连通 ${voters} 个投票节点中的 ${reached} 个（含自己），多数派需要 ${needed} 个。`,
    tooFewResponses: (name, answering, voters, needed) =>
      `${name} 的消息能发出，但只能收到 ${voters} 个投票节点中 ${answering} 个（含自己）的响应，多数派需要 ${needed} 个。`,
    remedy: (voters, ask, missing, isSplit) => {
      const ways = [...remedies(voters, missing, isSplit), ...(ask === undefined ? [] : [`改连 ${ask}`])];
      return ways.length === 0 ? '' : `请${ways.join('，或')}。`;
    },
    blocked: (name, message, isHeld) =>
      `${name} 依赖的链路正在${isHeld ? '扣留' : '丢弃'}${message === '' ? '所有' : ` ${message} `}消息：请修复这些链路。`,
    afterWrite: '这次写入可能提交，也可能丢失。',
  },
  afterRead: '线性一致读要等多数派确认 Leader 身份；加 --consistency=s 可直接读节点的本地存储。',
};
