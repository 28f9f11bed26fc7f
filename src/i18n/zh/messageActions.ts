/** Chinese texts of the actions that drop, delay, duplicate, hold or release messages. */
import type { ActionSubject, ActionTexts, LinkGroup } from '../en/actionTexts.ts';
import type { messageActions as english } from '../en/messageActions.ts';
import { spaced } from './clientName.ts';

/** The members at the ends of some links, and whether the links join each of them to each other in both directions. */
export function endsOf(groups: readonly LinkGroup[]): { readonly members: string; readonly isComplete: boolean } {
  const members = [...new Set(groups.flatMap(({ from, to }) => [...from, ...to]))].sort();
  const count = groups.reduce((sum, { from, to, isOneWay }) => sum + from.length * to.length * (isOneWay ? 1 : 2), 0);
  return { members: members.join('、'), isComplete: count === members.length * (members.length - 1) };
}

function between(groups: readonly LinkGroup[]): string {
  const [only, another] = groups;
  if (only === undefined || another !== undefined) {
    const { members, isComplete } = endsOf(groups);
    return isComplete ? ` ${members} 之间` : '多条链路上';
  }
  const from = only.from.join('、');
  const to = only.to.join('、');
  return only.isOneWay ? ` ${from} 发往 ${to} ` : ` ${from} 与 ${to} 之间`;
}

/** Says where the messages travel. It stands between a Chinese character and 的, so a name brings its own spaces. */
function on({ names, name, link, links, linkGroups, variant }: ActionSubject): string {
  if (links !== undefined && link === '') return links === 'all' ? '所有链路上' : between(linkGroups);
  if (variant === 'all') return names.length === 0 ? '所有链路上' : ` ${names.join('、')} 之间`;
  if (variant === 'oneWay' || variant === 'absent') return ` ${names.join(' 发往 ')} `;
  if (variant === 'inbound') return `发往 ${name} `;
  if (variant === 'outbound') return ` ${name} 发出`;
  if (link !== '') return ` ${link.replace('–', ' 与 ')} 之间`;
  return name === '' ? '多条链路上' : ` ${name} 收发`;
}

function single(verb: string, doneVerb = verb): ActionTexts {
  const what = (text: string) => (text === 'peer' ? '节点间调用' : text === '' ? '消息' : ` ${text}`);
  return {
    label: ({ text, variant }) => (variant === 'absent' ? [`${verb}未生效`, '未生效'] : [`${verb}一条${what(text)}`, verb]),
    done: (subject) =>
      subject.variant === 'absent'
        ? spaced`${on(subject).trimStart()}的这条${what(subject.text)}不在传输中，${verb}未生效`
        : `已${doneVerb}${on(subject)}的${subject.variant === 'outbound' ? '' : '一条'}${what(subject.text)}`,
    branchWithout: ({ text }) => `未${verb}${what(text)}`,
  };
}

/** @param effect what happens to the messages, given the amount of the fault */
function random(noun: string, ended: string, effect: (amount: string) => string): ActionTexts {
  const messages = (subject: ActionSubject) => `${on(subject).trimStart()}的消息`;
  return {
    label: ({ text }) => (text === '' ? [`结束${noun}`] : [`${noun} ${text}`, noun]),
    done: (subject) => `${messages(subject)}${subject.text === '' ? `不再${ended}` : `将${effect(subject.text)}`}`,
    active: (subject) => `${messages(subject)}${subject.text === '' ? `不再${ended}` : effect(subject.text)}`,
    branchWithout: ({ text }) => (text === '' ? `未结束${noun}` : `无${noun}`),
  };
}

function byChance(outcome: string): (share: string) => string {
  return (share) => (share === '100%' ? `全部${outcome}` : `有 ${share} 的概率${outcome}`);
}

function describeRelease(subject: ActionSubject): string {
  const { ended, text } = subject;
  const named = (types: readonly string[]) => (types.length === 1 && types[0] !== '' ? ` ${types[0]} ` : '消息');
  const where = on(subject).trimStart();
  if (ended === undefined) return `${where}的${named([text])}不再被丢弃或拦截`;
  const { dropped, held } = ended;
  if (dropped.length === 0) return held.length === 0 ? '没有相应的丢弃或拦截故障，无需解除' : `${where}的${named(held)}不再被拦截`;
  return `${where}的${named(dropped)}不再被丢弃${held.length === 0 ? '' : `，${named(held).trimStart()}也不再被拦截`}`;
}

function describeNextDrop(subject: ActionSubject): string {
  return `${on(subject).trimStart()}的下一条 ${subject.text} 将被丢弃`;
}

function every(verb: string): ActionTexts {
  return {
    label: ({ text }) => [`${verb} ${text}`, verb],
    done: (subject) => `开始${verb}${on(subject)}的 ${subject.text}`,
    active: (subject) => `${on(subject).trimStart()}的 ${subject.text} 全被${verb}`,
    branchWithout: ({ text }) => `未${verb} ${text}`,
  };
}

export const messageActions: typeof english = {
  dropMessage: single('丢弃'),
  delayMessage: single('延迟'),
  duplicateMessage: single('重复', '重复投递'),
  dropNext: {
    label: ({ text }) => [`丢弃下一条 ${text}`, '丢弃下一条'],
    done: describeNextDrop,
    active: describeNextDrop,
    branchWithout: ({ text }) => `未丢弃 ${text}`,
  },
  drop: every('丢弃'),
  hold: every('拦截'),
  release: {
    label: ({ text }) => (text === '' ? ['放行'] : [`放行 ${text}`, '放行']),
    done: describeRelease,
    branchWithout: ({ text }) => (text === '' ? '未放行消息' : `未放行 ${text}`),
  },
  loss: random('丢包', '随机丢失', byChance('丢失')),
  duplicate: {
    ...random('重复', '被重复投递', byChance('被重复投递（转发的写请求除外）')),
    answer: random('重复', '被重复投递', byChance('被重复投递（转发的写请求除外，否则 etcd 会执行两次）')).done,
  },
  reorder: random('乱序', '乱序', (delay) => `会乱序到达（最多延迟 ${delay}）`),
};
