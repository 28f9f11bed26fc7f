/** A client's oldest request that has waited for longer than a healthy cluster needs. */

import { deepEqual } from '../../../base/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import { type Frame, formatCallFrame, hasPassed } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useFrame, useTimedFrame } from '../../core/hooks.ts';

/** Virtual µs. */
const MIN_SHOWN_WAIT = 400_000;

interface Wait {
  readonly call: number;
  readonly command: string;
  readonly startedAt: number;
  /** 0 = none. */
  readonly deadline: number;
}

export function usePendingRequest(client: number): (Wait & { readonly status: string | undefined }) | undefined {
  const messages = useMessages().console;
  const wait = useFrame((frame) => oldestWait(frame, client), deepEqual);
  const status = useTimedFrame(({ time }) => wait && formatWait(messages, time, wait));
  return wait && { ...wait, status };
}

/** Formats the status as `waiting, 1.6 of 5 s`. */
export function formatWait(messages: Messages['console'], now: number, wait: Pick<Wait, 'startedAt' | 'deadline'>): string {
  const seconds = ((now - wait.startedAt) / 1_000_000).toFixed(1);
  const timeout = String(Math.round((wait.deadline - wait.startedAt) / 100_000) / 10);
  return messages.waiting(wait.deadline === 0 ? messages.elapsed(seconds) : messages.elapsedOfTimeout(seconds, timeout));
}

function oldestWait(frame: Frame, client: number): Wait | undefined {
  const own = frame.calls.filter((call) => call.client === client);
  const call = own.find(({ state, kind, answer }) => state === 'open' && kind !== 'watch' && answer === undefined);
  if (call === undefined || !hasPassed(frame, call.begunAt + MIN_SHOWN_WAIT)) return undefined;
  return {
    call: call.id,
    command: formatCallFrame(call, Number.POSITIVE_INFINITY),
    startedAt: call.begunAt,
    deadline: call.deadline,
  };
}
