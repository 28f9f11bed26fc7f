/** Builds the facts of a violation from operations and from the model. */
import { chunkAt } from '../../../base/index.ts';
import { callText } from '../../run/callText.ts';
import type { ClientFact, ResponseDetail } from './findings.ts';
import { type AppliedEntry, revisionOf, versionAt } from './modelStore.ts';
import type { ClientChecker, Operation } from './state.ts';

type CallFields = Pick<ClientFact, 'call' | 'client' | 'text'>;

export function callFields(action: Operation['action'] | undefined): CallFields {
  if (action === undefined) return { call: 0, client: 0, text: '' };
  return { call: action.call, client: action.client, text: action.text === '' ? callText(action.request) : action.text };
}

export function responseFact(operation: Operation, detail?: ResponseDetail): ClientFact & { readonly type: 'response' } {
  const { action, called, returned, revision, server } = operation;
  return { type: 'response', ...callFields(action), time: returned, called, member: server?.member ?? 0, revision, detail };
}

export function entryFact({ byCall }: ClientChecker, entry: AppliedEntry, detail?: ResponseDetail): ClientFact {
  const { time, member, term, index, revision, call } = entry;
  return { type: 'storeState', ...callFields(byCall.get(call)?.action), time, member, term, index, revision, detail };
}

/** The state of the store at a revision, attributed to the last change of the detail's key, or else to that revision. */
export function storeFact(checker: ClientChecker, revision: number, detail?: ResponseDetail): ClientFact {
  const { store } = checker.model;
  const changed = versionAt(store, detail?.key ?? '', revision)?.modRevision ?? revision;
  const retained = Math.max(store.revisions.start, Math.min(changed, revisionOf(store)));
  return entryFact(checker, chunkAt(store.revisions, retained)?.entry as AppliedEntry, detail); // `retained` is within the list
}
