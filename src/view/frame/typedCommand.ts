/** Names the command behind a call. */
import { COMMAND_NAMES } from '../../sim/index.ts';
import type { CallFrame, Frame } from './frame.ts';

/** The name of the command that makes a call, without arguments: `put`, `member add`, `lock`. */
export function typedCommandOf({ callIndex }: Frame, call: CallFrame): string {
  const blocking = (call.partOf?.contender ?? call).command?.split(' ')[0];
  const request = callIndex.byCall.get(call.id)?.result.request ?? callIndex.log.open.get(call.id)?.request.type;
  // The call log leaves out the workload.
  return blocking ?? call.typed ?? (request === undefined ? call.kind : COMMAND_NAMES[request]);
}
