/**
 * The oldest pending request, with its progress towards a quorum and its elapsed virtual time. The clock is updated outside React.
 */

import { deepEqual } from '../../../base/index.ts';
import { countedDisks, type Frame, formatCallFrame, hasPassed, type RequestState, requestStateOf } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useFrame, useTimedFrame } from '../../core/hooks.ts';
import { QuorumDots } from '../log/icons.tsx';
import { InspectButton } from './InspectButton.tsx';
import styles from './PendingRequest.module.css';

/** Shorter waits show no clock; virtual µs. */
const MIN_SHOWN_WAIT = 400_000;

interface Wait {
  readonly call: number;
  readonly text: string;
  readonly client: number;
  readonly have: number;
  readonly needed: number;
  /** This is set if its entry can never be committed. */
  readonly loss: RequestState | undefined;
  /** It has waited for longer than a healthy cluster needs. */
  readonly isLong: boolean;
  readonly term: number;
  readonly startedAt: number;
  readonly deadline: number;
}

interface PendingRequestProps {
  /** This client's requests are shown in preference to others. */
  readonly client: number;
  /** Shows only this client's requests. */
  readonly ownOnly?: boolean;
}

export function PendingRequest({ client, ownOnly = false }: PendingRequestProps) {
  const { console: messages, diagnoses } = useMessages();
  const { selection } = useApp();
  const { predictions } = useDisclosure();
  const wait = useFrame((frame) => oldestWait(frame, client, ownOnly, predictions), deepEqual);
  const waited = useTimedFrame(({ time }) => wait && formatWait(messages, time, wait));
  if (wait === undefined) return undefined;
  return (
    <span
      className={styles.waiting}
      data-call={wait.call}
      data-have={wait.have}
      data-needed={wait.needed}
      data-lost={wait.loss && true}
      onPointerEnter={() => selection.getState().hover({ type: 'call', call: wait.call })}
      onPointerLeave={() => selection.getState().hover(undefined)}
    >
      {/* The input beside it names the session's own command. */}
      {wait.client !== client && (
        <span className={styles.command} translate="no">
          {wait.text}
        </span>
      )}
      <span>{wait.loss ? diagnoses.wordRequest(wait.loss)[0] : messages.waiting}</span>
      {wait.needed > 0 && (
        <QuorumDots small have={wait.have} needed={wait.needed} term={wait.term} label={messages.dots(wait.have, wait.needed)} />
      )}
      <span className={styles.clock} translate="no">
        {waited}
      </span>
      {wait.isLong && <InspectButton call={wait.call} command={wait.text} showsWhy />}
    </span>
  );
}

/** Formats the elapsed time as `1.6 of 5 s`; '' for a short wait. */
export function formatWait(
  messages: { readonly elapsedOfTimeout: (seconds: string, all: string) => string; readonly elapsed: (seconds: string) => string },
  now: number,
  wait: Pick<Wait, 'startedAt' | 'deadline'>,
): string {
  const waited = now - wait.startedAt;
  if (waited < MIN_SHOWN_WAIT) return '';
  const seconds = (waited / 1_000_000).toFixed(1);
  return wait.deadline === 0
    ? messages.elapsed(seconds)
    : messages.elapsedOfTimeout(seconds, String(Math.round((wait.deadline - wait.startedAt) / 100_000) / 10));
}

function oldestWait(frame: Frame, client: number, ownOnly: boolean, mayPredict: boolean): Wait | undefined {
  const open = frame.calls.filter((call) => call.state === 'open' && call.kind !== 'watch' && call.answer === undefined);
  const call = open.find((each) => each.client === client) ?? (ownOnly ? undefined : open[0]);
  if (call === undefined) return undefined;
  const state = requestStateOf(frame, call);
  const loss = mayPredict && state?.type === 'lost' ? state : undefined;
  const isEntry = mayPredict && call.index > 0 && loss === undefined;
  return {
    call: call.id,
    client: call.client,
    text: formatCallFrame(call, Number.POSITIVE_INFINITY),
    have: isEntry ? countedDisks(frame, call.term, call.index) : 0,
    needed: isEntry ? frame.quorum : 0,
    loss,
    isLong: hasPassed(frame, call.begunAt + MIN_SHOWN_WAIT),
    term: call.term,
    startedAt: call.begunAt,
    deadline: call.deadline,
  };
}
