import type { Messages } from '../en/messages.ts';

export const flightLabels: Messages['flightLabels'] = {
  term: (term) => `任期 ${term}`,
  commit: (index) => `提交到 ${index}`,
  noEntries: '不带条目',
  has: (index) => `已有 ${index}`,
  reply: '响应',
  rejected: '拒绝',
  heartbeat: '心跳',
  heartbeatAck: '心跳响应',
  forRead: '用于读请求',
  preVoteGranted: '同意 PreVote',
  voteGranted: '同意投票',
  upTo: (index) => `截至 ${index}`,
  forward: '转发',
  request: '请求',
  other: '消息',
  lost: (name) => `已丢失：${name}`,
  title: '传输中的消息',
  route: (from, to, label) => `${from} 发往 ${to}：${label}`,
};
