/** The texts of the actions that drop, delay, duplicate, hold or release messages. `text` is empty if an action ends a fault. */
import type { MessageActionName } from '../../view/index.ts';
import type { ActionSubject, ActionTexts } from './actionTexts.ts';
import { list } from './lists.ts';

function describeLinks({ names, name, link, links, path, variant }: ActionSubject): string {
  if (links !== undefined && link === '') return links === 'all' ? 'on all links' : `on ${path}`;
  if (variant === 'all') return names.length === 0 ? 'on all links' : `on all links among ${list(names)}`;
  if (variant === 'oneWay' || variant === 'absent') return `on ${names.join(' → ')}`;
  if (variant === 'inbound' || variant === 'outbound') return `on links ${variant === 'inbound' ? 'to' : 'from'} ${name}`;
  return link !== '' ? `on ${link}` : name === '' ? 'on several links' : `on links of ${name}`;
}

function single(verb: string, done: string): ActionTexts {
  const describeMessage = (subject: ActionSubject) =>
    `${subject.text === 'peer' ? 'peer call' : subject.text || 'message'} ${describeLinks(subject)}`;
  return {
    label: ({ text, variant }) => (variant === 'absent' ? [`${verb}: no effect`, 'no effect'] : [`${verb} one ${text}`, verb]),
    done: (subject) =>
      subject.variant === 'absent'
        ? `Nothing to ${verb}: that ${describeMessage(subject)} was not in flight`
        : `${done} ${subject.variant === 'outbound' ? 'the' : 'one'} ${describeMessage(subject)}`,
    branchWithout: ({ text }) => `${text} not ${done.toLowerCase()}`,
  };
}

function random(word: string, noun: string, active: (amount: string, links: string) => string): ActionTexts {
  return {
    label: ({ text }) => (text === '' ? [`end ${noun}`] : [`${word} ${text}`, word]),
    done: (subject) =>
      subject.text === '' ? `Ended ${noun} ${describeLinks(subject)}` : active(subject.text, describeLinks(subject)),
    branchWithout: ({ text }) => (text === '' ? `${noun} not ended` : `no ${noun}`),
  };
}

function describeRelease(subject: ActionSubject): string {
  const { ended, text } = subject;
  if (ended === undefined) return `Stopped dropping or holding ${text || 'messages'} ${describeLinks(subject)}`;
  const phrase = (verb: string, types: readonly string[]) =>
    types.length === 0 ? [] : `${verb} ${types.length > 1 ? 'messages' : types[0]}`;
  const phrases = [phrase('dropping', ended.dropped), phrase('holding', ended.held)].flat();
  return phrases.length === 0 ? 'Found no drop or hold fault to end' : `Stopped ${list(phrases)} ${describeLinks(subject)}`;
}

const duplicate: ActionTexts = random(
  'duplicate',
  'duplication',
  (share, links) => `Duplicating ${share} of messages ${links}, except forwarded writes`,
);

export const messageActions: Readonly<Record<MessageActionName, ActionTexts>> = {
  dropMessage: single('drop', 'Dropped'),
  delayMessage: single('delay', 'Delayed'),
  duplicateMessage: single('duplicate', 'Duplicated'),
  dropNext: {
    label: ({ text }) => [`drop next ${text}`, 'drop next'],
    done: (subject) => `Dropping the next ${subject.text} ${describeLinks(subject)}`,
    branchWithout: ({ text }) => `${text} not dropped`,
  },
  drop: {
    label: ({ text }) => [`drop ${text}`, 'drop'],
    done: (subject) => `Dropping every ${subject.text} ${describeLinks(subject)}`,
    branchWithout: ({ text }) => `${text} not dropped`,
  },
  hold: {
    label: ({ text }) => [`hold ${text}`, 'hold'],
    done: (subject) => `Holding every ${subject.text} ${describeLinks(subject)}`,
    branchWithout: ({ text }) => `${text} not held`,
  },
  release: {
    label: ({ text }) => (text === '' ? ['release'] : [`release ${text}`, 'release']),
    done: describeRelease,
    branchWithout: ({ text }) => `${text || 'messages'} not released`,
  },
  loss: random('loss', 'message loss', (share, links) => `Losing ${share} of the messages ${links}`),
  duplicate: {
    ...duplicate,
    answer: (subject) => `${duplicate.done(subject)}${subject.text === '' ? '' : ', which etcd would apply twice'}`,
  },
  reorder: random('reorder', 'reordering', (delay, links) => `Reordering messages by up to ${delay} ${links}`),
};
