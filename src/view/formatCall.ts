/** Formats a call as a short etcdctl command. */
import type { CallFrame } from './frame/frame.ts';

/**
 * For example `put color green`.
 *
 * @param maxLength a longer key or value is truncated with an ellipsis
 */
export function formatCallFrame(call: CallFrame, maxLength = 18): string {
  const truncate = (text: string) => (text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text);
  switch (call.kind) {
    case 'put':
      return `put ${truncate(call.key)} ${truncate(call.value)}`;
    case 'get':
      return `get ${truncate(call.key)}`;
    case 'delete':
      return `del ${truncate(call.key)}`;
    case 'watch':
      return `watch ${truncate(call.key)}`;
    case 'memberList':
      return 'member list';
    case 'txn':
    case 'compaction':
    case 'other':
      return truncate(call.key);
  }
}
