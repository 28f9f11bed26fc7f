/** Chinese messages of the table of data. */
import type { data as english } from '../en/data.ts';

export const data: typeof english = {
  title: '数据',
  label: '各节点的数据',
  empty: '当前没有 key。put 写入的 key 会显示在这里。',
  noKey: '无此 key',
  missing: '缺失',
  missingShort: '缺失',
  states: { wiped: '已清空', notStarted: '未启动' },
  otherKeys(count, differing) {
    if (differing === undefined) return `另有 ${count} 个 key`;
    return differing === 0 ? `其余 ${count} 个都一致` : `另 ${count} 个，${differing} 个不一致`;
  },
  cell: (key, name, content) => `${name} 上的 ${key}：${content}`,
  openStore: (name) => `查看 ${name} 的 key`,
};
