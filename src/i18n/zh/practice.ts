/** Chinese messages of practice exercises. */
import type { practice as english } from '../en/practice.ts';

export const practice: typeof english = {
  title: '练习',
  close: '关闭',
  kinds: {
    vote: '是否投票',
    append: '追加日志',
    commit: '能否提交',
    termAndRole: '任期与角色',
    possible: '日志能否出现',
    electable: '谁能当选',
    safe: '安全条目',
  },
  chooseKinds: (chosen, all) => `题型（已选 ${chosen}/${all}）`,
  keepOneKind: '至少保留一种题型。',
  score: (right, answered) => `已答 ${answered} 题，答对 ${right} 题`,
  badSeed: (text, digits) => `已忽略链接中的种子“${text}”。种子应为不超过 ${digits} 位的非负整数，如 ?practice=7。`,
  loading: '正在出题…',
  failed: (cause) => `出题失败：${cause}`,

  questions: {
    vote: '你会投票给它吗？',
    append: '你会接受这条 AppendEntries 吗？处理后你的日志是什么？',
    commit: '处理这条响应后，你的 commitIndex 是多少？',
    termAndRole: '处理这条消息后，你的任期和角色是什么？',
  },
  followFigure2: '以 Raft 论文的图 2 为准。',
  sentences: (sentences) => sentences.join(''),
  you: (name, role, members) => `你是 ${name}，${members} 节点集群中的 ${role}`,
  arrives: {
    requestVote: (sender) => `收到 ${sender} 的 RequestVote`,
    requestVoteReply: (sender) => `收到 ${sender} 的 RequestVote 响应`,
    appendEntries: (sender) => `收到 ${sender} 的 AppendEntries`,
    appendEntriesReply: (sender) => `收到 ${sender} 的 AppendEntries 响应`,
  },
  votes: '已得选票',
  empty: '空',
  termsOf: (name) => `${name}：各索引处条目的任期`,
  acknowledges: (index) => `它对应的请求把日志复制到索引 ${index}。`,

  grant: '投票',
  deny: '不投票',
  accept: '接受',
  reject: '拒绝',
  withLog: (decision, log) => `${decision}，日志：${log}`,
  termAndRole: (term, role) => `任期 ${term}，${role}`,

  rightAnswer: (options) => `正确答案：${options.join('、')}。`,
  yourAnswer: (options) => `你选了 ${options.join('、')}。`,
  missedRule: (name) => `忽略的规则：${name}。`,
  relevantRule: (name) => `相关规则：${name}。`,
  next: '下一题',
  showInRun: '在集群中查看',
  runTitle: '来自练习题',
  back: '返回练习',
};
