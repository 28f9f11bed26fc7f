/** Chinese messages of the menu item that opens ports for external clients. */
import type { externalClients as english } from '../en/externalClients.ts';

export const externalClients: typeof english = {
  open: '让外部程序接入',
  openNote: 'etcdctl 或您自己的程序可以访问这个集群。',
  noServer: '本地服务器没有响应：请重新启动 etcdscope',
};
