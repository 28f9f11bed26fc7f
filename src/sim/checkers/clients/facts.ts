/** Builds the facts of a violation from operations and from the model, and reports it. */
import { chunkAt, utf8Decode } from '../../../base/index.ts';
import { callRef, memberRef, START_REF } from '../../causality/eventRef.ts';
import { callText } from '../../run/callText.ts';
import type { Fact } from '../facts.ts';
import { addViolation } from '../findings.ts';
import { makeViolation } from '../violation.ts';
import type { ClientFact, ClientRule, Detail } from './findings.ts';
import { type AppliedEntry, revisionOf, versionAt } from './modelStore.ts';
import type { ClientChecker, Operation } from './state.ts';

export interface Contradiction {
  readonly rule: ClientRule;
  /** What was established, and what contradicts it. */
  readonly facts: readonly [ClientFact, ClientFact];
}

/** Reports a violation at the time of its later fact, which becomes the second. */
export function report({ findings }: ClientChecker, { rule, facts }: Contradiction): void {
  addViolation(findings, rule, () => {
    const [first, second] = facts[0].time > facts[1].time ? [facts[1], facts[0]] : facts;
    const members = [...new Set([first.member, second.member])].filter((member) => member > 0);
    const key = utf8Decode(second.detail?.key ?? '');
    const call = second.call === 0 ? first.call : second.call;
    return makeViolation(rule, second.time, { members, key, call, facts: [withEvent(first), withEvent(second)] });
  });
}

function withEvent(fact: ClientFact): Fact {
  const { member, time, call } = fact;
  if ('index' in fact) return { ...fact, event: member === 0 ? START_REF : memberRef('apply', member, time, fact.index) };
  return { ...fact, event: callRef(fact.type === 'watchMessage' ? 'delivery' : 'end', call, time) };
}

type CallFields = Pick<ClientFact, 'call' | 'client' | 'text'>;

export function callFields(action: Operation['action'] | undefined): CallFields {
  if (action === undefined) return { call: 0, client: 0, text: '' };
  return { call: action.call, client: action.client, text: action.text === '' ? callText(action.request) : action.text };
}

export function responseFact(operation: Operation, detail?: Detail): ClientFact & { readonly type: 'response' } {
  const { action, called, returned, revision, server } = operation;
  return { type: 'response', ...callFields(action), time: returned, called, member: server?.member ?? 0, revision, detail };
}

export function entryFact({ byCall }: ClientChecker, entry: AppliedEntry, detail?: Detail): ClientFact {
  const { time, member, term, index, revision, call } = entry;
  return { type: 'storeState', ...callFields(byCall.get(call)?.action), time, member, term, index, revision, detail };
}

/** The state of the store at a revision, attributed to the last change of the detail's key, or else to that revision. */
export function storeFact(checker: ClientChecker, revision: number, detail?: Detail): ClientFact {
  const { store } = checker.model;
  const changed = versionAt(store, detail?.key ?? '', revision)?.modRevision ?? revision;
  const retained = Math.max(store.revisions.start, Math.min(changed, revisionOf(store)));
  return entryFact(checker, chunkAt(store.revisions, retained)?.entry as AppliedEntry, detail); // `retained` is within the list
}
