/** Chinese messages of the console's txn form. */
import type { txnForm as english } from '../en/txnForm.ts';

export const txnForm: typeof english = {
  title: '事务',
  open: '用表单填写 txn',
  parts: { compare: '如果', success: '那么', failure: '否则' },
  add: (part) => `${part}：添加一行`,
  remove: '删除这一行',
  fields: {
    target: '比较的字段',
    operator: '运算符',
    operation: '操作',
    key: 'key',
    prefix: '前缀（留空即所有 key）',
    value: '值',
    number: '数字',
    lease: '租约 ID',
    revision: 'revision',
  },
  pick: { keys: '现有的 key', leases: '现有的租约' },
  problems: {
    key: '请填写 key：etcd 不接受空 key。',
    operand: '请填写非负整数（最多 15 位）。key 不存在时按 0 算。',
    revision: '请填写非负整数（最多 15 位）。',
    lease: '请填写 lease grant 输出的十六进制 ID。',
  },
  omitted: (parts) => `以下内容不完整或表单不支持，没有填入：${parts.join('、')}`,
  sendsTo: (member) => `向 ${member} 发送 txn`,
  clear: '清空',
  close: '关闭',
  run: '执行',
};
