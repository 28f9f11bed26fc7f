/**
 * Tracks the peer connections that responses depend on, and probes the peers' health (etcd-io/etcd:server/etcdserver/util.go). A
 * cut ends a connection here much sooner than in etcd (docs/compatibility.md); the log and the metrics follow `peerStreams.ts`
 * instead.
 */
import { formatHex, type Id64 } from '../../../base/index.ts';
import { reportUnreachable } from '../../raft/index.ts';
import type { MemberInfo } from '../api/index.ts';
import { addCount, type Labels, observe } from '../localState/labelledMetrics.ts';
import type { Probe } from '../localState/peerConnections.ts';
import { logClockDrift, logRejectedPeer, logUnhealthyPeer, type RequestError } from '../logging/peerLog.ts';
import type { WallClockLead } from '../process/inputsAndOutputs.ts';
import type { Member } from '../state/memberState.ts';
import { peerStateOf } from './peerStreams.ts';

/** Virtual µs between two probes. etcd: proberInterval. */
const PROBE_INTERVAL = 4_000_000;

/** Virtual µs between status reports. etcd: statusMonitoringInterval, or statusErrorInterval at first and after a failure. */
const STATUS_INTERVAL = 30_000_000;
const STATUS_ERROR_INTERVAL = 5_000_000;

/** Virtual µs for which Linux retransmits a request over a cut link (tcp_retries2). */
const RETRANSMISSION_TIMEOUT = 940_000_000;

/** A member warns if its wall clock is further ahead of a peer's. The member that is behind logs nothing. */
const MAX_CLOCK_DRIFT = 1_000_000;

/** Weight of the newest sample in the moving average of round-trip times (xiang90/probing). */
const NEWEST_WEIGHT = 0.125;

/** Whether a peer has been connected continuously since the given time. @param since virtual µs */
export function isConnectedSince(member: Member, peer: Id64, since: number): boolean {
  const connection = member.links.peers.get(peer);
  return connection !== undefined && connection.since <= since;
}

/** Counts the listed members that have been connected since the given time, including this member. */
export function countConnectedSince(member: Member, members: readonly MemberInfo[], since: number): number {
  return members.filter(({ id }) => id === member.config.id || isConnectedSince(member, id, since)).length;
}

/** Handles the loss of a peer connection. @returns whether there was one */
export function onDisconnected(member: Member, peer: Id64): boolean {
  if (!member.links.peers.delete(peer)) return false;
  addCount(member.labelledMetrics, 'etcd_network_active_peers', linkLabels(member, peer), -1);
  addCount(member.labelledMetrics, 'etcd_network_disconnected_peers_total', linkLabels(member, peer), 1);
  return true;
}

/** Handles a new peer connection, and rejects it if the peer was removed. @param roundTrip virtual µs */
export function onConnected(member: Member, peer: Id64, roundTrip: number): void {
  if (member.membership.removed.includes(peer)) {
    member.outputs.push({ type: 'sendPeer', to: peer, message: { type: 'removed' } });
    logRejectedPeer(member, peer);
  } else if (!member.links.peers.has(peer)) {
    member.links.peers.set(peer, { since: member.now, roundTrip });
    addCount(member.labelledMetrics, 'etcd_network_active_peers', linkLabels(member, peer), 1);
  }
}

/** Counts a failed send and reports it to Raft. */
export function onUnreachable(member: Member, peer: Id64): void {
  addCount(member.labelledMetrics, 'etcd_network_peer_sent_failures_total', [['To', formatHex(peer)]], 1);
  reportUnreachable(member.raft, peer);
}

/** The metric labels of a peer connection. */
export function linkLabels(member: Member, peer: Id64): Labels {
  return [
    ['Local', formatHex(member.config.id)],
    ['Remote', formatHex(peer)],
  ];
}

/** Probes the peers as etcd's prober does: measures round-trip times and clock drift, and logs peers that are down. */
export function tickPeers(member: Member, leads: readonly WallClockLead[]): void {
  const { links, membership, config, now } = member;
  for (const peer of membership.members) {
    if (peer.id === config.id) continue;
    let {
      nextProbe = now + PROBE_INTERVAL,
      nextStatusCheck = now + STATUS_ERROR_INTERVAL,
      roundTrip = 0,
      clockDrift,
      hasConnection = false,
    } = links.probes.get(peer.id) ?? {};
    const connection = links.peers.get(peer.id);
    if (now >= nextProbe) {
      nextProbe = now + PROBE_INTERVAL;
      if (connection !== undefined) {
        roundTrip += (connection.roundTrip - roundTrip) * NEWEST_WEIGHT;
        const lead = leads.find((each) => each.peer === peer.id)?.lead;
        // The peer's timestamp is half a round trip old, for which etcd subtracts half of the average.
        clockDrift = lead && lead + (connection.roundTrip - roundTrip) / 2;
      }
    }
    const { condition, since } = peerStateOf(member, peer.id);
    if (condition === 'up') hasConnection = true;
    else if (condition === 'down' || (condition === 'cut' && now - since >= RETRANSMISSION_TIMEOUT)) hasConnection = false;
    const isReportDue = now >= nextStatusCheck;
    if (isReportDue) nextStatusCheck = now + (connection === undefined ? STATUS_ERROR_INTERVAL : STATUS_INTERVAL);
    const probe: Probe = { nextProbe, nextStatusCheck, roundTrip, clockDrift, hasConnection };
    if (isReportDue) reportStatus(member, peer, probe);
    links.probes.set(peer.id, probe);
  }
}

/** Reports a peer's status for both of etcd's transports: one for snapshots and one for other Raft messages. */
function reportStatus(member: Member, peer: MemberInfo, { roundTrip, clockDrift = 0, hasConnection }: Probe): void {
  const { condition } = peerStateOf(member, peer.id);
  const to: Labels = [['To', formatHex(peer.id)]];
  for (const roundTripper of ['ROUND_TRIPPER_SNAPSHOT', 'ROUND_TRIPPER_RAFT_MESSAGE'] as const) {
    // A probe has no timeout. It waits for a paused peer, and over a cut link if it needs no new connection.
    let error: RequestError | undefined;
    if (condition === 'down') error = 'refused';
    else if (condition === 'cut' && !(hasConnection && roundTripper === 'ROUND_TRIPPER_SNAPSHOT')) error = 'dialTimeout';
    if (error !== undefined) logUnhealthyPeer(member, peer, roundTripper, roundTrip, error);
    if (clockDrift > MAX_CLOCK_DRIFT) logClockDrift(member, peer, roundTripper, clockDrift, roundTrip, error);
    observe(member.labelledMetrics, 'etcd_network_peer_round_trip_time_seconds', roundTrip / 1e6, to);
  }
}
