/** In Chinese, an active fault is a state, equal faults share a clause, and advice names each repair once right after its cause. */
import { expect, test } from 'vitest';
import { formatDiagnosis } from '../../src/i18n/formatDiagnosis.ts';
import { formatAction, loadMessages } from '../../src/i18n/index.ts';
import { describeFaults } from '../../src/i18n/zh/activeFaults.ts';
import type { ActionDescription, Diagnosis, Remedy } from '../../src/view/index.ts';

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
  ['n1 与 n2 之间的 MsgApp 全被拦截', [fault('hold', [1, 2], 'MsgApp')]],
  ['n3 发往 n2 的下一条 MsgApp 将被丢弃', [fault('dropNext', [3, 2], 'MsgApp', { variant: 'oneWay' })]],
  ['n1 的时钟以 1.5 倍速运行', [fault('clockRate', [1], '×1.5')]],
  ['n1 与 n2 之间的消息全部丢失', [fault('loss', [1, 2], '100%')]],
  ['n2、n3 宕机；n4 已挂起', [fault('stop', [3]), fault('pause', [4]), fault('stop', [2])]],
  ['n1 与 n2、n3 之间的链路被切断', [fault('cut', [1, 2]), fault('cut', [1, 3])]],
  ['n1、n2、n3 之间的所有链路被切断', [fault('cut', [1, 2]), fault('cut', [1, 3]), fault('cut', [2, 3])]],
  ['3 条链路被切断', [fault('cut', [1, 2]), fault('cut', [3, 4]), fault('cut', [5, 6])]],
  ['多条链路上的 MsgApp 全被丢弃', [fault('drop', [1, 2], 'MsgApp'), fault('drop', [3, 4], 'MsgApp')]],
  ['n1 与 n2 之间的 MsgApp、MsgVote 全被拦截', [fault('hold', [1, 2], 'MsgApp'), fault('hold', [1, 2], 'MsgVote')]],
  [
    '所有链路上的 MsgApp 全被丢弃；n1 与 n2 之间的 MsgVote 全被丢弃',
    [fault('drop', [], 'MsgApp', { variant: 'all' }), fault('drop', [1, 2], 'MsgVote')],
  ],
  ['n1 与 n4 之间的链路被切断，n3 到 n2 的链路单向中断', [fault('cut', [1, 4]), fault('cut', [3, 2], '', { variant: 'oneWay' })]],
  ['n1 宕机；n2 已挂起；另有 2 项故障', [fault('stop', [1]), fault('pause', [2]), fault('wipe', [3]), fault('wipe', [4])]],
])('active faults: %s', (clause, faults) => {
  expect(describeFaults(faults)).toBe(`当前故障：${clause}。`);
});

test('the confirmation of a lasting fault does not read as an order', () => {
  expect(formatAction(zh, fault('hold', [1, 2], 'MsgApp')).done).toBe('开始拦截 n1 与 n2 之间的 MsgApp');
});

test('a fault that the obstacle has stated is not listed again', () => {
  const stopped = diagnosis({ obstacle: { type: 'stopped' }, faults: [fault('stop', [1]), fault('stop', [2])] });
  expect(formatDiagnosis(zh, stopped, true)).toBe('n1 没有在运行。报错时还有其他故障：n2 宕机。');
});

test('advice names each repair once, and follows the outcome only in Chinese', () => {
  const faults = [fault('loss', [1, 2], '30%'), fault('loss', [2, 3], '60%'), fault('hold', [1, 2], 'MsgApp')];
  const remedy = { starts: [], faults, isMinimal: true, claims: [] };
  const advised = diagnosis({ advice: [{ remedy, retryAt: undefined, isAtOnce: true, claims: [] }] });
  expect(formatDiagnosis(zh, advised, true, '结果。')).toBe('结果。可以关闭丢包模拟，并放行被拦截的 MsgApp，然后重试。');
  expect(formatDiagnosis(en, advised, true, 'Outcome.')).toMatch(/^To retry.* Outcome\.$/);
});

function advising(remedy: Partial<Remedy>): Diagnosis['advice'][number] {
  return {
    remedy: { starts: [], faults: [], isMinimal: true, claims: [], ...remedy },
    retryAt: undefined,
    isAtOnce: true,
    claims: [],
  };
}

test('nothing stands between a fault and its repair', () => {
  const faults = [fault('loss', [1, 2], '100%')];
  const advised = diagnosis({ faults, advice: [advising({ faults })] });
  const causeAndRepair = '当前故障：n1 与 n2 之间的消息全部丢失。请关闭丢包模拟。';
  expect(formatDiagnosis(zh, advised, false, '结果。')).toBe(`结果。${causeAndRepair}`);
  expect(formatDiagnosis(zh, advised, false, zh.diagnoses.afterRead)).toBe(causeAndRepair + zh.diagnoses.afterRead);
});

test('steps that may be unnecessary are a list, and another way has its own sentence', () => {
  const starts = [{ verb: 'start', members: ['n2', 'n3', 'n4', 'n5'], count: 2 }] as const;
  const steps = advising({ starts, faults: [fault('dropNext', [1, 2], 'MsgApp')], isMinimal: false });
  expect(formatDiagnosis(zh, diagnosis({ advice: [steps, { retryAt: 'n6', isAtOnce: true, claims: [] }] }), true)).toBe(
    '重试之前，可以试试这些办法（不一定都需要）：启动 n2 至 n5 中的任意 2 个；取消丢弃 MsgApp。也可以改连 n6。',
  );
});

test('two remedies with the same words are advised once, in both languages', () => {
  const advice = [1, 2].map((member) => advising({ faults: [fault('split', [member])] }));
  expect(formatDiagnosis(en, diagnosis({ advice }), false)).toBe('Heal the partition.');
  expect(formatDiagnosis(zh, diagnosis({ advice }), false)).toBe('请修复分区。');
});
