/** Applies the message rules of a link to each message that is sent on it, and reports in trace rows what they did. */
import { between, chance, createPrng, type Prng } from '../../base/index.ts';
import { linkIndex, PEER_TIMEOUT } from '../environment/linkTable.ts';
import { linkOf } from '../environment/network.ts';
import { messageCode, messageIndex } from '../run/classifyMessage.ts';
import { canDuplicate, hasLink, type LinkMessageType, MAX_HELD_MESSAGES, rulesAfterDropNext } from '../run/messageFaults.ts';
import type { SimTime } from '../run/scenario.ts';
import { asLost, MESSAGE_FAULT_CODE, makeRow, ROW_KIND, type Row } from '../run/trace.ts';
import { enqueue } from './inbox.ts';
import { loseSnapshot } from './lostSnapshots.ts';
import { addRow } from './releaseRows.ts';
import { type Kernel, MESSAGE_IDS_PER_MEMBER, memberOf, type OrderedRule, type QueuedDelivery } from './state.ts';

/** Where and when a fault acts. `source` and `sequence` order its rows, and `order` is that of the user's action. */
export interface FaultSite {
  readonly kernel: Kernel;
  readonly from: number;
  readonly to: number;
  readonly time: SimTime;
  readonly source: number;
  readonly sequence: number;
  readonly order: number;
}

export function typeOf({ input }: QueuedDelivery): LinkMessageType {
  return input.type === 'message' ? (input.message.type as LinkMessageType) : 'peer'; // Raft's local messages are never sent
}

/**
 * Sends a message on a link that is not cut. The first rule that drops or holds it decides; otherwise it may be delayed and
 * duplicated.
 *
 * @param send its send row, which has not been emitted yet
 */
export function sendUnderRules(kernel: Kernel, queued: QueuedDelivery, send: Row): void {
  const { time, b: to } = send;
  const { from, source, sequence } = queued;
  const state = kernel.messageFaults;
  const message = typeOf(queued);
  const rules = state.rules.filter((rule) => (!('message' in rule) || rule.message === message) && hasLink(rule.links, from, to));
  const ruleOf = <Type extends OrderedRule['type']>(type: Type) =>
    rules.find((rule): rule is OrderedRule & { readonly type: Type } => rule.type === type);
  const drawRule = (type: 'loss' | 'duplicate') => {
    const rule = ruleOf(type);
    return rule !== undefined && chance(streamOf(kernel, from, to), Math.round(rule.percent * 10_000), 1_000_000)
      ? rule
      : undefined;
  };
  const siteOf = ({ order }: OrderedRule): FaultSite => ({ kernel, from, to, time, source, sequence, order });
  const target = memberOf(kernel, to);

  const dropRule = ruleOf('dropNext') ?? ruleOf('drop') ?? drawRule('loss');
  addRow(kernel, source, sequence, dropRule === undefined ? send : asLost(send));
  if (dropRule !== undefined) {
    if (dropRule.type === 'dropNext') state.rules = rulesAfterDropNext(state.rules, message, from, to);
    reportLoss(siteOf(dropRule), dropRule.type === 'loss' ? MESSAGE_FAULT_CODE.lostAtRandom : MESSAGE_FAULT_CODE.dropped, queued);
    return;
  }
  const holdRule = ruleOf('hold');
  if (holdRule !== undefined) {
    hold(siteOf(holdRule), queued);
    return;
  }
  let sent = queued;
  const reorder = ruleOf('reorder');
  if (reorder !== undefined) {
    sent = { ...queued, time: queued.time + between(streamOf(kernel, from, to), 0, reorder.delay) };
    reportFault(siteOf(reorder), MESSAGE_FAULT_CODE.reordered, sent.ref, sent.time);
  }
  enqueue(target, sent);
  const duplicateRule = canDuplicate(message) ? drawRule('duplicate') : undefined;
  if (duplicateRule !== undefined) duplicate(siteOf(duplicateRule), sent);
}

/** Each link has its own stream, so the draws do not depend on the order in which members run. */
function streamOf({ messageFaults: { streams }, scenario }: Kernel, from: number, to: number): Prng {
  const stream = streams.get(linkIndex(from, to)) ?? createPrng(scenario.seed, `link faults ${from}>${to}`);
  streams.set(linkIndex(from, to), stream);
  return stream;
}

export function hold(site: FaultSite, queued: QueuedDelivery): void {
  const { held } = site.kernel.messageFaults;
  const waiting = held.get(linkIndex(site.from, site.to)) ?? [];
  if (waiting.length >= MAX_HELD_MESSAGES) {
    reportLoss(site, MESSAGE_FAULT_CODE.overflowed, queued);
    return;
  }
  held.set(linkIndex(site.from, site.to), [...waiting, queued]);
  reportFault(site, MESSAGE_FAULT_CODE.held, queued.ref);
}

/** Queues a copy with an id of its own. It sets out now, and arrives at least half a latency after the original. */
export function duplicate(site: FaultSite, original: QueuedDelivery): void {
  const { kernel, from, to, time, source, sequence } = site;
  if (original.input.type !== 'message') return;
  const { message } = original.input;
  const { latency } = linkOf(kernel.network, from, to);
  const arrival = Math.max(time + latency, original.time + Math.ceil(latency / 2));
  const ref = from * MESSAGE_IDS_PER_MEMBER + memberOf(kernel, from).sent++;
  // A member recognizes a snapshot by identity, and a worker would get a new object with each message.
  const copy = message.snapshot === undefined ? message : { ...message, snapshot: { ...message.snapshot } };
  enqueue(memberOf(kernel, to), { ...original, time: arrival, ref, input: { ...original.input, message: copy } });
  const columns = { term: message.term, index: messageIndex(message), p: messageCode(message), q: message.entries.length };
  addRow(kernel, source, sequence, makeRow(time, ROW_KIND.copy, { a: from, b: to, ...columns, r: arrival - time, ref }));
  reportFault(site, MESSAGE_FAULT_CODE.duplicated, ref, arrival);
}

export function reportLoss(site: FaultSite, code: number, queued: QueuedDelivery): void {
  reportFault(site, code, queued.ref);
  loseSnapshot(site.kernel, queued, memberOf(site.kernel, site.to), site.time, PEER_TIMEOUT);
}

/** @param arrival the message's new arrival time, if it has one */
export function reportFault(site: FaultSite, code: number, ref: number, arrival: SimTime = site.time): void {
  const { kernel, from, to, time, source, sequence, order } = site;
  const fields = { a: from, b: to, p: code, q: order, r: arrival - time, ref };
  addRow(kernel, source, sequence, makeRow(time, ROW_KIND.messageFault, fields));
}
