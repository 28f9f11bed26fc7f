/** In Chinese, an active fault is a state, equal faults share a clause, and advice names each repair once and comes last. */
import { expect, test } from 'vitest';
import { formatDiagnosis } from '../../src/i18n/formatDiagnosis.ts';
import { formatAction, loadMessages } from '../../src/i18n/index.ts';
import type { ActionDescription, Diagnosis } from '../../src/view/index.ts';

const zh = await loadMessages('zh');
const en = await loadMessages('en');

function fault(
  is: ActionDescription['is'],
  members: number[],
  text = '',
  rest: Partial<ActionDescription> = {},
): ActionDescription {
  return { is, members, text, ...rest };
}

function diagnosis(parts: Partial<Diagnosis>): Diagnosis {
  return { member: 'n1', request: undefined, obstacle: undefined, advice: [], faults: [], claims: [], ...parts };
}

test.each([
  ['n1 的数据目录已被删除', [fault('wipe', [1])]],
  ['n1 与 n2 之间的 MsgApp 全被扣留', [fault('hold', [1, 2], 'MsgApp')]],
  ['n3 发往 n2 的下一条 MsgApp 将被丢弃', [fault('dropNext', [3, 2], 'MsgApp', { variant: 'oneWay' })]],
  ['n1 的时钟以 1.5 倍速运行', [fault('clockRate', [1], '×1.5')]],
  ['n1 与 n2 之间的消息全部丢失', [fault('loss', [1, 2], '100%')]],
  ['n2、n3 宕机；n4 已挂起', [fault('stop', [3]), fault('pause', [4]), fault('stop', [2])]],
  ['n1 与 n2、n3 之间的链路被切断', [fault('cut', [1, 2]), fault('cut', [1, 3])]],
  ['n1、n2、n3 之间的所有链路被切断', [fault('cut', [1, 2]), fault('cut', [1, 3]), fault('cut', [2, 3])]],
  ['n1、n2、n3、n4、n5、n6 之间的部分链路被切断', [fault('cut', [1, 2]), fault('cut', [3, 4]), fault('cut', [5, 6])]],
  ['多条链路上的 MsgApp 全被丢弃', [fault('drop', [1, 2], 'MsgApp'), fault('drop', [3, 4], 'MsgApp')]],
  ['n1 宕机；n2 已挂起；另有 2 项故障', [fault('stop', [1]), fault('pause', [2]), fault('wipe', [3]), fault('wipe', [4])]],
])('active faults: %s', (clause, faults) => {
  expect(zh.quorum.faults(faults)).toBe(`当前故障：${clause}。`);
});

test('the confirmation of a lasting fault does not read as an order', () => {
  expect(formatAction(zh, fault('hold', [1, 2], 'MsgApp')).done).toBe('开始扣留 n1 与 n2 之间的 MsgApp');
});

test('a fault that the obstacle has stated is not listed again', () => {
  const stopped = diagnosis({ obstacle: { type: 'stopped' }, faults: [fault('stop', [1]), fault('stop', [2])] });
  expect(formatDiagnosis(zh, stopped, true)).toBe('n1 没有在运行。报错时还有其他故障：n2 宕机。');
});

test('advice names each repair once, and follows the outcome only in Chinese', () => {
  const faults = [fault('loss', [1, 2], '30%'), fault('loss', [2, 3], '60%'), fault('hold', [1, 2], 'MsgApp')];
  const remedy = { starts: [], faults, isMinimal: true, claims: [] };
  const advised = diagnosis({ advice: [{ remedy, retryAt: undefined, isAtOnce: true, claims: [] }] });
  expect(formatDiagnosis(zh, advised, true, '结果。')).toBe('结果。可以取消丢包，并放行被扣留的 MsgApp，然后重试。');
  expect(formatDiagnosis(en, advised, true, 'Outcome.')).toMatch(/^To fix this.* Outcome\.$/);
});
