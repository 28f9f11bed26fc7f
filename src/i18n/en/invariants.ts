/** Messages of the invariants panel, and of the comparison with the rules restored. The invariants' names are in `panels.ts`. */
import type { Baseline, ExcusedDamage, Invariant, LostEntries } from '../../view/index.ts';
import { duration, entries } from './whyWording.ts';

const statements: Readonly<Record<Invariant, string>> = {
  electionSafety: 'A term has at most one leader.',
  leaderAppendOnly: 'A leader never overwrites or deletes entries in its own log.',
  logMatching: 'Two logs with an entry of the same index and term are identical up to that entry.',
  leaderCompleteness: 'A committed entry is in the log of every later leader.',
  stateMachineSafety: 'No two members apply different entries at the same index.',
  durability: 'A write that a client got OK for is never lost.',
  replicaAgreement: 'Members that have applied the same entries have the same store.',
  linearizability:
    'Each operation takes effect at one instant between its call and its response; only serializable reads may be stale.',
  watches: 'A watch delivers every change of its keys once, in order and without gaps.',
  leases: 'A lease does not expire before its TTL, and its keys are deleted together.',
};

const formatCount = (count: number, one: string, many = `${one}s`) => `${count.toLocaleString('en')} ${count === 1 ? one : many}`;

export const invariants = {
  upTo: (clock: string) => `up to ${clock}`,
  notChecked: 'The invariants are not checked.',
  allHold: 'All invariants hold.',
  allHoldWhy: 'They are checked after every event. Crashes, partitions and delays do not violate them.',
  unsafeWhy: 'They are checked after every event. A rule is off in this run, so the right fault can violate them.',
  holdExcept: 'The invariants hold, except:',
  exceptions: 'Excused damage and undecided checks',
  /** @param invariant the name of the one that it belongs to */
  damage: ({ kind, cause, count }: ExcusedDamage, name: string, invariant: string): string => {
    const excuse = {
      wipe: `the wipe of ${name}`,
      forceNewCluster: `--force-new-cluster on ${name}`,
      restore: 'the restore',
      clock: `the leader’s clock ran fast (${name})`,
    }[cause];
    if (cause === 'clock') return `${formatCount(count, 'lease')} ended early, because ${excuse}`;
    if (kind === 'lostWrite') return `${formatCount(count, 'acknowledged write')} lost to ${excuse}`;
    if (kind === 'lostEntry') return `${formatCount(count, 'committed entry', 'committed entries')} lost to ${excuse}`;
    return `${invariant} broken by ${excuse}`;
  },
  undecidedChecks: (count: number, invariant: string) => `${formatCount(count, 'check')} of ${invariant} undecided`,
  excusedWhy:
    'This damage is real, but no violation: Raft assumes that no data is discarded, and leases assume accurate clock rates.',
  marks: { holds: 'Holds', excused: 'Holds, except for excused damage', undecided: 'Holds where it could be decided' },
  groups: { raft: 'Raft (Figure 3 of the paper)', etcd: 'etcd' },
  statements,
  checks: (count: number) => (count === 0 ? 'nothing to check yet' : formatCount(count, 'check')),
  undecided: (count: number) => `${count.toLocaleString('en')} undecided`,
  undecidedWhy: 'A check is undecided if the evidence is incomplete, as for a response from a cluster that was replaced.',
  goTo: (state: string, clock: string) => `${state} at ${clock}`,

  availability: 'Availability',
  availabilityWhy: 'Raft does not promise it, so waiting is never a violation.',
  leaderlessNow: 'Without a leader now',
  hasLeader: 'no',
  leaderlessTotal: 'Without a leader in total',
  total: (total: number, longest: number) =>
    total === longest ? duration(total) : `${duration(total)}, longest ${duration(longest)}`,
  oldestRequest: 'Oldest waiting request',
  none: 'none',
  duration,

  baselines: 'Discarded data',
  baselinesWhy: 'Checking continues from what is left.',
  baseline: ({ cause, time, revision }: Baseline, name: string): string =>
    ({
      wipe: `${name === '' ? 'A member' : name} was wiped.`,
      forceNewCluster: `${name} forced a new cluster.`,
      restore:
        time === 0
          ? `This run starts from a snapshot, at revision ${revision}. It has no record of later writes, so it cannot list the lost ones.`
          : `The cluster was restored from a snapshot, and starts again at revision ${revision}.`,
    })[cause],
  loss: ({ fromIndex, entryCount, writeCount }: LostEntries) =>
    `Lost: committed ${entries(fromIndex, fromIndex + entryCount - 1)}${writeCount === 0 ? '' : `, with ${formatCount(writeCount, 'acknowledged write')}`}.`,
  noLoss: 'No committed entry was lost at this point.',
  more: (count: number) => `and ${count} more`,

  panics: 'Panics',
  panicked: (name: string) => `${name} panicked, as etcd does:`,
  threw: (name: string) => `${name} threw an error:`,

  openLab: 'Break a rule in the lab',
  openHistory: 'Client history',

  requires: (statement: string) => `It says: “${statement}”`,
  contradicts: 'but',
  why: 'Why?',
  whyOf: (fact: string) => `Why? ${fact}`,
  consequence: 'Why this is bad:',
  /** @param name the switch, if the run has several */
  ruleOff: (name: string | undefined) => (name === undefined ? 'The rule that is off:' : `The rule that ${name} turns off:`),
  noRuleOff:
    'No rule is off in this run, but etcd 3.6 itself has two bugs that the simulation reproduces. If a txn that writes also has a get that fails, as at a compacted or future revision, the other members still apply its writes: stores and revisions differ from then on. And a leader that removes itself and leaves one voter can serve a stale read. Any other cause is a bug in etcdscope: please report it with this run.',
  restore: (count: number): string => (count === 1 ? 'Compare with the rule restored' : 'Compare with the rules restored'),
  resume: 'Continue',

  restored: 'Same actions, with all rules',
  instead: {
    without: (title: string) => `Without the rule: ${title.charAt(0).toLowerCase()}${title.slice(1)}`,
    leader: (term: number, name: string) => (name === '' ? `No member wins term ${term}.` : `Only ${name} leads term ${term}.`),
    committed: (index: number, entry: string) => `Only ${entry} is committed at index ${index}.`,
    neverCommitted: (index: number, term: number) => `Entry ${index} of term ${term} is never committed.`,
    uncommitted: (index: number) => `Nothing is committed at index ${index}.`,
    call: (text: string, result: string) => `${text === '' ? 'The request' : `“${text}”`} ${result}.`,
    results: { ok: 'succeeds', failed: 'gets an error or a timeout instead', unknown: 'gets no OK', open: 'keeps waiting' },
    reads: (value: string | undefined) => (value === undefined ? 'finds no key' : `returns ${value}`),
    leaseAlive: 'The lease is still valid at that time.',
    allHold: 'With the rule: all invariants hold',
    noViolation: 'With the rule: no violation, but excused damage or undecided checks',
    stillViolated: (title: string) => `Violated with the rule too: ${title}`,
  },
  sentenceSeparator: ' ',
};
