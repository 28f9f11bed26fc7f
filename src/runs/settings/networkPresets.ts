/**
 * Network presets: members in zones, with one latency within a zone and another between zones. A scenario stores only the
 * latencies.
 */
import { deepEqual } from '../../base/index.ts';
import { MAX_MEMBERS, ordinalsUpTo, type Scenario, type SimTime } from '../../sim/index.ts';

/** Latencies are one way, µs. */
export interface NetworkPreset {
  readonly zones: number;
  readonly within: SimTime;
  readonly between: SimTime;
  readonly jitter: SimTime;
}

export const NETWORK_PRESETS = {
  uniform: { zones: 1, within: 10_000, between: 10_000, jitter: 2_000 },
  'one-rack': { zones: 1, within: 250, between: 250, jitter: 50 },
  'three-zones': { zones: 3, within: 250, between: 2_000, jitter: 50 },
  'two-sites': { zones: 2, within: 250, between: 40_000, jitter: 50 },
} as const satisfies Readonly<Record<string, NetworkPreset>>;

export type NetworkName = keyof typeof NETWORK_PRESETS;
export const NETWORK_NAMES = Object.keys(NETWORK_PRESETS) as readonly NetworkName[]; // the keys of a constant

type Network = Pick<Scenario, 'latency' | 'jitter' | 'uneven'>;

/**
 * A member's zone, from 0. The founding members of a zone are neighbours on the stage, so that one line can partition it off.
 * Members that join later go round the zones.
 */
export function zoneOf({ zones }: NetworkPreset, members: number, ordinal: number): number {
  return ordinal <= members ? Math.floor(((ordinal - 1) * zones) / members) : (ordinal - 1) % zones;
}

/** Covers the slots of members that have yet to join. */
export function presetNetwork(name: NetworkName, members: number): Network {
  const preset = NETWORK_PRESETS[name];
  const uneven: Record<string, SimTime> = {};
  for (let from = 1; from <= MAX_MEMBERS && preset.zones > 1; from++) {
    for (let to = 1; to <= MAX_MEMBERS; to++) {
      if (from !== to && zoneOf(preset, members, from) === zoneOf(preset, members, to)) uneven[`${from}>${to}`] = preset.within;
    }
  }
  return { latency: preset.between, jitter: preset.jitter, uneven };
}

/** The preset that has the scenario's latencies, if any. */
export function presetOf({ latency, jitter, uneven, members }: Scenario): NetworkName | undefined {
  return NETWORK_NAMES.find((name) => deepEqual(presetNetwork(name, members), { latency, jitter, uneven }));
}

export interface Site {
  readonly kind: 'site' | 'zone';
  /** From 1. */
  readonly number: number;
}

/** The preset of several zones that has the scenario's latencies, whatever its jitter. */
export function zonedPresetOf(scenario: Scenario): NetworkName | undefined {
  return (['two-sites', 'three-zones'] as const).find(
    (name) => presetOf({ ...scenario, jitter: NETWORK_PRESETS[name].jitter }) === name,
  );
}

/** The site of every member slot, by ordinal − 1. Empty unless the network is that of two sites or three zones. */
export function sitesOf(scenario: Scenario): readonly Site[] {
  const name = zonedPresetOf(scenario);
  if (name === undefined) return [];
  const kind = name === 'two-sites' ? 'site' : 'zone';
  return ordinalsUpTo(MAX_MEMBERS).map((ordinal) => ({
    kind,
    number: zoneOf(NETWORK_PRESETS[name], scenario.members, ordinal) + 1,
  }));
}
