/** Chinese messages of the side-by-side comparison of two runs. */
import type { compare as english } from '../en/compare.ts';
import { duration } from '../en/whyWording.ts';

const RESULTS = { ok: '成功', error: '返回错误', timeout: '超时', canceled: '被取消', open: '仍在等待' };

export const compare: typeof english = {
  title: '并排对比',
  currentRun: '当前运行',
  close: '关闭',
  opening: '正在把两边重放到同一时刻',
  hiddenDrill: '对比会透露演练的故障原因。请先打开并完成演练，或点“揭晓”。',
  failed: '其中一条运行记录无法重放。',
  runDifference: { first: '首个差异', same: '没有差异' },
  outcomeDifference: { first: '首个不同的结果', same: '结果相同' },
  sameState: '此刻角色、日志、链路和未完成的请求都相同',
  sameNow: '当前两边一致',
  differing: (parts) => `当前差异：${parts.join('、')}`,
  links: '链路',
  calls: '请求',

  differsAfter: (action) => `“${action}”之后，两边的结果首次不同。`,
  side: (settings, outcome) => `${settings}：${outcome}。`,
  outcome: {
    result: ({ result }) => `请求${RESULTS[result]}`,
    terms: ({ terms }) => (terms === 0 ? '没有产生新任期' : `最高任期增加 ${terms}`),
    leaders: ({ leaders }) => (leaders === 0 ? '之后没有 Leader' : `之后有 ${leaders} 个 Leader`),
    exits: ({ exits }) => (exits === 0 ? '没有节点退出' : `${exits} 个节点退出`),
    snapshots: ({ snapshots }) => `${snapshots ? '有' : '没有'}节点收到快照`,
    compacts: ({ compacts }) => `日志${compacts ? '被' : '没有'}压缩`,
    workloadFails: ({ workloadFails }) => `后台负载${workloadFails ? '有' : '没有'}请求失败`,
    workloadTime: ({ workloadTime = 0 }) => `后台负载的请求平均耗时 ${duration(workloadTime)}`,
    requestTime: ({ requestTime = 0 }) => `请求耗时 ${duration(requestTime)}`,
    electionTime: ({ electionTime = 0 }) => `${duration(electionTime)} 后选出 Leader`,
  },
  untilNextAction: '统计到下一个操作或运行结束为止。',
  sameOutcomes: '两种设置下每个操作的结果都一样：请求结果、新增任期和 Leader 数量相同，耗时相近。可以先制造一个故障再对比。',
  otherLeader: (names) => `两个集群最初的 Leader 不同，分别是 ${names.join(' 和 ')}；操作在两边作用于同名节点。`,
  skipped: (count) => `较小的集群没有相关节点，已跳过 ${count} 个操作。`,
  redirected: (count, name) => `较小的集群没有对应端点，${count} 个请求改发给 ${name}。`,
  singleMessage: '针对单条消息的操作，在没有这条消息的一边不生效。',
  extended: '网络分区时，多出的节点归入节点最多的一侧。',
};
