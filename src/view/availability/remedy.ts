/** The advice for a cluster without a quorum: which members to start or resume, and whether to heal the links. */
import type { Fault } from '../../sim/index.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import type { MemberFrame } from '../frame/frame.ts';
import { claimSuccess, type WithClaims } from './claim.ts';
import { isQuorum } from './groups.ts';
import { conditionsOf } from './members.ts';
import type { Model } from './model.ts';
import { startableVoters, subsets } from './service.ts';

/** It is enough to start or resume any `count` of `members`, and with `heals` to heal every cut. */
export interface Remedy extends WithClaims {
  readonly members: readonly string[];
  readonly count: number;
  readonly verb: 'start' | 'resume' | 'either';
  readonly heals: boolean;
}

/** The smallest remedy, healing only if that is needed; undefined if none is certain. */
export function remedyOf(model: Model): Remedy | undefined {
  const { members } = model.frame;
  const isPaused = (member: MemberFrame) => conditionsOf(model, member).process === 'paused';
  const startable = startableVoters(model);
  const idle = members.filter((member) => startable.includes(member) || (member.isVoter && isPaused(member)));
  const running = members.filter((member) => conditionsOf(model, member).process === 'running');
  const healFaults = activeFaultsOf(model.frame).flatMap(({ undo }) => undo.filter(({ type }) => type === 'heal'));
  const start = (member: MemberFrame): Fault => ({ type: isPaused(member) ? 'resume' : 'restart', member: member.ordinal });
  for (let count = 0; count <= idle.length; count++) {
    const choices = subsets(idle, count);
    const quorums = choices.filter((some) => isQuorum(model.frame.config, [...running, ...some]));
    for (const heals of healFaults.length === 0 ? [false] : [false, true]) {
      const sufficient = quorums.flatMap((some) => {
        const claims = claimSuccess(model, undefined, 'write', [...some.map(start), ...(heals ? healFaults : [])]);
        return claims.length === 0 ? [] : { some, claims };
      });
      const suggested = count === 1 || sufficient.length === choices.length ? sufficient : sufficient.slice(0, 1);
      if (suggested.length === 0) continue;
      const named = idle.filter((member) => suggested.some(({ some }) => some.includes(member)));
      const verb = !named.some(isPaused) ? 'start' : named.every(isPaused) ? 'resume' : 'either';
      return { members: named.map(({ name }) => name), count, verb, heals, claims: suggested.flatMap(({ claims }) => claims) };
    }
    if (quorums.length === choices.length && model.cuts.size === 0) break;
  }
  return undefined;
}
