/** Adds facts from the frame to a hint: why a request failed, the outcome of a write, who leads, whether a key exists now. */
import { keyText, memberName, quoteGo } from '../../base/index.ts';
import {
  actsAsLeader,
  type CallFrame,
  diagnoseRequest,
  type Frame,
  fateOf,
  highestTermLeader,
  isPresent,
  type MemberFrame,
  nextSpaceRecoveryStep,
  resultOf,
  unreachableVoters,
  writeOutcomeOf,
} from '../../view/index.ts';
import { endpointOf, isUnsimulatedPort, memberAt } from './endpointAddress.ts';
import type { Failure, Hint, HintOf } from './hints.ts';
import { checkGuesses, keyExists } from './keyGuesses.ts';

/**
 * The model answers for reads and writes. These requests can fail for reasons of their own, so they get advice only on how to
 * regain a leader.
 */
const UNMODELLED_REQUESTS = /^(?:member(?!List)|moveLeader)/;

/**
 * @param ownEndpoint the address that localhost resolves to
 * @param client the client that sent the request
 */
export function diagnoseHint(frame: Frame, hint: Hint, ownEndpoint: string | undefined, client = 0): Hint {
  const names = frame.members.map(({ name }) => name);
  const endpoints = ('endpoints' in hint && hint.endpoints) || [];
  if (endpoints.length > 0 && endpoints.every(isUnsimulatedPort)) return { code: 'peerPort' };
  const tried = endpoints.flatMap((endpoint) => frame.members[memberAt(endpoint, names, ownEndpoint) - 1] ?? []);
  const call = failedCallOf(frame, hint, client, tried);
  const addresses = frame.members.filter(isPresent).map(({ name }) => endpointOf(name));
  const failure = (request: string, failedCall: CallFrame | undefined): Failure => {
    // A request of an isolated client may never have been sent, so the latest one in the frame need not be the one that failed.
    if (frame.faults.isolatedClients.includes(client))
      return endpoints.length > 0 ? { unreached: { type: 'isolatedClient', client } } : {};
    if (endpoints.length === 0 || tried.length > 0)
      return { ...diagnosisOf(frame, request, tried, failedCall), ...outcomeOf(frame, failedCall) };
    return { unreached: { type: 'unknownAddress', address: endpoints.join(','), members: addresses } };
  };
  switch (hint.code) {
    case 'deadline':
      return { ...hint, ...failure(hint.request, call) };
    case 'watchWithoutLeader':
      return { ...hint, ...failure('range', undefined) };
    case 'refused':
      return withRecoveryStep(frame, { ...hint, ...failure(call?.kind === 'get' ? 'range' : 'put', call) }, call);
    case 'compacted':
    case 'futureRevision': {
      const result = call && resultOf(frame, call.id);
      return result?.type === hint.code && result.revision === hint.revision ? { ...hint, result } : hint;
    }
    case 'unhealthy':
      return tried[0] === undefined ? hint : { ...hint, apart: unreachableVoters(frame, tried[0]) };
    case 'notLeader': {
      const leader = frame.members[(tried[0]?.leader ?? 0) - 1];
      return leader && actsAsLeader(leader) ? { ...hint, leader: leader.name } : hint;
    }
    case 'notHere':
      return { ...hint, addresses, member: addresses.includes(endpointOf(memberName(hint.member))) ? hint.member : undefined };
    case 'notConnected':
      return tried.length === 0 ? { ...hint, members: addresses } : hint;
    case 'noFile':
      return { ...hint, addresses };
    case 'faultInstead':
      return withoutAbsentMember(hint, names.length);
    case 'nothingFound':
      return checkGuesses(frame, withPresence(frame, hint));
    case 'noSuchKey':
    case 'nothingDeleted':
    case 'watchedKeys':
      return checkGuesses(frame, hint);
    default:
      return hint;
  }
}

/** The client's latest call that the hint can be about. */
function failedCallOf(frame: Frame, hint: Hint, client: number, tried: readonly MemberFrame[]): CallFrame | undefined {
  // `endpoint health` asks several members at once.
  const isTried = ({ typed, member }: CallFrame) => typed === undefined || tried.some(({ ordinal }) => ordinal === member);
  // Another job of the client may have made a later call.
  const failedCalls = 'failedCalls' in hint ? hint.failedCalls : undefined;
  const isOwn = (each: CallFrame) => each.client === client && (failedCalls?.includes(each.id) ?? true);
  const lastFailed = frame.failedCalls?.[client];
  const latest = frame.calls.findLast((each) => isOwn(each) && each.kind !== 'watch' && isTried(each));
  return latest ?? (lastFailed !== undefined && isOwn(lastFailed) ? lastFailed : undefined);
}

