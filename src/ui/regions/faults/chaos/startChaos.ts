/** Schedules the random faults of a seed on a run. With the same members and clients, they are those of `sim --faults all`. */
import { activeFaultsOf, CHAOS_KINDS, drawChaos, type Frame, presentOrdinals } from '../../../../view/index.ts';
import type { Fault, Run } from '../../../../workers/index.ts';

interface ChaosSettings {
  readonly seed: number;
  /** Virtual seconds. */
  readonly duration: number;
}

/**
 * @param clients the ordinals of the consoles' clients
 * @returns false if the run refuses the faults
 */
export function startChaos(run: Run, { seed, duration }: ChaosSettings, clients: readonly number[]): boolean {
  const start = run.live();
  const { actions } = drawChaos({
    seed,
    members: presentOrdinals(run.frame()),
    clients: clients.length > 0 ? clients : [1],
    kinds: CHAOS_KINDS,
    start,
    end: start + duration * 1_000_000,
  });
  // If the user has moved the playhead meanwhile, the frame is not the cluster's current state.
  return run.schedule(actions, (fault) => !run.state().atLive || hasEffect(fault, run.frame()));
}

/** The repairs of all active faults. The workload keeps running. */
export function repairsOf(frame: Frame): readonly Fault[] {
  return activeFaultsOf(frame)
    .flatMap(({ undo }) => undo)
    .filter(({ type }) => type !== 'workload');
}

/** Faults overlap, and the timeline must not mark the crash of a member that has already stopped. */
function hasEffect(fault: Fault, { members }: Frame): boolean {
  if (fault.type !== 'crash' && fault.type !== 'shutdown' && fault.type !== 'pause' && fault.type !== 'restart') return true;
  const health = members[fault.member - 1]?.health;
  return (health === 'stopped' || health === 'threw') === (fault.type === 'restart');
}
