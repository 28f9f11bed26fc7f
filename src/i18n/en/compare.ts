/** Messages of the side-by-side comparison of two runs. */
import type { ActionOutcome } from '../../view/index.ts';
import { duration } from './whyWording.ts';

const RESULTS = { ok: 'succeeds', error: 'returns an error', timeout: 'times out', canceled: 'is canceled', open: 'keeps waiting' };

export const compare = {
  title: 'Side by side',
  currentRun: 'Current run',
  close: 'Close',
  opening: 'Replaying both runs to the same time',
  hiddenDrill: 'A comparison would show the cause of the drill. Open the drill and finish it, or choose Reveal.',
  failed: 'One of the runs cannot be replayed.',
  /** Added to both timelines as a caption, which holds both languages. */
  runDifference: { first: 'First difference', same: 'No difference' },
  outcomeDifference: { first: 'First different outcome', same: 'Same outcomes' },
  /** After the first difference. */
  sameState: 'Roles, logs, links and open requests match at this point',
  sameNow: 'Identical at this point',
  /** @param parts member names, and the messages `links` and `calls` */
  differing: (parts: readonly string[]) => `Differences at this point: ${parts.join(', ')}`,
  links: 'links',
  calls: 'requests',

  differsAfter: (action: string) => `The outcomes first differ after “${action}”.`,
  /** @param settings the title of that side */
  side: (settings: string, outcome: string) => `With “${settings}”, ${outcome}.`,
  outcome: {
    result: ({ result }: ActionOutcome) => `the request ${RESULTS[result]}`,
    terms: ({ terms }: ActionOutcome) => (terms === 0 ? 'no new term begins' : `the highest term rises by ${terms}`),
    leaders: ({ leaders }: ActionOutcome) => `it leaves ${['no leader', 'one leader'][leaders] ?? `${leaders} leaders`}`,
    exits: ({ exits }: ActionOutcome) => ['no member exits', 'one member exits'][exits] ?? `${exits} members exit`,
    snapshots: ({ snapshots }: ActionOutcome) => `${snapshots ? 'a' : 'no'} member receives a snapshot`,
    compacts: ({ compacts }: ActionOutcome) => `${compacts ? 'a' : 'no'} log is compacted`,
    workloadFails: ({ workloadFails }: ActionOutcome): string =>
      workloadFails ? 'requests of the workload fail' : 'no request of the workload fails',
    workloadTime: ({ workloadTime = 0 }: ActionOutcome) => `the workload’s requests take ${duration(workloadTime)} on average`,
    requestTime: ({ requestTime = 0 }: ActionOutcome) => `the request takes ${duration(requestTime)}`,
    electionTime: ({ electionTime = 0 }: ActionOutcome) => `a leader is elected after ${duration(electionTime)}`,
  },
  untilNextAction: 'This counts until the next action, or the end.',
  sameOutcomes:
    'No action has a different outcome under these settings: the same results, new terms and number of leaders, in similar times. Try a fault first.',
  otherLeader: (names: readonly string[]) =>
    `The clusters start with different leaders, ${names.join(' and ')}; an action applies to the same member in both.`,
  skipped: (count: number) =>
    `${count === 1 ? 'One action is' : `${count} actions are`} left out of the smaller cluster, which lacks the members concerned.`,
  redirected: (count: number, name: string) =>
    `${count === 1 ? 'One request goes' : `${count} requests go`} to ${name} in the smaller cluster, which lacks the endpoint.`,
  singleMessage: 'An action on a single message has no effect where that message does not exist.',
  extended: 'In a partition, the additional members are on the largest side.',
};
