/** Chinese texts of the actions that drop, delay, duplicate, hold or release messages. */
import type { ActionSubject, ActionTexts } from '../en/actionTexts.ts';
import type { messageActions as english } from '../en/messageActions.ts';
import { spaced } from './clientName.ts';

/** Words one group of a path, such as `n1 – n2, n3` or `n1 → n2`. */
function between(group: string): string {
  const [from, sign, to] = group.replaceAll(', ', '、').split(/ ([–→]) /);
  return sign === '→' ? ` ${from} 发往 ${to} ` : ` ${from} 与 ${to} 之间`;
}

/** Says where the messages travel. It stands between a Chinese character and 的, so a name brings its own spaces. */
function on({ names, name, link, links, path, variant }: ActionSubject): string {
  if (links !== undefined && link === '') return links === 'all' ? '所有链路上' : path.split('; ').map(between).join('以及');
  if (variant === 'all') return names.length === 0 ? '所有链路上' : ` ${names.join('、')} 之间`;
  if (variant === 'oneWay' || variant === 'absent') return ` ${names.join(' 发往 ')} `;
  if (variant === 'inbound') return `发往 ${name} `;
  if (variant === 'outbound') return ` ${name} 发出`;
  if (link !== '') return ` ${link.replace('–', ' 与 ')} 之间`;
  return name === '' ? '多条链路上' : ` ${name} 收发`;
}

function single(verb: string): ActionTexts {
  const what = (text: string) => (text === 'peer' ? '节点间调用' : text === '' ? '消息' : ` ${text}`);
  return {
    label: ({ text, variant }) => (variant === 'absent' ? [`${verb}未生效`, '未生效'] : [`${verb}一条${what(text)}`, verb]),
    done: (subject) =>
      subject.variant === 'absent'
        ? spaced`${on(subject).trimStart()}的这条${what(subject.text)}不在传输中，${verb}未生效`
        : `已${verb}${on(subject)}的${subject.variant === 'outbound' ? '' : '一条'}${what(subject.text)}`,
    branchWithout: ({ text }) => `未${verb}${what(text)}`,
  };
}

function random(noun: string, ended: string, active: (amount: string) => string): ActionTexts {
  return {
    label: ({ text }) => (text === '' ? [`结束${noun}`] : [`${noun} ${text}`, noun]),
    done: (subject) =>
      subject.text === ''
        ? `${on(subject).trimStart()}的消息不再${ended}`
        : `${on(subject).trimStart()}的消息${active(subject.text)}`,
    branchWithout: ({ text }) => (text === '' ? `未结束${noun}` : `无${noun}`),
  };
}

function describeRelease(subject: ActionSubject): string {
  const { ended, text } = subject;
  const named = (types: readonly string[]) => (types.length === 1 && types[0] !== '' ? ` ${types[0]}` : '消息');
  if (ended === undefined) return `不再丢弃或扣留${on(subject)}的${named([text])}`;
  const { dropped, held } = ended;
  if (dropped.length === 0) return held.length === 0 ? '没有可解除的丢弃或扣留故障' : `不再扣留${on(subject)}的${named(held)}`;
  return `不再丢弃${on(subject)}的${named(dropped)}${held.length === 0 ? '' : `，也不再扣留${named(held)}`}`;
}

function every(verb: string, subject: ActionSubject): string {
  const place = on(subject);
  return `${verb}${place}的${place.startsWith('所有') ? '' : '所有'} ${subject.text}`;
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
    done: (subject) => every('丢弃', subject),
    branchWithout: ({ text }) => `未丢弃 ${text}`,
  },
  hold: {
    label: ({ text }) => [`扣留 ${text}`, '扣留'],
    done: (subject) => every('扣留', subject),
    branchWithout: ({ text }) => `未扣留 ${text}`,
  },
  release: {
    label: ({ text }) => (text === '' ? ['放行'] : [`放行 ${text}`, '放行']),
    done: describeRelease,
    branchWithout: ({ text }) => (text === '' ? '未放行消息' : `未放行 ${text}`),
  },
  loss: random('丢包', '随机丢失', (share) => `有 ${share} 会随机丢失`),
  duplicate: random('重复', '随机重复', (share) => `有 ${share} 会随机重复`),
  reorder: random('乱序', '乱序', (delay) => `会乱序，最多延迟 ${delay}`),
};
