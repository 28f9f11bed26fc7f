/** The value that a txn's compare found, in Chinese. */
import type { CompareReport } from '../../view/index.ts';

export function foundByCompare({ compare, result }: CompareReport): string {
  if (result === undefined) return '未求值：etcd 遇到第一个不成立的条件就停止';
  if (!result.exists) return compare.target === 'value' ? 'key 不存在，对 value 的比较一律不成立' : 'key 不存在，按 0 比较';
  if (result.witness === undefined) return '范围内靠后的某个 key 不满足';
  const { key, actual } = result.witness;
  if (compare.rangeEnd === '') return `实际为 ${actual}`;
  return `${result.holds ? '范围内所有 key 都满足，其中 ' : ''}${key} 实际为 ${actual}`;
}
