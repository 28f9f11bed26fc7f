/** Polls a real cluster with MemberList and Status requests, and derives each member's state and lag from the responses. */
import type { ApiError, ConsoleTarget, MemberInfo, StatusResponse } from '../../../console/index.ts';
import { formatApiError, sendRequest } from './sendRequest.ts';

export interface MemberStatus {
  readonly id: string;
  /** Falls back to the client address if the name is unknown. */
  readonly name: string;
  readonly isLearner: boolean;
  /** Undefined if the member does not respond. */
  readonly status: StatusResponse | undefined;
  /** The highest committed index that any member reports, minus this member's applied index. */
  readonly lag: number;
  /** The request error if the member does not respond, otherwise the errors in its status. */
  readonly errorText: string;
}

export interface ClusterStatus {
  readonly members: readonly MemberStatus[];
  /** The highest store revision that any member reports, or 0 if none responds. */
  readonly revision: number;
}

type StatusResult = { readonly ok: true; readonly response: StatusResponse } | { readonly ok: false; readonly error: ApiError };

/** Requests the status of every member. @param endpoints those given on the command line */
export async function fetchClusterStatus(target: ConsoleTarget, endpoints: readonly string[]): Promise<ClusterStatus> {
  const statusAt = async (endpoint: string): Promise<readonly [string, StatusResult]> => [
    endpoint,
    await sendRequest(target, [endpoint], { type: 'status' }),
  ];
  const [listed, ...endpointResults] = await Promise.all([
    sendRequest(target, endpoints, { type: 'memberList', linearizable: false }),
    ...endpoints.map(statusAt),
  ]);
  const members = listed.ok ? listed.response.members : [];
  const seen = new Set(endpointResults.flatMap(([, answer]) => (answer.ok ? [answer.response.header.memberId] : [])));
  // Try the remaining members at their advertised client URLs, which may be unreachable from this machine.
  const unseen = members.filter(({ id, clientUrls }) => !seen.has(id) && clientUrls.length > 0);
  const others = await Promise.all(unseen.map(({ clientUrls }) => statusAt(clientUrls[0] ?? '')));
  return clusterStatusOf(members, [...endpointResults, ...others]);
}

/** @param answers the Status results, each paired with the endpoint that was queried */
export function clusterStatusOf(
  listed: readonly MemberInfo[],
  answers: readonly (readonly [string, StatusResult])[],
): ClusterStatus {
  const responses = answers.flatMap(([endpoint, answer]) => (answer.ok ? [{ endpoint, status: answer.response }] : []));
  const members = [...(listed.length > 0 ? listed : responses.map(memberFromStatus))].sort((a, b) =>
    a.name.localeCompare(b.name, 'en', { numeric: true }),
  );
  const newest = Math.max(0, ...responses.map(({ status }) => status.raftIndex));
  return {
    revision: Math.max(0, ...responses.map(({ status }) => status.header.revision)),
    members: members.map(({ id, name, isLearner, clientUrls }) => {
      const status = responses.find((each) => each.status.header.memberId === id)?.status;
      const failed = answers.find(
        ([endpoint, answer]) => !answer.ok && clientUrls.some((url) => url.endsWith(`//${hostAndPort(endpoint)}`)),
      );
      const error = failed === undefined || failed[1].ok ? undefined : failed[1].error;
      return {
        id,
        name: name === '' ? hostAndPort(clientUrls[0] ?? id) : name,
        isLearner,
        status,
        lag: status === undefined ? 0 : newest - status.raftAppliedIndex,
        errorText: status?.errors.join(', ') ?? (error === undefined ? '' : formatApiError(error)),
      };
    }),
  };
}

/** Builds a member from its Status response, for when MemberList failed. */
function memberFromStatus({ endpoint, status }: { readonly endpoint: string; readonly status: StatusResponse }): MemberInfo {
  return { id: status.header.memberId, name: '', peerUrls: [], clientUrls: [`http://${endpoint}`], isLearner: status.isLearner };
}

function hostAndPort(endpoint: string): string {
  return endpoint.replace(/^https?:\/\//, '').replace(/\/$/, '');
}
