/** Chinese messages of the status bar for external clients. */
import type { externalClientsBar as english } from '../en/externalClientsBar.ts';

export const externalClientsBar: typeof english = {
  title: '外部程序',
  opening: '正在打开各成员的端口……',
  line: '在启动程序的 shell 里执行',
  copy: '复制',
  copied: '已复制',
  nobody: '还没有程序连接。',
  connected: '已连接，实时运行。',
  watched: '已连接，慢放中。',
  fixed: '已连接。',
  watch: '慢放，看请求传递',
  watchNote: '慢放时一个请求需要几秒。etcdctl 等待 5 秒后放弃，加上 --command-timeout=60s 可以等得更久。',
  keepUp: '恢复实时',
  waits: (count) => `时间已暂停：${count} 个请求在等待。`,
  waitsForLive: (count) => `${count} 个请求在等待，回到最新时刻后才会处理。`,
  nearlyFull: '本标签页保留每个请求，快满了。',
  full: '本标签页已满：请求在等待，数据没有丢失。',
  goOn: '在新集群中继续',
  goOnNote: '键、租约和用户都保留，端口不变。您可以回到现在这个集群。',
  wentOn: '新集群，键与之前相同',
  noLeader: '这个集群没有 leader：请先启动成员或恢复链路',
  close: '关闭端口',
  lost: (start) => `本地服务器已停止，端口已关闭。请执行 ${start}，再重新加载本页。`,
};
