/** What a call contributes to a command about the cluster, which may make several. It follows `src/console/commands`. */
import { ZERO_ID } from '../../base/index.ts';
import type { ApiRequest, UnaryResponse } from '../../engine/server/index.ts';
import type { HistoryOperation } from '../../sim/index.ts';
import type { BegunCall, CommandStep, EndedCall } from '../frame/callIndex.ts';
import type { EndpointReport, ResultFacts } from '../frame/commandResult.ts';

type Outcome = NonNullable<HistoryOperation['outcome']>;

/** Undefined unless the response is about members, leadership or alarms. */
export function clusterFacts(request: ApiRequest, response: UnaryResponse): ResultFacts | undefined {
  if (response.type === 'moveLeader') return { type: 'leaderMoved' };
  if (response.type === 'alarm' && request.type === 'alarm') {
    const alarms = [...new Set(response.alarms.map(({ alarm }) => String(alarm).toUpperCase()))];
    return { type: 'alarms', alarms, isCleared: request.action === 'deactivate' };
  }
  if (!('members' in response) || response.type === 'memberUpdate' || response.type === 'memberReplace') return undefined;
  const learners = response.members.filter((member) => member.isLearner).length;
  const isLearner = request.type === 'memberAdd' && request.isLearner;
  return { type: 'members', voters: response.members.length - learners, learners, isLearner };
}

export function commandStep(name: string, call: BegunCall, outcome: Outcome, facts: ResultFacts): CommandStep {
  const ends = outcome.type === 'canceled' ? 'command' : endOf(name, call, outcome, facts);
  const hasReport = ends === 'round' && name !== 'alarm disarm';
  return { ends, rounds: call.part?.count ?? 1, report: hasReport ? reportOf(call, outcome, facts) : undefined };
}

export function isComplete(calls: readonly EndedCall[]): boolean {
  const last = calls.at(-1)?.step;
  return last?.ends === 'command' || calls.filter(({ step }) => step?.ends === 'round').length === last?.rounds;
}

function endOf(name: string, { request, part }: BegunCall, outcome: Outcome, facts: ResultFacts): CommandStep['ends'] {
  const { type } = request;
  const code = outcome.type === 'error' ? outcome.error.code : undefined;
  const isOk = outcome.type === 'ok' || (type === 'range' && code === 'permissionDenied') || code === 'authNotEnabled';
  if (name === 'endpoint health' && type !== 'memberList') return isOk && type !== 'alarm' ? undefined : 'round';
  if (name !== 'move-leader' && ['status', 'hashKv', 'defragment'].includes(type)) return 'round';
  if (!isOk) return code === 'rootRoleMissing' ? undefined : 'command';
  if (type === 'status') return outcome.type === 'ok' && statusLeader(outcome.response) === 'itself' ? undefined : 'round';
  if (name === 'alarm disarm' && facts.type === 'alarms')
    return facts.isCleared ? 'round' : facts.alarms.length > 0 ? undefined : 'command';
  const isPreparation = part !== undefined && (type === 'authenticate' || type === 'memberList' || name === 'auth enable');
  return isPreparation ? undefined : 'command';
}

function reportOf({ endpoint: member = 0 }: BegunCall, outcome: Outcome, facts: ResultFacts): EndpointReport {
  if (facts.type === 'failed') return { member, failure: facts.cause === 'error' ? { error: facts.error ?? '' } : 'silent' };
  if (facts.type === 'alarms' && facts.alarms.length > 0) return { member, failure: { alarms: facts.alarms } };
  if (outcome.type !== 'ok') return { member, failure: { error: facts.type } };
  const { response } = outcome;
  if (response.type === 'hashKv')
    return { member, hash: { value: response.hash, revisions: `${response.compactRevision}-${response.hashRevision}` } };
  return { member, leader: statusLeader(response) };
}

function statusLeader(response: UnaryResponse): EndpointReport['leader'] {
  if (response.type !== 'status') return undefined;
  return response.leader === response.header.memberId ? 'itself' : response.leader === ZERO_ID ? 'none' : 'other';
}
