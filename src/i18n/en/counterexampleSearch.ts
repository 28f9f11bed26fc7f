/** Messages for the counterexample search in the lab. */
import { lazyGroup } from './lazyGroup.ts';

const schedules = (count: number) => `${count.toLocaleString('en')} ${count === 1 ? 'schedule' : 'schedules'}`;
const actions = (count: number) => `${count} ${count === 1 ? 'action' : 'actions'}`;

export const counterexampleSearch = {
  name: 'Counterexample search',
  about: 'Tries random faults on small clusters for up to two minutes, and shortens the first run that violates an invariant.',
  aboutNoSwitch: 'No switch is on, so a search should find nothing.',
  aboutAvailability: 'This switch costs only availability and violates no invariant, so a search should find nothing.',
  start: 'Find a counterexample',
  again: 'Search again',
  cancel: 'Cancel',
  open: 'Open the counterexample',
  timeUsed: 'Search time used',
  searching: 'Searching…',
  tried: (count: number) => `${schedules(count)} tried`,
  shrinking: 'Found a violation. Shortening the run…',
  actionsLeft: actions,
  found: (tries: number, count: number, members: number) =>
    `Found a counterexample after ${schedules(tries)}: ${actions(count)} on ${members} members.`,
  notFound: (tries: number) => `No violation in ${schedules(tries)}. That does not prove that there is none.`,
  cancelled: (tries: number) => `Cancelled after ${schedules(tries)}.`,
  failed: (error: string) => `The search stopped because of a bug in etcdscope: ${error}`,
  runTitle: 'Counterexample',
};

export const counterexampleSearchMessages = lazyGroup('counterexampleSearch', counterexampleSearch);
