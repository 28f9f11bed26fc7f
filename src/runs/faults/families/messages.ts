/** Faults of messages: of a single one, of all of a type, and at random. */
import {
  canDuplicate,
  type LinkMessageType,
  type MessageFault,
  RAFT_MESSAGE_TYPES,
  SECOND,
  type SimTime,
} from '../../../sim/index.ts';
import { fraction, integer, scaled, word } from '../../validation/scalars.ts';
import type { Shape } from '../../validation/shape.ts';
import { LINKS_FIELD, optionalField, requiredField, UNLIMITED } from '../row/fields.ts';
import { DURATION, type FaultText, LINKS_OR_ALL, lineForm, type Operand, parseDuration } from '../row/operands.ts';
import type { FaultDefinition, FaultDefinitions } from '../row/row.ts';

/** A trace row has 32 bits for a message's time in flight. */
const MAX_DELAY: SimTime = 60 * SECOND;

const inBothForms = <T>(shape: Shape<T>) => ({ file: shape, memory: shape });
const TYPE_FIELD = inBothForms(word<LinkMessageType>(...RAFT_MESSAGE_TYPES, 'peer'));
const DELAY_FIELD = { file: scaled(SECOND, 0, MAX_DELAY), memory: integer(0, MAX_DELAY) };
const message = requiredField(TYPE_FIELD, 'The type of message; peer: any of etcd’s peer HTTP calls');
const id = requiredField(inBothForms(integer(0, UNLIMITED)), 'The id of the message; if it is not in flight, nothing happens');

const TYPE: Operand<LinkMessageType> = {
  choices: RAFT_MESSAGE_TYPES,
  // `next` and the words for links are not types, so a line that lacks its type is answered with an example.
  pattern: '(?!(?:next|all|leader)\\b)[A-Za-z]+',
  rule: { en: `the message types are ${RAFT_MESSAGE_TYPES.join(', ')}`, zh: `消息类型有 ${RAFT_MESSAGE_TYPES.join('、')}` },
  read: (text) => RAFT_MESSAGE_TYPES.find((type) => type.toLowerCase() === text.toLowerCase()),
};

const NEXT: Operand<true> = { pattern: 'next', read: () => true };

const PERCENT: Operand<number> = {
  pattern: '-?[\\d.]+ ?%',
  rule: { en: 'a percentage is between 0% and 100%', zh: '百分比应在 0% 到 100% 之间' },
  read(text) {
    const percent = Number(text.slice(0, -1));
    return percent >= 0 && percent <= 100 ? percent : undefined;
  },
};

const DELAY: Operand<SimTime> = {
  pattern: DURATION.pattern,
  rule: { en: `the delay is at most ${MAX_DELAY / SECOND}s`, zh: `延迟最多为 ${MAX_DELAY / SECOND}s` },
  read(text) {
    const delay = parseDuration(text);
    return delay !== undefined && delay <= MAX_DELAY ? delay : undefined;
  },
};

