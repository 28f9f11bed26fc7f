/** The clusters in which the classic scenes are played. */
import { MILLISECOND, type PresetLog, type Scenario } from '../../../src/sim/index.ts';
import { type Cluster, createLedCluster, pass } from '../../sim/support.ts';

const TIMEOUTS = { 1: [10], 2: [14], 3: [12], 4: [17], 5: [19] };

export function ledByN1(scenario: Partial<Scenario> = {}): Cluster {
  return createLedCluster(5, { scenario: { electionTimeouts: TIMEOUTS, ...scenario } });
}

export function logOf(terms: string, term: number, vote = 0): PresetLog {
  return { terms: [...terms].map(Number), term, vote, commit: 1 };
}

export function passUntil(cluster: Cluster, isReached: () => boolean): void {
  for (let steps = 0; steps < 10_000 && !isReached(); steps++) pass(cluster, MILLISECOND);
}
