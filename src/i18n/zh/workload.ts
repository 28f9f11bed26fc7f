/** Chinese messages for the background workload. */
import type { workload as english } from '../en/workload.ts';

export const workload: typeof english = {
  title: '后台负载',
  command: '后台负载…',
  commandNote: '持续发送读写请求，并用图表显示客户端看到的结果',
  lead: (prefix, timeoutSeconds) =>
    `一个客户端随机选择节点，对 ${prefix}1、${prefix}2 等 key 持续发送 put 和线性一致读，请求超过 ${timeoutSeconds} 秒即超时。时间线下方会显示吞吐量、延迟和错误数。`,
  fields: { rate: '每秒请求数', reads: '读请求占比（%）', keys: 'key 数量' },
  range: (least, most) => `${least} 到 ${most}`,
  invalid: (least, most) => `请输入 ${least} 到 ${most} 的整数。`,
  start: '启动',
  apply: '更新',
  stop: '停止负载',
  stopShort: '停止',
  request: '后台负载的请求',

  short: '后台负载',
  change: '后台负载设置',
  okRate: (count) => `成功 ${count}/s`,
  errorRate: (count) => `错误 ${count}/s`,
  latency: (mean) => `平均延迟 ${mean}`,
  table: '当前时刻之前每秒结束的请求',
  columns: ['时间', '成功', '错误', '平均延迟', '最高延迟'],
};
