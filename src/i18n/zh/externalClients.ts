/** Chinese messages of the menu item that opens ports for external clients. */
import type { externalClients as english } from '../en/externalClients.ts';

export const externalClients: typeof english = {
  open: '连接真实客户端',
  openNote: '用真实的 etcdctl 或你自己的程序访问这个集群。',
  noServer: '本地服务无响应，请启动或重启 etcdscope 程序',
};
