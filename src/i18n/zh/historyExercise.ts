/** Chinese messages of the exercise on client histories. */
import type { historyExercise as english } from '../en/historyExercise.ts';

export const historyExercise: typeof english = {
  question: '最后一次 get 可能返回哪些值？',
  assumptions: '所有操作都是线性一致的，读写同一个 key，初始值为 0。每个横条表示一次操作从调用到返回的时间。',
  title: '客户端历史',
  time: '时间',
  timedOut: '超时',
  lastGet: '最后一次 get',
  operation: (client, operation, call, end, isTimedOut) =>
    `${client} 在时刻 ${call} 调用${operation}，在时刻 ${end} ${isTimedOut ? '超时' : '返回'}。`,
  overlaps: (operations) => `与它重叠的操作：${operations.join('、')}。`,

  misconceptions: {
    staleRead: ['get 可能看不到已完成的 put', 'put 返回之后发起的 get，只能读到它写入的值或在它之后写入的值。'],
    futureRead: ['只要有 put 写这个值，就可能读到', 'put 不可能在调用之前生效。'],
    oldUntilReturn: [
      'put 返回之前，总能读到旧值',
      '一旦有 get 返回了某个值，之后发起的 get 就不会读到更旧的值，即使那次 put 还没返回。',
    ],
    orderPerReader: ['不同的 get 可以看到不同的写入顺序', '两次 put 的先后一旦由某次 get 确定，就对所有 get 成立。'],
    timeoutFails: ['put 超时就是失败了，或不会再生效', '它可能在调用后的任意时刻生效，甚至晚于超时。'],
    timeoutSucceeds: ['超时的 put 一定覆盖了其他值', '仅凭超时，无法判断 put 是否生效、何时生效。'],
    effectAtReturn: ['put 返回时才生效', '与它重叠的 get 可能已经读到新值。'],
    effectAtCall: ['put 一调用就生效', '它可以在调用与返回之间的任意时刻生效。'],
    fixedPutOrder: ['重叠的 put 按调用或返回的先后生效', '只要不与 get 的结果矛盾，哪一个都可能后生效。'],
  },
  points: '圆点表示操作生效的瞬间。',
  verdict: (value, isPossible) => `${isPossible ? '可能' : '不可能'}返回 ${value}。`,
  order: (operations) => `一种合法顺序：${operations.join('、')}。`,
  noEffect: (put) => `这种情况下${put}始终没有生效。`,
  notYetWritten: (put) => `最后一次 get 返回之后，才调用${put}。`,
  newer: (first, second, older, newer) => `${first}返回之后才调用${second}，所以 ${newer} 比 ${older} 新。`,
  overwritten: (operation, value) => `${operation}在最后一次 get 调用之前已返回，所以那时 ${value} 已被覆盖。`,
};
