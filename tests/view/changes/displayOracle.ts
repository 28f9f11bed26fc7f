/**
 * Reads the headline, Now, the list and the clients' cards from the page's `Run` as the components do, and judges them and their
 * sequence.
 */
import { deepEqual } from '../../../src/base/index.ts';
import { formatChangeRow, formatHeadline, formatNow } from '../../../src/i18n/formatHeadline.ts';
import { ENGLISH, type Messages } from '../../../src/i18n/index.ts';
import { type ChangeRow, type ClusterActivity, changeRowsOf, explain, type Frame, nowOf } from '../../../src/view/index.ts';
import type { Run } from '../../../src/workers/index.ts';
import { cardViews } from '../../ui/stageCards.ts';
import { checkFacts } from '../facts.ts';
import { checkCard } from './cardOracle.ts';
import { isLockStatus, isRequestAt, isResult } from './clientOracle.ts';
import { checkActivity, checkNow, isLeaderStatus, isOwner } from './conditionOracle.ts';
import type { Results } from './fieldChecks.ts';
import type { Instant } from './realHistory.ts';

export type Report = (subject: string, data: unknown, results: Results) => void;
type Display = ReturnType<typeof readDisplay>;

/** Returns a function that checks the page at its playhead. It must be called in the order of time. */
export function watchDisplay(page: Run, languages: readonly Messages[], report: Report): (instant: Instant) => void {
  let shown: Display | undefined;
  let newestEvent = 0;
  return (instant) => {
    const previous = shown;
    const frame = page.discreteFrame();
    if (shown?.frame !== frame) shown = readDisplay(frame, languages, previous);
    const { headline, lines, now, nowText, rows, event } = shown;
    const { activity, leaderStatus } = headline;
    report(`headline ${activity?.type ?? leaderStatus.type}`, [lines, previous?.lines[0], headline], {
      ...checkLargeLine(shown, instant),
      movesOn: event === undefined || event.id === previous?.event?.id || event.id > newestEvent,
    });
    newestEvent = Math.max(newestEvent, event?.id ?? 0);
    for (const { name, data, holds } of checkFacts({ run: instant.run, frame }, headline)) report(name, data, { holds });
    report('Now', [nowText, now], checkNow(now, nowText, instant));
    for (const card of cardViews(page)) report('card', card, checkCard(card, instant));
    if (rows !== previous?.rows)
      for (const row of rows) report('row', row, checkRow(row, previous?.rows ?? [], languages, instant));
  };
}

function readDisplay(
  frame: Frame,
  languages: readonly Messages[],
  previous?: { readonly frame: Frame; readonly rows: readonly ChangeRow[] },
) {
  const headline = explain(frame);
  const now = nowOf(frame);
  const rows = frame.changeList === previous?.frame.changeList ? previous.rows : changeRowsOf(frame).rows;
  return {
    ...{ frame, headline, now, rows },
    lines: languages.flatMap((messages) => [false, true].map((isSimple) => formatHeadline(messages, headline, isSimple).statement)),
    nowText: formatNow(ENGLISH, now).join(' · '),
    event: eventOf(headline.activity, frame, rows),
  };
}

/** The large line may state these again, because it reads them from the frame although a change has the same data. */
const CONDITIONS: readonly ClusterActivity['type'][] = [
  'majorityLost',
  'stopped',
  'paused',
  'blocked',
  'cutOff',
  'fallsBehind',
  'joint',
  'shuttingDown',
];

/** Finds the listed change that the large line tells. The list has no row for a change that a result states too. */
function eventOf(activity: ClusterActivity | undefined, { changeList }: Frame, rows: readonly ChangeRow[]) {
  if (activity === undefined || CONDITIONS.includes(activity.type) || (activity.type === 'alarm' && activity.alarm))
    return undefined;
  if (activity.type === 'result' && ['watching', 'observer'].includes(activity.result.type)) return undefined;
  return (
    changeList.findLast(
      (change) => change.type === activity.type && deepEqual(change, { ...activity, id: change.id, at: change.at }),
    ) ?? rows.findLast((row) => row.type === 'change' && deepEqual(row.activity, activity))
  );
}

function checkLargeLine({ headline: { activity, leaderStatus, owner, why }, lines, event }: Display, instant: Instant): Results {
  const { past, frame } = instant;
  const isOneSentence = lines.every((line) => !/[.!?]\s|[。！？].|undefined|NaN/.test(line));
  if (activity === undefined) return { isOneSentence, holds: isLeaderStatus(leaderStatus, instant) };
  const holds = checkActivity(activity, instant);
  const put = activity.type === 'result' && activity.result.type === 'put' ? activity.result : undefined;
  return {
    isOneSentence,
    holds: holds === 'event' ? event !== undefined : holds,
    namesClient: isOwner(owner, activity, instant) && lines.every((line) => namesClient(line, owner)),
    effect: why.type !== 'network' || why.effect === undefined || checkActivity(why.effect, instant) === true,
    outlivesNoLease:
      put === undefined || !past.isSafe || !past.expiries.some(({ at, keys }) => at > put.at && keys.includes(put.key)),
    ...(activity.type === 'command' && {
      waitsThere: why.type !== 'request' || isRequestAt(why.state, activity.call, instant),
      // The request may take the line again later, when it is listed as waiting.
      hidesNoElection:
        frame.changeList.findLast(({ type }) => ['elected', 'action', 'waits', 'lock'].includes(type))?.type !== 'elected' &&
        !instant.added.some(({ type }) => type === 'elected'),
    }),
  };
}

/** A new row is compared with the cluster. An older one must still have the words that it had, apart from its client's name. */
function checkRow(row: ChangeRow, earlier: readonly ChangeRow[], languages: readonly Messages[], instant: Instant): Results {
  if (row.type !== 'change') return {};
  const { activity, owner } = row;
  const old = earlier.find(({ id }) => id === row.id);
  const change = instant.added.find(({ id }) => id === row.id);
  const isKnown = old?.type === 'change';
  return {
    namesClient:
      isOwner(owner, activity, instant) &&
      ((isKnown && old.owner === owner) || languages.every((messages) => namesClient(formatChangeRow(messages, row), owner))),
    // A failure quotes its command only while the list still has that action.
    stays:
      !isKnown ||
      (activity.type === 'result' && activity.result.begunAt <= (instant.frame.changeList[0]?.at ?? 0)) ||
      deepEqual(old.activity, activity) ||
      formatChangeRow(ENGLISH, { ...old, owner }) === formatChangeRow(ENGLISH, row),
    result: change === undefined || activity.type !== 'result' || isResult(activity.result, instant),
    lock: change?.type !== 'lock' || activity.type !== 'lock' || isLockStatus(activity.status, change.index, instant),
  };
}

function namesClient(sentence: string, client: number | undefined): boolean {
  return (
    client === undefined || [...sentence.matchAll(/(?:client|客户端)\s?(\d+)/gi)].some(([, named]) => Number(named) === client)
  );
}