function withRecoveryStep(frame: Frame, hint: HintOf<'refused'>, call: CallFrame | undefined): Hint {
  if (hint.error !== 'noSpace') return hint;
  const size = call === undefined ? 0 : call.key.length + call.value.length;
  const room = nextSpaceRecoveryStep(frame, highestTermLeader(frame), size);
  return room === undefined ? hint : { ...hint, room };
}

function withoutAbsentMember(hint: HintOf<'faultInstead'>, memberCount: number): Hint {
  // A line's second word has its members.
  const ordinals = hint.lines[0]?.split(' ')[1]?.match(/\d/g)?.map(Number);
  const absent = ordinals?.find((ordinal) => ordinal > memberCount);
  if (absent === undefined) return hint;
  const members = new RegExp(`[\\d,]*${absent}[\\d,]*`);
  return { ...hint, absent: memberName(absent), lines: hint.lines.map((line) => line.replace(members, 'N')) };
}

/** A key that a read of the past did not find may exist now. */
function withPresence(frame: Frame, hint: HintOf<'nothingFound'>): HintOf<'nothingFound'> {
  const { range, revision } = hint;
  return range.is === 'key' && revision > 0 ? { ...hint, isThereNow: keyExists(frame, range.key) } : hint;
}

/** For a command that no console runs: what ends the one that the cluster still has, preferably the client's own. */
export function hintWithoutConsole(frame: Frame, hint: HintOf<'endsByInterrupt'>, client: number): Hint {
  const { command } = hint;
  if (command === 'watch') {
    const isOpen = frame.calls.some(({ kind, state, partOf }) => kind === 'watch' && state === 'open' && partOf === undefined);
    return isOpen ? { code: 'noConsole', command, line: undefined } : hint;
  }
  const queued = frame.lockSessions?.filter((each) => each.command.startsWith(command) && keyExists(frame, keyText(each.key)));
  const session = queued?.find((each) => each.client === client) ?? queued?.[0];
  return session === undefined ? hint : { code: 'noConsole', command, line: `del ${quoteGo(session.key)}` };
}

/** Diagnoses the member of the latest attempt, or else the first endpoint. */
function diagnosisOf(frame: Frame, request: string, tried: readonly MemberFrame[], call: CallFrame | undefined): Failure {
  const member = tried.find(({ ordinal }) => ordinal === call?.member) ?? tried[0];
  if (member === undefined) return {};
  const diagnosis = diagnoseRequest(frame, member, request === 'range' ? 'read' : 'write', { call, tried });
  const mayAdvise = !UNMODELLED_REQUESTS.test(request) || diagnosis.obstacle?.type === 'election';
  return { diagnosis: mayAdvise ? diagnosis : { ...diagnosis, advice: [], claims: [] } };
}

function outcomeOf(frame: Frame, call: CallFrame | undefined): Failure {
  if (call === undefined) return {};
  const outcome = writeOutcomeOf(frame, call);
  return outcome === 'open' ? { outcome, open: { call: call.id } } : { outcome };
}

/** A hint about a write whose outcome was unknown when the hint was printed. */
export type UnknownOutcomeHint = HintOf<'deadline' | 'refused'> & Required<Pick<Failure, 'open'>>;

export function isUnknownOutcomeHint(hint: Hint): hint is UnknownOutcomeHint {
  return (hint.code === 'deadline' || hint.code === 'refused') && hint.open !== undefined;
}

/** The write's log index if it has committed since, 0 if it was lost, undefined if it is still unknown. */
export function settledIndexOf(frame: Frame, { open }: UnknownOutcomeHint): number | undefined {
  const entry = frame.entryOfCall.get(open.call);
  if (entry === undefined) return undefined;
  return { committed: entry.index, doomed: 0, open: undefined }[fateOf(frame, entry)];
}

export function withSettledIndex(hint: UnknownOutcomeHint, settledIndex: number | undefined): Hint {
  return { ...hint, open: { ...hint.open, became: settledIndex } };
}
