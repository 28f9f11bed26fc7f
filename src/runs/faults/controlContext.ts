/** The cluster state that control lines refer to: members, leader, and cut or slowed links. */

import { type InlineRun, isStart, type Kernel, leaderInline } from '../../sim/index.ts';
import type { FaultContext } from './row/operands.ts';

type Link = Kernel['network']['links'][number];

export function controlContextOf(run: InlineRun): FaultContext {
  const { places, network, scenario } = run.kernel;
  const configured = configuredOrdinals(run.kernel);
  const removed = [...new Set(places.values())].filter((place) => !configured.includes(place));
  const linkOf = (from: number, to: number) => network.links.find((link) => link.from === from && link.to === to);
  return {
    dialect: 'serve',
    members: [...configured, ...removed.filter((member) => isRunning(run.kernel, member))],
    removed,
    leader: leaderInline(run),
    isRunning: (member) => isRunning(run.kernel, member),
    rules: run.kernel.messageFaults.rules,
    isCut: (from, to) => (linkOf(from, to)?.causes.length ?? 0) > 0,
    isSlowed(from, to) {
      const link = linkOf(from, to);
      return link !== undefined && isSlowedLink(link, scenario);
    },
  };
}

/** The ordinals of the members in the cluster's configuration. */
export function configuredOrdinals({ membership, places }: Kernel): readonly number[] {
  return membership.members.map(({ id }) => places.get(id) ?? 0).filter((place) => place > 0);
}

/** Counts the crashes and starts of this instant that are not executed yet, so that `wipe 2` can follow `stop 2` at once. */
function isRunning({ journal, done, now, members }: Kernel, member: number): boolean {
  const last = journal
    .slice(done)
    .findLast(({ at, action }) => at <= now && (action.type === 'crash' || isStart(action)) && action.member === member);
  return last === undefined ? (members[member - 1]?.isUp ?? false) : isStart(last.action);
}

export function isSlowedLink({ from, to, latency }: Link, scenario: Kernel['scenario']): boolean {
  return latency !== (scenario.uneven[`${from}>${to}`] ?? scenario.latency);
}
