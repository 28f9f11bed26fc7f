/** Formats a call as a short etcdctl command. */
import { endRightToLeft, truncate } from '../base/index.ts';
import type { CallFrame } from './frame/frame.ts';

/**
 * For example `put color green` or `get cfg --rev=4`.
 *
 * @param maxLength a longer key or value is truncated with an ellipsis
 */
export function formatCallFrame(call: CallFrame, maxLength = 18): string {
  const command = call.isBackground ? undefined : (call.partOf?.contender.command ?? call.command ?? call.typed);
  if (command !== undefined) return truncate(command, 2 * maxLength);
  return [
    commandOf(call, maxLength),
    ...(call.flags ?? []).map((word) => (word.startsWith('--') ? word : truncate(word, maxLength))),
  ].join(' ');
}

function commandOf(call: CallFrame, maxLength: number): string {
  switch (call.kind) {
    case 'put':
      return `put ${endRightToLeft(truncate(call.key, maxLength))} ${truncate(call.value, maxLength)}`;
    case 'get':
      return `get ${truncate(call.key, maxLength)}`;
    case 'delete':
      return `del ${truncate(call.key, maxLength)}`;
    case 'watch':
      return `watch ${truncate(call.key, maxLength)}`;
    case 'memberList':
      return 'member list';
    case 'txn':
    case 'compaction':
    case 'other':
      return truncate(call.key, maxLength);
  }
}
