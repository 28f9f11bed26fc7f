/** Finds what becomes of a violation's term, log index, requests and lease when the same actions run under all rules. */
import { utf8Decode, utf8Encode } from '../../../base/index.ts';
import {
  committedTerm,
  type EntrySummary,
  entryText,
  type Fact,
  type HistoryOperation,
  isReplaced,
  type Violation,
} from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';

export type RestoredFact =
  /** `member` is 0 if the term has no leader. */
  | { readonly type: 'leader'; readonly term: number; readonly member: number }
  | { readonly type: 'committed'; readonly index: number; readonly entry: EntrySummary | undefined }
  | { readonly type: 'neverCommitted'; readonly entry: EntrySummary }
  | { readonly type: 'call'; readonly text: string; readonly status: HistoryOperation['status'] }
  /** A successful read of one key. */
  | { readonly type: 'read'; readonly text: string; readonly value: string | undefined }
  | { readonly type: 'leaseAlive' };

/** The number of operations around a call's time among which it is looked up. */
const NEARBY_OPERATIONS = 200;

/** @param run the restored run, with the playhead at its end and its historian still running */
export async function restoredOutcome(run: Run, violation: Violation): Promise<readonly RestoredFact[]> {
  const facts: readonly Fact[] = violation.facts ?? [];
  const outcome: RestoredFact[] = [];
  const [first] = facts;
  const { term } = violation;
  const index = (first?.type === 'logged' ? first.previous?.index : undefined) ?? violation.index;
  if (facts.some(({ type }) => type === 'elected' || type === 'voted' || type === 'leaderLacks')) {
    const leadership = run.timeline().segments.find((each) => each.term === term && each.role === 'leader');
    outcome.push({ type: 'leader', term, member: leadership?.member ?? 0 });
  }
  if (index > 0) {
    const frame = run.frame();
    const committed = committedTerm(frame, index);
    const entry = entryText(frame.texts, committed, index) ?? { index, term: committed, kind: 'other', key: '', value: '' };
    if (first?.type === 'committed' && isReplaced(frame, { term: first.entry.term, index }))
      outcome.push({ type: 'neverCommitted', entry: first.entry });
    outcome.push({ type: 'committed', index, entry: committed === 0 ? undefined : entry });
  }
  for (const fact of facts) outcome.push(...(await counterpartOf(run, fact)));
  return outcome;
}

async function counterpartOf(run: Run, fact: Fact): Promise<readonly RestoredFact[]> {
  if (fact.type === 'leaseExpired') {
    const { leases } = await run.query('leases', fact.time + 1);
    return leases.some(({ id }) => id === fact.lease) ? [{ type: 'leaseAlive' }] : [];
  }
  if (fact.type !== 'response' && fact.type !== 'acknowledged') return [];
  const window = { around: fact.time, key: utf8Encode(''), limit: NEARBY_OPERATIONS };
  const { operations } = await run.query('clientHistory', run.live(), window);
  const operation = operations.find(({ call }) => call === fact.call);
  if (operation === undefined) return [];
  const { text, status, outcome } = operation;
  const response = outcome?.type === 'ok' ? outcome.response : undefined;
  if (response?.type !== 'range' || response.count > 1) return [{ type: 'call', text, status }];
  const value = response.kvs[0]?.value;
  return response.count === response.kvs.length ? [{ type: 'read', text, value: value && utf8Decode(value) }] : [];
}
