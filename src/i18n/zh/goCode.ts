/** Chinese messages of the Go code dialog. */
import type { goCode as english } from '../en/goCode.ts';

export const goCode: typeof english = {
  title: '用 Go 做同样的事',
  lead: (line) => `${line}，用 etcd 官方客户端库写成程序。`,
  start: '先在程序目录里执行一次：',
  code: 'Go 程序',
  copy: '复制程序',
  copied: '已复制',
  nothing: '请先输入一条命令：最近一次请求会在这里变成 Go 程序。',
  noProgram: (line) => `${line} 没有简短的程序写法：它是给命令行用的。`,
  close: '关闭',
};
