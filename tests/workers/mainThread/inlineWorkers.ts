/** The real bus, members and historian in the test's own thread, behind message ports. */
import { startBus } from '../../../src/workers/bus/bus.ts';
import { startHistorian } from '../../../src/workers/historian/historian.ts';
import { startMember } from '../../../src/workers/member/member.ts';
import type { MemberResponse, WorkerRole } from '../../../src/workers/shared/protocol.ts';

export function startWorker(role: WorkerRole): Worker {
  const worker = { onmessage(_: { data: MemberResponse }) {}, terminate() {}, postMessage: {} };
  const respond = (data: MemberResponse) => queueMicrotask(() => worker.onmessage({ data }));
  worker.postMessage = role === 'bus' ? startBus(startWorker) : role === 'historian' ? startHistorian : startMember(respond);
  return worker as unknown as Worker; // the clients use nothing else
}