export const MESSAGE_FAULTS: FaultDefinitions<MessageFault['type']> = {
  dropMessage: {
    key: 'dropMessage',
    version: 2,
    target: 'links',
    fields: { links: requiredField(LINKS_FIELD, 'The link on which one message is dropped'), message, id },
    lines: [],
  },
  delayMessage: {
    key: 'delayMessage',
    version: 2,
    target: 'links',
    fields: {
      links: requiredField(LINKS_FIELD, 'The link on which one message is delayed'),
      message,
      id,
      delay: requiredField(DELAY_FIELD, 'How much later it arrives, in seconds'),
    },
    lines: [],
  },
  duplicateMessage: {
    key: 'duplicateMessage',
    version: 2,
    target: 'links',
    fields: { links: requiredField(LINKS_FIELD, 'The link on which one message is duplicated'), message, id },
    lines: [],
    refuse: (fault) =>
      canDuplicate(fault.message)
        ? undefined
        : {
            en: 'etcd would act on this message twice, and relies on TCP never to duplicate it',
            zh: 'etcd 会把这条消息执行两次，它依靠 TCP 保证消息不重复',
          },
  },
  drop: typeRow('drop', 'Links that drop all messages of a type', 'drop MsgApp 1>3', {
    en: 'drop all messages of a type on links, until released or healed',
    zh: '丢弃链路上某一类型的所有消息，直到 release 或 heal',
  }),
  dropNext: {
    key: 'dropNext',
    version: 2,
    target: 'links',
    fields: { links: requiredField(LINKS_FIELD, 'Links that each drop their next message of a type'), message },
    lines: [
      lineForm({
        example: 'drop next MsgApp 1>3',
        help: { en: 'drop only the next one that is sent on each link', zh: '只丢弃每条链路上接下来发出的那一条' },
        operands: [NEXT, TYPE, LINKS_OR_ALL],
        faults: ([, type, links]) => [{ type: 'dropNext', links, message: type }],
      }),
    ],
  },
  hold: typeRow('hold', 'Links that hold back all messages of a type', 'hold MsgVote 2>1', {
    en: 'hold back all messages of a type on links, until released or healed',
    zh: '拦截链路上某一类型的所有消息，直到 release 或 heal',
  }),
  release: {
    key: 'release',
    version: 2,
    target: 'links',
    fields: {
      links: requiredField(LINKS_FIELD, 'Links that deliver their held messages, and stop dropping and holding by type'),
      message: optionalField(TYPE_FIELD, 'Only this type of message; default: all'),
    },
    lines: [
      lineForm({
        example: 'release',
        help: {
          en: 'deliver held messages, and end drop and hold; release 2>1: on these links',
          zh: '放行被拦截的消息，并结束 drop 和 hold；release 2>1 只作用于这些链路',
        },
        operands: [LINKS_OR_ALL],
        faults: ([links]) => [{ type: 'release', links }],
      }),
      lineForm({
        example: 'release MsgVote 2>1',
        help: { en: 'the same for one type of message', zh: '同上，只针对一种消息类型' },
        operands: [TYPE, LINKS_OR_ALL],
        faults: ([type, links]) => [{ type: 'release', links, message: type }],
      }),
    ],
  },
  loss: percentRow('loss', 'Links that lose messages at random', 'loss 1-3 20%', {
    en: 'lose this share of the messages on links; 0% ends it',
    zh: '按这个比例随机丢弃链路上的消息；0% 表示结束',
  }),
  duplicate: percentRow('duplicate', 'Links that duplicate messages at random', 'duplicate all 10%', {
    en: 'deliver this share of Raft messages twice, except MsgProp; 0% ends it',
    zh: '按这个比例随机重复 Raft 消息（MsgProp 除外）；0% 表示结束',
  }),
  reorder: {
    key: 'reorder',
    version: 2,
    target: 'links',
    fields: {
      links: requiredField(LINKS_FIELD, 'Links whose messages can overtake each other'),
      delay: requiredField(DELAY_FIELD, 'The longest random delay of a message, in seconds; 0 ends the fault'),
    },
    lines: [
      lineForm({
        example: 'reorder 2 50ms',
        help: {
          en: 'delay each message by a random time up to this; 0ms ends it',
          zh: '给每条消息加上不超过该值的随机延迟，造成乱序；0ms 表示结束',
        },
        operands: [LINKS_OR_ALL, DELAY],
        faults: ([links, delay]) => [{ type: 'reorder', links, delay }],
      }),
    ],
  },
  healMessages: {
    key: 'healMessages',
    version: 2,
    target: 'links',
    fields: { links: requiredField(LINKS_FIELD, 'Links on which drop, hold, loss, duplicate and reorder end') },
    lines: [], // part of `heal`
  },
};

type Fields<Type extends MessageFault['type']> = Omit<Extract<MessageFault, { readonly type: Type }>, 'type'>;

function typeRow(type: 'drop' | 'hold', description: string, example: string, help: FaultText): FaultDefinition<Fields<'drop'>> {
  const line = lineForm({
    example,
    help,
    operands: [TYPE, LINKS_OR_ALL],
    faults: ([name, links]) => [{ type, links, message: name } as MessageFault], // both types have these fields
  });
  return {
    key: type,
    version: 2,
    target: 'links',
    fields: { links: requiredField(LINKS_FIELD, description), message },
    lines: [line],
  };
}

function percentRow(
  type: 'loss' | 'duplicate',
  description: string,
  example: string,
  help: FaultText,
): FaultDefinition<Fields<'loss'>> {
  const percent = requiredField(inBothForms(fraction(0, 100)), 'The share of messages; 0 ends the fault');
  const line = lineForm({
    example,
    help,
    operands: [LINKS_OR_ALL, PERCENT],
    faults: ([links, share]) => [{ type, links, percent: share }],
  });
  return {
    key: type,
    version: 2,
    target: 'links',
    fields: { links: requiredField(LINKS_FIELD, description), percent },
    lines: [line],
  };
}
