/** The names of the unsafe switches, and how a scenario holds them. Their effects are in `sim/unsafe`. */

/** Each removes one rule of Raft or etcd, and is shown on an etcd cluster. */
export const ETCD_SWITCHES = [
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

/** Mistakes in implementing Figure 2. They run on the Raft paper's cluster, because PreVote and CheckQuorum hide some of them. */
export const PAPER_SWITCHES = [
  'longest-log-wins',
  'last-term-only',
  'never-step-down',
  'match-from-log-length',
  'keep-match-index',
  'obey-old-leader',
  'append-clears-vote',
  'count-stale-votes',
  'strictly-newer-log',
  'keep-vote',
  'commit-scan-stops',
  'term-and-length',
  'next-index-from-1',
  'ignore-rejection-hint',
] as const;

/** All switches. Files and flags call them `unsafe`, whatever their {@link switchVerdictOf} is. */
export const UNSAFE_SWITCHES = [...ETCD_SWITCHES, ...PAPER_SWITCHES] as const;

export type UnsafeSwitch = (typeof UNSAFE_SWITCHES)[number];

/** The switches in a scenario's list. `no-check-quorum` is its setting `checkQuorum`. */
export type ListedSwitch = Exclude<UnsafeSwitch, 'no-check-quorum'>;

/** The fields of a scenario that hold its switches. */
export interface SwitchFields {
  readonly checkQuorum: boolean;
  /** Use {@link withSwitches} and {@link switchesOf}. Omitted: none. */
  readonly unsafe?: readonly ListedSwitch[];
}

/** The worst that a switch can cause: a violated invariant, no commit although a majority is connected, or only extra work. */
export type SwitchVerdict = 'unsafe' | 'stuck' | 'harmless';

const SAFE_VERDICTS: Readonly<Partial<Record<UnsafeSwitch, SwitchVerdict>>> = {
  'no-check-quorum': 'stuck',
  'strictly-newer-log': 'stuck',
  'keep-vote': 'stuck',
  'commit-scan-stops': 'stuck',
  'term-and-length': 'stuck',
  'next-index-from-1': 'harmless',
  'ignore-rejection-hint': 'harmless',
};

export function switchVerdictOf(name: UnsafeSwitch): SwitchVerdict {
  return SAFE_VERDICTS[name] ?? 'unsafe';
}

/** Whether any of these switches can violate an invariant. */
export function hasUnsafeSwitch(names: readonly UnsafeSwitch[] = []): boolean {
  return names.some((name) => switchVerdictOf(name) === 'unsafe');
}

export function needsPaperCluster(names: readonly UnsafeSwitch[]): boolean {
  return PAPER_SWITCHES.some((name) => names.includes(name));
}

const SAME_RULE: readonly (readonly UnsafeSwitch[])[] = [
  ['skip-up-to-date-check', 'longest-log-wins', 'last-term-only', 'strictly-newer-log', 'term-and-length'],
  ['commit-old-term-entries', 'commit-scan-stops'],
];

/** Two of these switches that replace the same rule, and so exclude each other; undefined if all can be combined. */
export function conflictingSwitches(names: readonly UnsafeSwitch[]): readonly [UnsafeSwitch, UnsafeSwitch] | undefined {
  for (const group of SAME_RULE) {
    const [first, second] = group.filter((name) => names.includes(name));
    if (first !== undefined && second !== undefined) return [first, second];
  }
  return undefined;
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
