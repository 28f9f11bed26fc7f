/** The names of the unsafe switches, and how a scenario holds them. Their effects are in `sim/unsafe`. */

/** Each removes one safety rule of Raft or etcd from a run. */
export const UNSAFE_SWITCHES = [
  'count-only-own-vote',
  'skip-up-to-date-check',
  'commit-old-term-entries',
  'forget-vote',
  'no-fsync',
  'half-is-quorum',
  'local-read',
  'answer-before-commit',
  'lease-read',
  'no-joint-consensus',
  'skip-prev-log-check',
  'raw-heartbeat-commit',
  'always-truncate',
  'applied-index-without-data',
  'read-before-first-commit',
  'no-check-quorum',
  'revoke-without-quorum',
] as const;

export type UnsafeSwitch = (typeof UNSAFE_SWITCHES)[number];

/** The switches in a scenario's list. `no-check-quorum` is its setting `checkQuorum`. */
export type ListedSwitch = Exclude<UnsafeSwitch, 'no-check-quorum'>;

/** The fields of a scenario that hold its switches. */
export interface SwitchFields {
  readonly checkQuorum: boolean;
  /** Use {@link withSwitches} and {@link switchesOf}. Omitted: none. */
  readonly unsafe?: readonly ListedSwitch[];
}

export function isUnsafeSwitch(name: string): name is UnsafeSwitch {
  return UNSAFE_SWITCHES.some((known) => known === name);
}

/** The switches that are on, in the order of {@link UNSAFE_SWITCHES}. Empty if the run follows all of etcd's rules. */
export function switchesOf({ checkQuorum, unsafe = [] }: SwitchFields): readonly UnsafeSwitch[] {
  return UNSAFE_SWITCHES.filter((name) => (name === 'no-check-quorum' ? !checkQuorum : unsafe.includes(name)));
}

/** The same scenario with exactly these switches on. An empty list restores every rule. */
export function withSwitches<S extends SwitchFields>(
  scenario: S,
  names: readonly UnsafeSwitch[],
): Omit<S, 'unsafe'> & SwitchFields {
  const { unsafe: _unsafe, ...rest } = scenario;
  const unsafe = UNSAFE_SWITCHES.filter((name) => name !== 'no-check-quorum').filter((name) => names.includes(name));
  const checkQuorum = !names.includes('no-check-quorum');
  return { ...rest, checkQuorum, ...(unsafe.length > 0 && { unsafe }) };
}
