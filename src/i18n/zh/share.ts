/** Chinese messages of the dialogs that share a run and open a shared one. */
import type { share as english } from '../en/share.ts';

export const share: typeof english = {
  opening: '正在重放到保存的时刻',
  openingAt: (at, goal) => `${at} / ${goal}`,
  giveUp: '取消',
  sendLead: (clock) => `打开链接的人会在自己的标签页里得到这个集群在 ${clock} 时的样子。全部内容都在链接里，不会发往任何服务器。`,
  sendWhole: (clock) =>
    `打开链接的人会在自己的标签页里，从头看到这个集群直到 ${clock} 为止发生的一切。全部内容都在链接里，不会发往任何服务器。`,
  whole: '从头开始，展示发生过的一切',
  oneFuture: '这次运行有几个未来，只带上页面上的这一个。',
  code: '链接的二维码',
  dense: '链接较长，二维码较密：请靠近扫描。',
  uncoded: '链接太长，放不进二维码。',
  link: '链接',
  copy: '复制链接',
  copied: '已复制',
  save: '存为文件',
  unsaved: '没有页面能打开这样的文件，所以没有保存。',
  picture: '生成图片',
  tooLong: '发生的事情太多，链接装不下。请发送文件：对方把它拖到本页上，就能得到这一刻。',
  local: '本页只在这台机器上，所以链接也只在这台机器上有效。别人可以在自己的页面里打开文件。',
  network: (host) => `只要本机的 etcdscope 还在运行，同一网络中能访问 ${host} 的设备都可以打开此链接。`,
  networkAddress: '网络地址',
  published: (host) => `本页只在这台机器上。链接指向 ${host} 上公开的页面。`,
  departs: (clock) => `${clock === '' ? '' : `${clock} 之后，`}这次运行与保存时不同：etcdscope 后来有了改动。`,
  close: '关闭',
  refusedLink: '这个链接无法打开',
  refused: (file) => `${file} 无法打开`,
  unchanged: '页面照常运行，就像没有它一样。',
};
