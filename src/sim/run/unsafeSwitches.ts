/** The table of unsafe switches, and how a scenario holds them. Their effects are in `sim/unsafe`. */

/** The worst that a switch can cause: a violated invariant, no commit although a majority is connected, or only extra work. */
export type SwitchVerdict = 'unsafe' | 'stuck' | 'harmless';

interface SwitchDefinition {
  readonly verdict: SwitchVerdict;
  /** The cluster that it runs on. The Raft paper's has no PreVote or CheckQuorum, which hide some mistakes. */
  readonly cluster: 'etcd' | 'paper';
  /** The rule that it replaces, if another switch replaces it too. Such switches exclude each other. */
  readonly sharedRule: 'isUpToDate' | 'mayCommit' | undefined;
}

/** Files, links and `sim --list` have this order, so a new switch goes at the end. */
const SWITCHES = {
  'count-only-own-vote': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'skip-up-to-date-check': { verdict: 'unsafe', cluster: 'etcd', sharedRule: 'isUpToDate' },
  'commit-old-term-entries': { verdict: 'unsafe', cluster: 'etcd', sharedRule: 'mayCommit' },
  'forget-vote': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'no-fsync': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'half-is-quorum': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'local-read': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'answer-before-commit': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'lease-read': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'no-joint-consensus': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'skip-prev-log-check': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'raw-heartbeat-commit': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'always-truncate': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'applied-index-without-data': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'read-before-first-commit': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'no-check-quorum': { verdict: 'stuck', cluster: 'etcd', sharedRule: undefined },
  'revoke-without-quorum': { verdict: 'unsafe', cluster: 'etcd', sharedRule: undefined },
  'longest-log-wins': { verdict: 'unsafe', cluster: 'paper', sharedRule: 'isUpToDate' },
  'last-term-only': { verdict: 'unsafe', cluster: 'paper', sharedRule: 'isUpToDate' },
  'never-step-down': { verdict: 'unsafe', cluster: 'paper', sharedRule: undefined },
  'match-from-log-length': { verdict: 'unsafe', cluster: 'paper', sharedRule: undefined },
  'keep-match-index': { verdict: 'unsafe', cluster: 'paper', sharedRule: undefined },
  'obey-old-leader': { verdict: 'unsafe', cluster: 'paper', sharedRule: undefined },
  'append-clears-vote': { verdict: 'unsafe', cluster: 'paper', sharedRule: undefined },
  'count-stale-votes': { verdict: 'unsafe', cluster: 'paper', sharedRule: undefined },
  'strictly-newer-log': { verdict: 'stuck', cluster: 'paper', sharedRule: 'isUpToDate' },
  'keep-vote': { verdict: 'stuck', cluster: 'paper', sharedRule: undefined },
  'commit-scan-stops': { verdict: 'stuck', cluster: 'paper', sharedRule: 'mayCommit' },
  'term-and-length': { verdict: 'stuck', cluster: 'paper', sharedRule: 'isUpToDate' },
  'next-index-from-1': { verdict: 'harmless', cluster: 'paper', sharedRule: undefined },
  'ignore-rejection-hint': { verdict: 'harmless', cluster: 'paper', sharedRule: undefined },
} satisfies Record<string, SwitchDefinition>;

export type UnsafeSwitch = keyof typeof SWITCHES;

/** All switches. Files and flags call them `unsafe`, whatever their verdict is. */
export const UNSAFE_SWITCHES: readonly UnsafeSwitch[] = Object.keys(SWITCHES).filter(isUnsafeSwitch);
export const ETCD_SWITCHES: readonly UnsafeSwitch[] = UNSAFE_SWITCHES.filter((name) => SWITCHES[name].cluster === 'etcd');
export const PAPER_SWITCHES: readonly UnsafeSwitch[] = UNSAFE_SWITCHES.filter((name) => SWITCHES[name].cluster === 'paper');

/** The switches in a scenario's list. `no-check-quorum` is its setting `checkQuorum`. */
export type ListedSwitch = Exclude<UnsafeSwitch, 'no-check-quorum'>;

/** The fields of a scenario that hold its switches. */
export interface SwitchFields {
  readonly checkQuorum: boolean;
  /** Use {@link withSwitches} and {@link switchesOf}. Omitted: none. */
  readonly unsafe?: readonly ListedSwitch[];
}

export function switchVerdictOf(name: UnsafeSwitch): SwitchVerdict {
  return SWITCHES[name].verdict;
}

/** Whether any of these switches can violate an invariant. A stored name that this release does not know counts as unsafe. */
export function hasUnsafeSwitch(names: readonly string[] = []): boolean {
  return names.some((name) => !isUnsafeSwitch(name) || switchVerdictOf(name) === 'unsafe');
}

export function needsPaperCluster(names: readonly UnsafeSwitch[]): boolean {
  return PAPER_SWITCHES.some((name) => names.includes(name));
}

/** Two of these switches that replace the same rule, and so exclude each other; undefined if all can be combined. */
export function conflictingSwitches(names: readonly UnsafeSwitch[]): readonly [UnsafeSwitch, UnsafeSwitch] | undefined {
  const sharing = UNSAFE_SWITCHES.filter((name) => names.includes(name) && SWITCHES[name].sharedRule !== undefined);
  for (const first of sharing) {
    const second = sharing.find((name) => name !== first && SWITCHES[name].sharedRule === SWITCHES[first].sharedRule);
    if (second !== undefined) return [first, second];
  }
  return undefined;
}

export function isUnsafeSwitch(name: string): name is UnsafeSwitch {
  return Object.hasOwn(SWITCHES, name);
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
