/** Chinese messages that explain why a member does not respond. */
import type { diagnoses as english } from '../en/diagnoses.ts';

function orAsk(name: string | undefined, before = '，或'): string {
  return name === undefined ? '' : `${before}改连 ${name}`;
}

/** 留在控制台里的话要一直成立，所以说的是当时。 */
function could(ways: readonly string[], ask: string | undefined): string {
  const all = [...ways, ...(ask === undefined ? [] : [`改连 ${ask}`])];
  return all.length === 0 ? '' : `，可以${all.join('，或')}`;
}

function healing(isSplit: boolean): string {
  return isSplit ? '修复分区' : '修复这条链路';
}

function remedies(stopped: readonly string[], cut: readonly string[], missing: number, isSplit: boolean): readonly string[] {
  if (isSplit) return [...(stopped.length === 0 || missing > 1 ? [] : [`启动 ${stopped.join(' 或 ')}`]), healing(true)];
  if (missing > 1) return [`让 ${[...stopped, ...cut].sort().join('、')} 中的 ${missing} 个恢复`];
  return [
    ...(stopped.length === 0 ? [] : [`启动 ${stopped.join(' 或 ')}`]),
    ...(cut.length === 0 ? [] : [`修复到 ${cut.join(' 或 ')} 的链路`]),
  ];
}

export const diagnoses: typeof english = {
  gap: '',
  trouble: {
    nowhere: (address, members) => `${address} 不是成员的地址。成员的地址是 ${members.join('、')}。`,
    https: (address) => `成员不使用 TLS：请写 ${address.replaceAll('https://', 'http://')}`,
    removed: (name, ask) => `当时 ${name} 已从集群中移除${could([], ask)}。`,
    stopped: (name, ask) => `当时 ${name} 上没有进程在运行${could(['启动它'], ask)}。`,
    linkTo: (name, leader, ask, isSplit) => `当时 ${name} 联系不到 Leader ${leader}${could([healing(isSplit)], ask)}。`,
    linkFrom: (name, leader, ask, isSplit) => `当时 ${name} 收不到 Leader ${leader} 的消息${could([healing(isSplit)], ask)}。`,
    quorum: (name, reached, voters, needed) =>
      `当时 ${name} 能联系到 ${voters} 个投票成员中的 ${reached} 个（含自己），多数派需要 ${needed} 个。`,
    answers: (name, answering, voters, needed) =>
      `当时 ${name} 的消息能送达，但 ${voters} 个投票成员中只有 ${answering} 个（含自己）的应答能回来，多数派需要 ${needed} 个。`,
    remedy: (stopped, cut, ask, missing, isSplit) => {
      const text = could(remedies(stopped, cut, missing, isSplit), ask);
      return text === '' ? '' : `${text.slice(1)}。`;
    },
    election: (name) => `当时没有能提交的 Leader，但 ${name} 能联系到多数派。请重试。`,
    over: (name) => `当时 ${name} 已重新有了 Leader，也能联系到多数派；请求是在那之前丢失的。请重试。`,
    short: (name, seconds) => `${name} 有 Leader，也能联系到多数派，只是 ${seconds} 秒太短：请用 --command-timeout=5s。`,
  },
  now: {
    stopped: (name, ask) => `${name} 上没有进程在运行：请启动它${orAsk(ask)}。`,
    linkTo: (name, leader, ask, isSplit) => `${name} 联系不到 Leader ${leader}：请${healing(isSplit)}${orAsk(ask)}。`,
    linkFrom: (name, leader, ask, isSplit) => `${name} 收不到 Leader ${leader} 的消息：请${healing(isSplit)}${orAsk(ask)}。`,
    quorum: (name, reached, voters, needed) =>
      `${name} 能联系到 ${voters} 个投票成员中的 ${reached} 个（含自己），多数派需要 ${needed} 个。`,
    answers: (name, answering, voters, needed) =>
      `${name} 的消息能送达，但 ${voters} 个投票成员中只有 ${answering} 个（含自己）的应答能回来，多数派需要 ${needed} 个。`,
    remedy: (stopped, cut, ask, missing, isSplit) => {
      const ways = [...remedies(stopped, cut, missing, isSplit), ...(ask === undefined ? [] : [`改连 ${ask}`])];
      return ways.length === 0 ? '' : `请${ways.join('，或')}。`;
    },
    afterWrite: '这次写入可能丢失，也可能生效。',
  },
  afterRead: '读请求要等多数派确认 Leader；--consistency=s 直接读成员自己的存储。',
};
