/** Chinese messages of the log editor. */
import type { logEditor as english } from '../en/logEditor.ts';

export const logEditor: typeof english = {
  title: '日志编辑器',
  close: '关闭',
  notInAssignment: '日志编辑器会直接给出答案，因此做作业期间不可用。',
  notInDrill: '演练结束后才能使用日志编辑器。',

  startFrom: '载入',
  currentRun: '当前运行',
  figure: (number) => `论文图 ${number}`,
  undo: '撤销',
  runTooLong: (name, length, most) => `${name} 有 ${length} 个条目，编辑器最多支持 ${most} 个。请先回退到更早的时刻。`,
  runCompacted: (name) => `${name} 最前面的条目已被快照取代。请先回退到更早的时刻。`,
  notStored: '浏览器存储不可用，关闭页面后这些内容会丢失。',

  rows: '日志文本',
  rowsHint: '每个节点一行，依次写出各条目的任期，如 S1: 1 1 2。空日志写作“-”。',
  term: '当前任期',
  anyTerm: '不限',
  commands: '命令',
  addMember: '添加节点',
  removeMember: (name) => `移除 ${name}`,
  grid: '日志',
  gridHint: '在格子中输入任期，清空即删除该条目。可用方向键移动。',
  index: '索引',
  cell: (name, index) => `${name}，索引 ${index}`,
  commandCell: (cell) => `${cell} 的命令`,
  badTerm: '任期必须是从 1 开始的整数。',
  marks: { broken: '违反规则', safe: '安全', changed: '本步写入', watched: '可能丢失的条目' },

  checking: '正在检查…',
  noFigure: '日志文本无误后，这里会显示结论。',
  failed: '无法检查这些日志。',
  retry: '刷新页面不会丢失已输入的内容。',
  occurs: '这些日志可能出现吗？',
  showHistory: '查看形成过程',
  previous: '上一步',
  next: '下一步',
  step: (number, count) => `第 ${number} 步，共 ${count} 步`,
  emptyStart: '所有日志均为空。',
  givenStart: '所有节点带着这些日志重启。',
  leader: 'Leader',
  voter: '投票',

  wins: '下一次选举谁能当选？',
  winners: (names) => `${names.join('、')} 可以当选。`,
  candidacy: (canWin, votes, members) => `${canWin ? '可以当选' : '无法当选'}：可得 ${votes} 票，共 ${members} 票`,

  safe: '哪些条目是安全的？',
  safeUpTo: (index) => (index === 0 ? '没有安全的条目。' : `标有 ✓ 的条目，到索引 ${index} 为止。`),
  safeMeaning:
    '假设所有节点此刻重启，且网络中没有未送达的消息：如果今后任何可能的 Leader 都含有某个条目，它就是安全的。安全不等于已提交，仅凭日志看不出 Leader 提交到了哪里。',
  showLoss: (index, term) => `索引 ${index}、任期 ${term} 的条目如何丢失`,
  laterLost: '一个条目丢失时，它后面的条目也随之丢失。',

  run: '从这里运行',
  runAnyway: '仍然运行',
  differences:
    '与论文不同，etcd 的新 Leader 会立即追加一个空条目（no-op），提交它时也就提交了之前的条目。运行时节点名为 n1、n2……，每个条目是一条预置的 put，commit index 从 0 开始。',
  runImpossible: '这些日志不可能出现，从它们开始运行时，Raft 的保证可能不成立。',
  runUndecided: '无法判定这些日志能否出现，从它们开始运行时，Raft 的保证可能不成立。',
  cannotRun: (cause) => `引擎无法从这些日志启动。${cause}`,
  termTooHigh: (most) => `运行的初始任期最大为 ${most}。`,
  runTitle: '来自日志编辑器',
  started: '已载入你的日志。点“播放”，或点击某个节点触发选举超时。',
};
