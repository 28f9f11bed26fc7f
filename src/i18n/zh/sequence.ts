/** Chinese messages of the sequence diagram. */
import type { sequence as english } from '../en/sequence.ts';

export const sequence: typeof english = {
  hint: '选中箭头或标记，可查看与它有因果关系的前后事件。拖动平移，滚轮或双指缩放。',
  folded: '事件太密，已折叠成短线，放大后可逐个查看。',
  keys:
    '左右方向键选择上一个或下一个事件，上下方向键切换泳道。Enter 查看详情，Shift+Enter 跳转到该事件的时刻。' +
    '加减号缩放，Shift 加方向键平移，Home 显示全程，End 回到最近的活动。“事件”标签页以文字列出同样的事件。',
  inspect: '查看详情',
  zoomIn: '放大（+）',
  zoomOut: '缩小（−）',
  wholeRun: '显示全程（Home）',
  follow: {
    buttons: { activity: '跟随最近活动', playhead: '跟随播放位置', off: '固定范围' },
    notes: {
      activity: '完整显示播放位置之前最近的一次选举、请求或故障',
      playhead: '保持当前缩放，随播放位置滚动',
      off: '停在你拖到的位置',
    },
  },
  filter: {
    button: (shown, all) => `类型 ${shown}/${all}`,
    label: (button) => `${button}：选择要显示的事件`,
    messages: '消息',
    others: '其他事件',
  },
  kinds: {
    client: '客户端请求与响应',
    election: '选举',
    replication: '日志复制',
    heartbeat: '心跳',
    read: 'ReadIndex',
    snapshot: '快照与日志压缩',
    peer: '其他节点间消息',
    role: '角色、任期与投票',
    log: '日志追加与截断',
    fsync: '落盘（fsync）',
    commit: '提交',
    apply: '应用',
    fault: '故障与恢复',
  },
  export: {
    button: '导出',
    save: (format) => `保存为 ${format}`,
    savePrint: (format) => `保存为 ${format}（白底黑白）`,
    copyMermaid: '复制为 Mermaid 文本',
    saveMermaid: '保存为 Mermaid 文本',
    copied: '已将可见范围复制为 Mermaid 文本',
    failed: '时序图导出失败',
    title: (from, to) => `${from} 至 ${to} 的时序图`,
  },

  playhead: '播放位置',
  client: (client) => `客户端 ${client}`,
  clients: (count) => `${count} 个客户端`,
  roles: { leader: 'Leader', follower: 'Follower', candidate: 'Candidate', preCandidate: 'PreCandidate', stopped: '已停止' },
  arrows: {
    accepted: (index) => `确认到 ${index}`,
    rejectedAt: (index) => `拒绝（${index} 不匹配）`,
    heartbeat: '心跳',
  },
  marks: {
    append: (indexes) => `追加 ${indexes}`,
    truncate: (index) => `从 ${index} 起截断`,
    fsync: (index) => `落盘 ${index}`,
    commit: (index) => `提交 ${index}`,
    apply: (index) => `应用 ${index}`,
    snapshot: (index) => `安装快照 ${index}`,
    compact: (index) => `压缩到 ${index}`,
    votesFor: (name) => `投给 ${name}`,
    rejects: (name) => `拒绝 ${name}`,
    ignores: (name) => `忽略 ${name}`,
    timeout: '超时',
    canceled: '已取消',
  },
};
