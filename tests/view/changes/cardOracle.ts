/** Reads the English words of a client's card as a user would, and compares them with the real client and its member. */
import { monotonicTime, SECOND } from '../../../src/sim/index.ts';
import type { ClientView } from '../../../src/ui/regions/stage/clients/clientViews.ts';
import { isIsolated, isRequestAt, isWatchBehind } from './clientOracle.ts';
import type { Holds, Results } from './fieldChecks.ts';
import { memberIn } from './realCluster.ts';
import { type Instant, tookEffect } from './realHistory.ts';

export function checkCard(card: ClientView, instant: Instant): Results {
  const { past, after } = instant;
  const { id, ordinal, state, fault = '' } = card;
  const leases = (card.leases ?? []).every((bar) => isLeaseBar(bar.id, bar.forms.at(-1) ?? '', instant));
  if (ordinal === 0) return { leases };
  const action = past.calls.get(id);
  const outcome = past.outcomes.get(id);
  return {
    leases,
    name: card.name === `client ${ordinal}`,
    fault:
      fault.includes('paused') === past.pausedClients.has(ordinal) && fault.includes('cut off') === isIsolated(instant, ordinal),
    isDisconnected: card.isDisconnected === (isIsolated(instant, ordinal) || !memberIn(after, `n${card.member}`)?.isUp),
    ...(id > 0 && {
      id: action?.client === ordinal,
      // The card of a client that is cut off may stand anywhere.
      member: card.member === 0 || isIsolated(instant, ordinal) || card.member === (past.endpoints.get(id) || action?.endpoints[0]),
      request: card.request.startsWith(action?.text.match(/^(?:put|get|del|watch) k\d/)?.[0] ?? ''),
      // A false compare and a lost lock look like errors, whatever the last response was.
      state:
        state === 'error' ||
        ((state === 'open' || state === 'event') === (outcome === undefined) && (state === 'ok') === (outcome?.type === 'ok')),
      result: isLabel(card, instant),
    }),
  };
}

function isLabel({ id, ordinal, member: endpoint, result: label }: ClientView, instant: Instant): Holds {
  const { past, after } = instant;
  const outcome = past.outcomes.get(id);
  const entries = past.entries.get(id) ?? [];
  const member = `n${endpoint}`;
  const [named = ''] = label.match(/\bn\d\b/) ?? [];
  const number = Number(label.match(/\b\d+\b/)?.[0]);
  if (/^(?:waits for a|forwarded to|waits for leader|lost, will|watching)/.test(label) && outcome !== undefined) return false;
  if (/^n\d is (?:down|paused)$/.test(label))
    return isRequestAt({ type: 'notRunning', member: named, isPaused: label.endsWith('paused') }, id, instant);
  if (label === 'waits for a leader') return isRequestAt({ type: 'noLeader', member }, id, instant);
  if (label === 'waits for a disk') return isRequestAt({ type: 'readBlocked', member }, id, instant);
  if (label.startsWith('waits for leader')) return isRequestAt({ type: 'readIndex', member, leader: named }, id, instant);
  if (label === 'waits for a majority')
    return entries.length === 0
      ? memberIn(after, member)?.leads === true
      : !past.isSafe || entries.some(({ index, term }) => index >= past.applied.length && term >= (past.applied.at(-1) ?? 0));
  if (label === 'lost, will time out') return () => !past.isSafe || !tookEffect(instant, id);
  if (label === 'committed') return entries.length > 0;
  if (label === 'paused') return past.pausedClients.has(ordinal);
  if (/^\d+ events? behind$/.test(label)) return isWatchBehind(ordinal, number, instant);
  if (label.startsWith('PUT ')) return past.pausedClients.has(ordinal) || label.endsWith(past.lastEvents.get(id)?.value || '""');
  if (label.startsWith('OK · rev'))
    return outcome?.type === 'ok' && 'header' in outcome.response && outcome.response.header.revision === number;
  return true;
}

function isLeaseBar(id: string, text: string, { after, past, time }: Instant): boolean {
  if (!past.isSafe) return true;
  if (!/^[\d.]+\ss$|ran out$/.test(text)) return past.leasedKeys.has(id);
  const seconds = Number.parseFloat(text) || 0;
  return after.running.some(({ deadlines, clock }) => {
    const left = Math.max(0, (deadlines.get(id) ?? Number.NaN) - monotonicTime(clock, time)) / SECOND;
    return left - seconds > -0.001 && left - seconds < (seconds < 10 ? 0.101 : 1.001);
  });
}
