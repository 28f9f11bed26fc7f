/**
 * Enriches a console hint with facts from the frame: the link or member at fault, the fate of a write, whether a key exists now.
 */
import {
  type Diagnosis,
  diagnoseUnknownAddress,
  type Hint,
  memberAt,
  type OpenWrite,
  type WriteOutcome,
} from '../../../console/index.ts';
import {
  diagnoseMember,
  type Frame,
  finalFateOf,
  isPresent,
  nextSpaceRecoveryStep,
  type SpaceRecoveryStep,
  unreachableVoters,
  writeOutcomeOf,
} from '../../../view/index.ts';

/** @param own the address that localhost resolves to @param client the client that sent the request */
export function diagnoseHint(frame: Frame, hint: Hint, own: string | undefined, client = 0): Hint {
  switch (hint.code) {
    case 'deadline':
      return { ...hint, trouble: diagnoseEndpoints(frame, hint.endpoints, own, client), ...outcomeFor(frame, client) };
    case 'watchWithoutLeader':
      return { ...hint, trouble: diagnoseEndpoints(frame, hint.endpoints, own, client) };
    case 'refused': {
      const diagnosis = hint.endpoints === undefined ? undefined : diagnoseEndpoints(frame, hint.endpoints, own, client);
      const room = hint.error === 'noSpace' ? spaceRecoveryFor(frame, client) : undefined;
      return { ...hint, trouble: diagnosis, ...outcomeFor(frame, client), ...(room === undefined ? {} : { room }) };
    }
    case 'unhealthy': {
      const [member = 0] = ordinalsOf(frame, hint.endpoints, own);
      return member === 0 ? hint : { ...hint, apart: unreachableVoters(frame, member) };
    }
    case 'nothingFound':
      return hint.range.is === 'key' && hint.revision > 0 ? { ...hint, isThereNow: keyExists(frame, hint.range.key) } : hint;
    default:
      return hint;
  }
}

/** A hint about a write whose outcome was unknown when the hint was printed. */
export type OpenHint = Extract<Hint, { readonly code: 'deadline' | 'refused' }> & { readonly open: OpenWrite };

export function isOpenHint(hint: Hint): hint is OpenHint {
  return (hint.code === 'deadline' || hint.code === 'refused') && hint.open !== undefined;
}

/** The write's log index if it has committed since, 0 if it was lost, undefined if it is still unknown. */
export function settledIndexOf(frame: Frame, { open }: OpenHint): number | undefined {
  const entry = frame.entryOfCall.get(open.call);
  const end = entry === undefined ? undefined : finalFateOf(frame, entry.term, entry.index);
  return end === 'committed' ? entry?.index : end === 'lost' ? 0 : undefined;
}

export function withSettledIndex(hint: OpenHint, settledIndex: number | undefined): Hint {
  return { ...hint, open: { ...hint.open, became: settledIndex } };
}

/** The outcome of this client's latest request, if the frame still has it. */
function outcomeFor(frame: Frame, client: number): { readonly outcome?: WriteOutcome; readonly open?: OpenWrite } {
  const call = frame.calls.findLast((each) => each.client === client && each.kind !== 'watch');
  // A request of an isolated client may never have been sent, so the latest one in the frame need not be the one that failed.
  if (call === undefined || frame.faults.isolatedClients.includes(client)) return {};
  const outcome = writeOutcomeOf(frame, call);
  return outcome === 'open' ? { outcome, open: { call: call.id } } : { outcome };
}

/** The next step needed to free enough space for this client's write. */
function spaceRecoveryFor(frame: Frame, client: number): SpaceRecoveryStep | undefined {
  const call = frame.calls.findLast((each) => each.client === client && each.kind !== 'watch');
  return nextSpaceRecoveryStep(frame, call === undefined ? 0 : call.key.length + call.value.length);
}

/** Diagnoses the first of the endpoints that cannot answer. */
function diagnoseEndpoints(
  frame: Frame,
  endpoints: readonly string[],
  own: string | undefined,
  client: number,
): Diagnosis | undefined {
  if (frame.faults.isolatedClients.includes(client)) return { is: 'isolatedClient', client };
  const ordinals = ordinalsOf(frame, endpoints, own);
  const asked = ordinals.filter((ordinal) => ordinal > 0);
  if (asked.length === 0)
    return diagnoseUnknownAddress(
      endpoints,
      frame.members.filter(isPresent).map(({ name }) => name),
      own,
    );
  const diagnoses = asked.flatMap((ordinal) => diagnoseMember(frame, ordinal, asked) ?? []);
  return diagnoses.find(({ is }) => is !== 'over') ?? diagnoses[0];
}

function ordinalsOf({ members }: Frame, endpoints: readonly string[], own: string | undefined): readonly number[] {
  const names = members.map(({ name }) => name);
  return endpoints.map((endpoint) => memberAt(endpoint, names, own));
}

function keyExists({ changes, initialStore }: Frame, key: string): boolean {
  const last = changes.get(key)?.at(-1);
  return last === undefined ? initialStore.values.has(key) : last.value !== undefined;
}
