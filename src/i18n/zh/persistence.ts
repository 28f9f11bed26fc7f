/** Chinese messages about saving, opening and sharing runs. */
import type { persistence as english } from '../en/persistence.ts';

export const persistence: typeof english = {
  openRun: '打开运行记录',
  exportImage: '导出图片',
  saveRun: '保存运行记录',
  opened: (title, ignored) => {
    const said = title === '' ? '已打开运行记录' : `已打开：${title}`;
    return ignored.length === 0 ? said : `${said}。已忽略未知字段：${ignored.join('、')}`;
  },
  openCancelled: '已取消打开运行记录',
  storageUnavailable: '浏览器存储不可用，刷新后改动会丢失。',
  backToMyRun: { long: '回到我的集群', short: '我的集群' },
  runRestored: '已恢复你的运行记录',
  previousRunAvailable: '上次的运行记录仍可恢复',
  resumePrevious: '继续',
  openInApp: '在 etcdscope 中打开',
  newVersion: '有新版本可用，更新后会保留当前运行。',
  update: '更新',
  share: '分享',
  restoringHistory: (percent) => `正在恢复历史：${percent}%`,
  comparePreVote: '对比开启和关闭 PreVote',
  branchHere: '从此处新建分支',
  branchHereTitle: '从当前时刻新建分支，原分支会保留。',
  branched: (done, isPaused) => `${done && `${done}，`}已新建分支（见“时间线”）${isPaused ? '。点“播放”继续' : ''}`,
  notBranched: '操作未执行：新分支已取消，或正在切换运行记录',
  tookOver: '现在由你操作',
  returnedToLesson: '已回到课程',
  returnedToBranch: '已回到原分支',
  addAnnotation: '添加备注或提问',
};
