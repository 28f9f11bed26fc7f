/** Chinese messages about saving, opening and sharing runs. */
import type { persistence as english } from '../en/persistence.ts';

export const persistence: typeof english = {
  choose: '打开运行记录',
  picture: '导出图片',
  library: '已保存的记录',
  lessons: '课程',
  tutorial: '入门教程',
  opened: (title, ignored) => {
    const said = title === '' ? '已打开运行记录' : `已打开：${title}`;
    return ignored.length === 0 ? said : `${said}。已忽略未知字段：${ignored.join('、')}`;
  },
  gaveUp: '已取消打开运行记录',
  unkept: '浏览器存储不可用，刷新后改动会丢失。',
  backToMyRun: { long: '回到我的记录', short: '我的记录' },
  toPreviousRun: { long: '我的上一条记录', short: '上一条' },
  returned: '已恢复你的运行记录',
  left: '上次的运行记录仍可恢复',
  takeLeft: '继续',
  whole: '在 etcdscope 中打开',
  newVersion: '有新版本可用，更新后会保留当前运行。',
  takeVersion: '更新',
  send: '分享',
  past: (percent) => `正在恢复历史：${percent}%`,
  comparePreVote: '对比开启和关闭 PreVote',
  goOn: '从此处新建分支',
  goOnTitle: '从当前时刻新建分支，原分支会保留。',
  branched: (done) => (done === '' ? '已从此处新建分支' : `${done}，已从此处新建分支`),
  backInFuture: '已回到原分支',
  mark: '添加备注或提问',
};
