/** The row of phases and the tally at the leader, in Chinese. */
import type { phases as english } from '../en/phases.ts';

export const phases: typeof english = {
  title: (subject) => `进度：${subject}`,
  election: (candidate) => (candidate === '' ? '选举' : `${candidate} 竞选`),
  repair: (follower) => `修复 ${follower}`,
  names: {
    asked: '转发',
    replicating: '复制',
    committed: '已提交',
    answered: '应用并响应',
    refused: '被拒绝',
    applied: '已应用',
    confirmingRead: '确认 Leader',
    reading: '读取并响应',
    timeout: '超时',
    preVote: 'PreVote',
    vote: '投票',
    leader: '当选',
    check: '一致性检查',
    backUp: '回退',
    overwrite: '覆盖',
    append: '追加',
    snapshot: '快照',
    caughtUp: '已追上',
  },
  simplePreVote: '试探投票',
  marks: { stuck: '卡在这一步', abandoned: '客户端已不再等待', failed: '在这一步失败' },
  tally: {
    entry: (index) => `条目 ${index}`,
    needs: (count) => `需 ${count} 个确认`,
    needsBoth: '都需过半',
    sides: ['旧', '新'],
    committed: '已提交',
    dots: (have, needed) => `需要 ${needed} 个，目前 ${have} 个`,
  },
};
