/** Chinese messages for Chaos. */
import type { chaos as english } from '../en/chaos.ts';

export const chaos: typeof english = {
  title: '混沌测试',
  command: '混沌测试…',
  commandNote: '按种子随机注入故障',
  description: '虚拟时间每秒约注入一个随机故障，3.5 秒内自动恢复。种子相同，故障也相同。',
  fields: { seed: '随机种子', duration: '时长（秒）' },
  invalid: (field, least, most) => `${field}：请输入 ${least} 到 ${most} 的整数。`,
  start: '开始注入',
  stop: '停止注入',
  started: (seed, seconds) => `已开始混沌测试：种子 ${seed}，虚拟时间 ${seconds} 秒。可在“故障”中停止。`,
  running: (seconds) => `进行中，还剩 ${seconds} 秒`,
  stopped: '混沌测试已停止。',
  faultsRemain: '混沌测试已停止，但仍有故障未恢复。',
  heal: '恢复所有故障',
};
