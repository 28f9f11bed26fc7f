/** Chinese messages about saving, opening and sharing runs. */
import type { persistence as english } from '../en/persistence.ts';

export const persistence: typeof english = {
  choose: '打开保存的运行',
  picture: '图片',
  library: '我的运行记录',
  lessons: '课程',
  tutorial: '跟着教程走',
  opened: (title, ignored) => {
    const said = title === '' ? '已打开保存的运行' : `已打开：${title}`;
    return ignored.length === 0 ? said : `${said}。这里不认识、已略过：${ignored.join('、')}`;
  },
  gaveUp: '没有打开保存的运行',
  unkept: '浏览器不为本页保存任何内容：刷新后改动会丢失。',
  backToMyRun: { long: '回到我的记录', short: '我的记录' },
  toPreviousRun: { long: '我的上一条记录', short: '上一条' },
  returned: '已恢复你的运行记录',
  left: '上次的运行记录还在',
  takeLeft: '继续',
  whole: '在 etcdscope 中打开',
  newVersion: '本页有新版本，您的运行会在其中继续。',
  takeVersion: '使用',
  send: '分享这一刻',
  past: (percent) => `正在恢复过去：${percent}%`,
  comparePreVote: '有无预投票（PreVote）对比',
  goOn: '从这里继续',
  goOnTitle: '从这一刻开始另一个未来，原来的未来保留在旁边。',
  branched: (done) => (done === '' ? '另一个未来开始了，原来的未来已保留' : `${done}，原来的未来已保留`),
  backInFuture: '回到了原来的未来',
  mark: '在这一刻说点什么',
};
