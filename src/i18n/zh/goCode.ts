/** Chinese messages of the Go code dialog. */
import type { goCode as english } from '../en/goCode.ts';

export const goCode: typeof english = {
  title: 'Go 代码',
  lead: (line) => `用 etcd 官方 Go 客户端（clientv3）实现 ${line}。`,
  start: '先在项目目录中执行一次：',
  code: 'Go 程序',
  copy: '复制代码',
  copied: '已复制',
  noRequest: '请先执行一条命令，这里会显示最近一次请求对应的 Go 代码。',
  noProgram: (line) => `${line} 没有简短的 Go 等价写法。`,
};
