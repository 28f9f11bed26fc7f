/**
 * Says where a request without a response is. The headline, the clients' cards, the hints and Why? share these
 * words.
 */
import type { RequestState } from '../../view/explainHeadline.ts';
import { termsFor } from './simpleTerms.ts';

/** A client's card shows the `label`, and Why? adds the `detail` to the `sentence`. */
export type RequestWording = readonly [label: string, sentence: string, detail?: string];

/** @param isPast is for the scrollback, which must stay true after the cluster changes */
export function describeRequest(state: RequestState, isPast = false, isSimple = false): string {
  return wordRequest(state, isPast, isSimple)[1];
}

export function wordRequest(state: RequestState, isPast = false, isSimple = false): RequestWording {
  const term = termsFor(isSimple);
  const tense = (now: string, past: string) => (isPast ? past : now);
  const is = tense('is', 'was');
  const has = tense('has', 'had');
  const waits = tense('waits', 'waited');
  if (state.type === 'notConnected')
    return ['not connected', `The client ${is} ${state.isCutOff ? 'cut off from all members' : 'waiting to reconnect'}.`];
  const { member } = state;
  switch (state.type) {
    case 'notRunning': {
      const absent = `${member} ${is} ${state.isPaused ? 'paused' : 'down'}`;
      return [absent, `${absent}${tense(', so it cannot respond', '')}.`];
    }
    case 'notReady': {
      const entry = state.awaitsLogin ? 'the client’s login' : 'its own start-up entry';
      return [`${member} is not ready`, `${member} ${is} not ready: it ${has} yet to apply ${entry}.`];
    }
    case 'noLeader':
      if (isPast && state.isRead)
        return ['waits for a leader', `No leader had confirmed the read, and by then ${member} knew of none.`];
      return ['waits for a leader', `${member} ${tense('knows', 'knew')} no leader, so the request ${waits}.`];
    case 'raisesAlarm':
      return [`${member} is out of space`, `${member} ${has} no space for the write, and ${is} raising an alarm.`];
    case 'proposed':
      return ['waiting', `${member} ${is} waiting for ${term('an fsync', 'its disk')}, and ${has} not forwarded the request.`];
    case 'forwarded': {
      const ending = {
        inFlight: `, because only a leader appends. The message ${is} still in flight.`,
        held: `, but the network ${tense('holds', 'held')} the message.`,
        lost: `, but it ${is} lost and is not resent.`,
        dropped: ', which dropped it. It is not resent.',
        paused: `, which ${is} paused. It is not resent.`,
        unread: `, which ${has} not acted on it.`,
      };
      const label = state.status === 'lost' || state.status === 'dropped' ? 'lost on its way' : 'forwarded';
      return [`${label} to ${state.to}`, `${member} forwarded the request to ${state.to}${ending[state.status]}`];
    }
    case 'appended': {
      const { leader } = state;
      const appended = member === leader ? `${leader} appended the write` : `${member} forwarded the write. ${leader} appended it`;
      return ['waits for a majority', `${appended}, but ${tense('has', 'got')} too few acknowledgements.`];
    }
    case 'uncommitted':
      return ['waiting', `${state.leader} appended the write, but ${has} not committed it.`];
    case 'lost':
      return [
        'lost, will time out',
        `The write ${is} lost, and its client ${waits} for its timeout.`,
        `Its entry ${state.index} of term ${state.term} can never be committed. etcd does not tell the client this.`,
      ];
    case 'committed':
      if (state.isUnaware) return ['committed', `Entry ${state.index} ${is} committed, but ${member} ${has} not heard of that.`];
      return ['committed', `Entry ${state.index} ${is} committed, but ${member} ${has} applied only up to ${state.applied}.`];
    case 'readBlocked':
      return ['waits for a disk', `The read ${waits} at ${member}, which ${is} blocked ${term('in fsync', 'by its disk')}.`];
    case 'readIndex': {
      const { leader } = state;
      const detail = `The read could be stale unless ${leader} confirms with a quorum that it still leads.`;
      const question = term(' to its ReadIndex request', ', which must confirm the read');
      return member === leader
        ? ['waits for a majority', `No majority ${has} confirmed that ${leader} ${is} still the leader.`, detail]
        : [`waits for leader ${leader}`, `${member} ${has} no response from ${leader}${question}.`, detail];
    }
    case 'readApply':
      return [
        `waits for ${member} to catch up`,
        `${term(`ReadIndex ${is} done. `, '')}The read ${waits} for entry ${state.index}; ${member} ${has} applied up to ${state.applied}.`,
      ];
  }
}
