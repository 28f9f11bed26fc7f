/** Chinese texts of the actions that drop, delay, duplicate, hold or release messages. */
import type { ActionSubject, ActionTexts } from '../en/actionTexts.ts';
import type { messageActions as english } from '../en/messageActions.ts';

/** Follows a Chinese character, so a name brings its own space. */
function on({ names, name, link, links, path, variant }: ActionSubject): string {
  if (links !== undefined && link === '') return links === 'all' ? '全部链路上' : ` ${path} 上`;
  if (variant === 'all') return names.length === 0 ? '全部链路上' : ` ${names.join('、')} 之间的全部链路上`;
  if (variant === 'oneWay' || variant === 'absent') return ` ${names.join(' → ')} 上`;
  if (variant === 'inbound' || variant === 'outbound') return ` ${name} 的${variant === 'inbound' ? '入站' : '出站'}链路上`;
  return link !== '' ? ` ${link} 上` : name === '' ? '多条链路上' : ` ${name} 的链路上`;
}

function single(verb: string): ActionTexts {
  const what = (text: string) => (text === 'peer' ? '节点间调用' : text === '' ? '消息' : ` ${text}`);
  return {
    label: ({ text, variant }) => (variant === 'absent' ? [`${verb}未生效`, '未生效'] : [`${verb}一条${what(text)}`, verb]),
    done: (subject) =>
      subject.variant === 'absent'
        ? `${verb}未生效：当时${on(subject)}没有这条${what(subject.text)}`
        : `已${verb}${on(subject)}的${subject.variant === 'outbound' ? '' : '一条'}${what(subject.text)}`,
    branchWithout: ({ text }) => `未${verb}${what(text)}`,
  };
}

function random(noun: string, active: (amount: string) => string): ActionTexts {
  return {
    label: ({ text }) => (text === '' ? [`结束${noun}`] : [`${noun} ${text}`, noun]),
    done: (subject) => (subject.text === '' ? `已结束${on(subject)}的${noun}` : `${on(subject).trim()}${active(subject.text)}`),
    branchWithout: ({ text }) => (text === '' ? `未结束${noun}` : `无${noun}`),
  };
}

function describeRelease(subject: ActionSubject): string {
  const { ended, text } = subject;
  const links = on(subject).trim();
  if (ended === undefined) return `${links}不再丢弃或扣留${text === '' ? '消息' : ` ${text}`}`;
  const phrase = (verb: string, types: readonly string[]) =>
    types.length === 0 ? [] : `不再${verb}${types.length > 1 ? '消息' : ` ${types[0]}`}`;
  const phrases = [phrase('丢弃', ended.dropped), phrase('扣留', ended.held)].flat();
  return phrases.length === 0 ? '没有可解除的丢弃或扣留故障' : links + phrases.join('，也');
}

export const messageActions: typeof english = {
  dropMessage: single('丢弃'),
  delayMessage: single('延迟'),
  duplicateMessage: single('重复'),
  dropNext: {
    label: ({ text }) => [`丢弃下一条 ${text}`, '丢弃下一条'],
    done: (subject) => `丢弃${on(subject)}的下一条 ${subject.text}`,
    branchWithout: ({ text }) => `未丢弃 ${text}`,
  },
  drop: {
    label: ({ text }) => [`丢弃 ${text}`, '丢弃'],
    done: (subject) => `丢弃${on(subject)}的所有 ${subject.text}`,
    branchWithout: ({ text }) => `未丢弃 ${text}`,
  },
  hold: {
    label: ({ text }) => [`扣留 ${text}`, '扣留'],
    done: (subject) => `扣留${on(subject)}的所有 ${subject.text}`,
    branchWithout: ({ text }) => `未扣留 ${text}`,
  },
  release: {
    label: ({ text }) => (text === '' ? ['放行'] : [`放行 ${text}`, '放行']),
    done: describeRelease,
    branchWithout: ({ text }) => (text === '' ? '未放行消息' : `未放行 ${text}`),
  },
  loss: random('丢包', (share) => `随机丢弃 ${share} 的消息`),
  duplicate: random('重复', (share) => `随机重复 ${share} 的消息`),
  reorder: random('乱序', (delay) => `的消息乱序，最多延迟 ${delay}`),
};
