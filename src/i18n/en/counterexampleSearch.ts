/** Messages for the counterexample search in the lab. */
import { memberName } from '../../base/index.ts';
import type { Stall, StallCause } from '../../runs/index.ts';
import { list } from './lists.ts';

const schedules = (count: number) => `${count.toLocaleString('en')} ${count === 1 ? 'schedule' : 'schedules'}`;
const actions = (count: number) => `${count} ${count === 1 ? 'action' : 'actions'}`;

function stallCause(cause: StallCause): string {
  if (cause.type === 'olderEntry')
    return `The leader, ${memberName(cause.leader)}, never commits past entry ${cause.index}, because that entry is from an older term (${cause.term}).`;
  const [a, b] = cause.pair;
  const reason = {
    keptVotes: 'each keeps its vote from an earlier term',
    equalLogs: 'their logs are equal, and each demands a newer one',
    crossedLogs: `${memberName(a.member)} has the later last term (${a.term} > ${b.term}), and ${memberName(b.member)} the longer log (${b.index} > ${a.index})`,
  }[cause.type];
  return `${memberName(a.member)} and ${memberName(b.member)} refuse each other’s votes because ${reason}.`;
}

export const counterexampleSearch = {
  name: 'Counterexample search',
  about: 'Tries random faults on small clusters for up to two minutes, and shortens the first run that violates an invariant.',
  aboutPaper:
    'Tries random faults on the Raft paper’s cluster for up to two minutes, and shortens a run that violates an invariant or gets stuck.',
  aboutNoSwitch: 'No switch is on, so a search should find nothing.',
  aboutAvailability: 'This switch costs only availability and violates no invariant, so a search should find nothing.',
  start: 'Find a counterexample',
  again: 'Search again',
  cancel: 'Cancel',
  open: 'Open the counterexample',
  timeUsed: 'Search time used',
  searching: 'Searching…',
  tried: (count: number) => `${schedules(count)} tried`,
  shrinking: 'Found a counterexample. Shortening the run…',
  actionsLeft: actions,
  found: (tries: number, count: number, members: number) =>
    `Found a counterexample after ${schedules(tries)}: ${actions(count)} on ${members} members.`,
  stuck: ({ members, cause }: Stall) =>
    `Stuck: ${list(members.map(memberName))} are a connected majority, but no put commits for 30 election timeouts.${cause === undefined ? '' : ` ${stallCause(cause)}`}`,
  notFound: (tries: number) => `No counterexample in ${schedules(tries)}. That does not prove that there is none.`,
  cancelled: (tries: number) => `Cancelled after ${schedules(tries)}.`,
  failed: (error: string) => `The search stopped because of a bug in etcdscope: ${error}`,
  runTitle: 'Counterexample',
};
