/** The timeline chart tells what happened, and its labels never overlap. */
import { expect, test } from 'vitest';
import { FAULT_KINDS, planRun } from '../../../../src/cli/sim/randomPlan.ts';
import { ENGLISH, loadMessages, type Messages } from '../../../../src/i18n/index.ts';
import { SECOND } from '../../../../src/sim/index.ts';
import { type Disclosure, FULL_DISCLOSURE } from '../../../../src/ui/core/arrangement/disclose.ts';
import { textWidth } from '../../../../src/ui/core/format/textWidth.ts';
import { type ChartScale, updateSpan, zoomBy } from '../../../../src/ui/regions/timeline/chart/chartScale.ts';
import { disclosedSummary } from '../../../../src/ui/regions/timeline/chart/disclosedSummary.ts';
import type { ChartBox } from '../../../../src/ui/regions/timeline/chart/figure.ts';
import { layoutChart } from '../../../../src/ui/regions/timeline/chart/layoutChart.ts';
import { linkForms } from '../../../../src/ui/regions/timeline/chart/wording.ts';
import { visibleMarkers } from '../../../../src/ui/regions/timeline/markers.ts';
import type { RunSummary } from '../../../../src/view/index.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { openInlineRun } from '../../inlineRun.ts';
import { DIAGRAM_RUNS, typedRun } from '../diagramRuns.ts';
import { openCluster } from '../headline/typedCluster.ts';

const LANGUAGES = [ENGLISH, await loadMessages('zh')];
/** Above an open console at 1366×657. */
const LAPTOP = { width: 654, height: 282, fontSize: 12 };
const SIZES = [LAPTOP, { width: 292, height: 248, fontSize: 12 }, { width: 600, height: 290, fontSize: 16 }];

function layoutOf(summary: RunSummary, messages: Messages = ENGLISH, size = LAPTOP, span = { from: 0, to: summary.end }) {
  const markers = visibleMarkers(messages, { bands: [], events: summary.otherActions }, [], span);
  const measure = (text: string, isBold: boolean) => textWidth(text, { fontSize: size.fontSize, charWidth: 1 }, isBold ? 600 : 400);
  return layoutChart({ summary, markers, span, ...size, messages, measure });
}

function textsOf(run: Run, disclosure: Partial<Disclosure> = {}): readonly string[] {
  const { labels } = layoutOf(disclosedSummary(run, { ...FULL_DISCLOSURE, ...disclosure }));
  return labels.map(({ text }) => text.replaceAll('\u00a0', ' '));
}

/** Boxes that only touch do not overlap. */
const overlap = (a: ChartBox, b: ChartBox) =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.01 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.01;

function chaosRun(members: number, seconds: number): Run {
  const plan = planRun({ members, duration: seconds * SECOND, clients: 2, rate: 2, seed: 3, faults: new Set(FAULT_KINDS) });
  return openInlineRun(plan.scenario, plan.journal, seconds * SECOND);
}

/** The same run several times in a row, which is as dense as a long one and much quicker to simulate. */
function repeated(summary: RunSummary, count: number): RunSummary {
  const offsets = Array.from({ length: count }, (_, i) => i * summary.end);
  const repeat = <Item extends { readonly from: number; readonly to: number }>(items: readonly Item[]) =>
    offsets.flatMap((offset) => items.map((item) => ({ ...item, from: item.from + offset, to: item.to + offset })));
  return {
    end: count * summary.end,
    requests: repeat(summary.requests),
    outages: repeat(summary.outages),
    lanes: summary.lanes.map(({ name, states, links }) => ({ name, states: repeat(states), links: repeat(links) })),
    otherActions: offsets.flatMap((offset) => summary.otherActions.map((event) => ({ ...event, time: event.time + offset }))),
  };
}

const summaryOf = (run: Run) => disclosedSummary(run, FULL_DISCLOSURE);

let chaosSummary: RunSummary | undefined;

function summarizeChaos(): RunSummary {
  chaosSummary ??= summaryOf(chaosRun(5, 30));
  return chaosSummary;
}

const SUMMARIES: Readonly<Record<string, () => Promise<RunSummary>>> = {
  ...Object.fromEntries(Object.entries(DIAGRAM_RUNS).map(([name, open]) => [name, async () => summaryOf(await open())])),
  nineMembers: async () => summaryOf(chaosRun(9, 15)),
  chaos: async () => summarizeChaos(),
  tenMinutesOfChaos: async () => repeated(summarizeChaos(), 20),
};

test.each(Object.entries(SUMMARIES))('no label overlaps another or leaves the chart: %s', async (_, summarize) => {
  const summary = await summarize();
  const spans = [0, 0.6].map((share) => ({ from: share * summary.end, to: summary.end }));
  for (const messages of LANGUAGES)
    for (const size of SIZES)
      for (const span of spans) {
        const { labels } = layoutOf(summary, messages, size, span);
        const pairs = labels.flatMap((a, i) => labels.slice(0, i).flatMap((b) => (overlap(a, b) ? `${a.text} / ${b.text}` : [])));
        expect(pairs).toEqual([]);
        expect(
          labels.filter(({ left, right, top, bottom }) => left < 0 || right > size.width || top < 0 || bottom > size.height),
        ).toEqual([]);
        expect(labels.length).toBeGreaterThan(summary.lanes.length + 3);
      }
});

test.each<[keyof typeof DIAGRAM_RUNS, readonly string[]]>([
  ['get', ['put color blue: OK', 'get color: OK', 'leader, term 1']],
  ['crash', ['down, 3 s so far', '1.5 s', 'no leader with a majority', 'leader, term 2']],
  ['splitVote', ['candidate, term 2', 'no leader with a majority: split vote in term 2', 'leader, term 3']],
  ['lostWrite', ['put x 1: OK', 'put x 2 via n3: timed out, lost', 'put x 3: OK', 'cut off, 6.5 s']],
  ['preVoteOn', ['cut off, 6 s', 'pre-candidate, term 1', 'follower, term 1']],
  ['preVoteOff', ['cut off, 6 s', 'candidate, terms 2–5', 'no leader with a majority', 'leader, term 6']],
])('the labels tell what happened: %s', async (name, expected) => {
  expect(textsOf(await DIAGRAM_RUNS[name]())).toEqual(expect.arrayContaining([...expected]));
});

test('a write is called lost only once that is certain and disclosed, and the future stays hidden', async () => {
  const run = await DIAGRAM_RUNS.lostWrite();
  expect(textsOf(run, { outcomes: false })).toContain('put x 2 via n3: timed out');
  run.seek(10 * SECOND);
  expect(textsOf(run)).toContain('put x 2 via n3: timed out, lost');
  const past = textsOf(run, { future: false });
  expect(past).toContain('put x 2: waiting');
  expect(past.join()).not.toMatch(/put x 3|term 2|6\.5/);

  const undecided = await typedRun([
    ['fault stop 1,2,4', 0.1],
    ['put x 1', 6, 3],
  ]);
  expect(summaryOf(undecided).requests).toMatchObject([{ outcome: 'timedOut', effect: undefined }]);
});

test('a command without a single response is not called OK, and an error is a failure', async () => {
  const run = await typedRun([
    ['watch x', 0.2, 1],
    ['lock job', 0.5, 2],
    ['get x --rev 99', 0.2, 3],
    ['endpoint health', 0.5, 4],
  ]);
  expect(summaryOf(run).requests.map(({ outcome }) => outcome)).toEqual(['sent', 'sent', 'failed', 'ok']);
});

test.each([
  ['isolate 5', ['whole', 'whole', 'whole', 'whole', 'cutOff']],
  ['split 1,2 | 3,4 | 5', ['cutOff', 'cutOff', 'cutOff', 'cutOff', 'cutOff']],
  ['cut 1-2', ['link', 'link', 'whole', 'whole', 'whole']],
  ['cut 1>2', ['linkTo', 'linkFrom', 'whole', 'whole', 'whole']],
  ['cut 1,2,3,4>5', ['whole', 'whole', 'whole', 'whole', 'onlySends']],
  ['cut 1,2-4,5', ['someLinks', 'someLinks', 'whole', 'someLinks', 'someLinks']],
])('the lanes describe the network after `%s`', async (fault, expected) => {
  const { lanes } = summaryOf(await typedRun([[`fault ${fault}`, 0.1]]));
  expect(lanes.map(({ links }) => links[0]?.condition.type ?? 'whole')).toEqual(expected);
});

test('an outage begins when the leader is removed, and not when it exits', async () => {
  const { run, type, idOf } = openCluster(3);
  await type('member list');
  await type(`member remove ${idOf('n3')}`, 0.5);
  const { outages, lanes } = summaryOf(run);
  expect(run.frame().members[2]).toMatchObject({ role: 'leader', health: 'up' });
  expect(outages.at(-1)).toMatchObject({ from: lanes[2]?.states.at(-1)?.from, to: run.live() });
  expect(textsOf(run)).toContainEqual(expect.stringMatching(/^\d+ ms so far$/));
});

test('one cut link among three members is named', async () => {
  const run = await typedRun([['fault cut 1-2', 3]], {}, 3);
  expect(textsOf(run)).toEqual(expect.arrayContaining(['link to n2 cut, 3 s so far', 'link to n1 cut, 3 s so far']));
});

test.each(['cut 1-3', 'isolate 2'])(
  'a cut that outlasts `%s` is not given the duration until then',
  { tags: 'long' },
  async (fault) => {
    const run = await typedRun([
      ['fault cut 1-2', 3],
      [`fault ${fault}`, 3],
    ]);
    const { lanes, end } = summaryOf(run);
    expect(lanes[0]?.links.map((span) => linkForms(ENGLISH.timeline, span, end)[0])[0]).toBe('link to n2 cut');
  },
);

test('a dense chart counts every request, and says what it has merged', () => {
  const summary = repeated(summarizeChaos(), 20);
  const requests = summary.outages.flatMap(({ from, to }, i) => ({
    from,
    to,
    text: 'put x 1',
    member: 1,
    outcome: i % 3 === 0 ? ('timedOut' as const) : ('ok' as const),
  }));
  const texts = layoutOf({ ...summary, requests }).labels.map(({ text }) => text);
  const countOf = (outcome: string) =>
    texts.reduce((sum, text) => sum + (text.endsWith(outcome) ? Number(/^\d+/.exec(text)?.[0] ?? 1) : 0), 0);
  expect(requests.length).toBeGreaterThan(30);
  expect(countOf('OK') + countOf('timed out')).toBe(requests.length);
  expect(texts).toContain(ENGLISH.timeline.merged);
});

test('the scale shows the whole run until it is zoomed, and then follows the playhead', () => {
  const scale: ChartScale = { zoomed: undefined };
  expect(updateSpan(scale, 60 * SECOND, 600 * SECOND)).toEqual({ from: 0, to: 600 * SECOND });
  zoomBy(scale, 0.1, 60 * SECOND, 600 * SECOND);
  expect(updateSpan(scale, 70 * SECOND, 600 * SECOND)).toEqual({ from: 54 * SECOND, to: 114 * SECOND });
  expect(updateSpan(scale, 600 * SECOND, 600 * SECOND)).toEqual({ from: 540 * SECOND, to: 600 * SECOND });
  zoomBy(scale, 10, 600 * SECOND, 600 * SECOND);
  expect(updateSpan(scale, 0, 700 * SECOND)).toEqual({ from: 0, to: 700 * SECOND });
});

test('the Chinese word for a crash is not used for a shutdown', async () => {
  const run = await typedRun([
    ['fault stop 1', 1],
    ['fault shutdown 2', 4],
  ]);
  const words = layoutOf(summaryOf(run), LANGUAGES[1]).labels.flatMap(({ text }) => text.match(/^(宕机|没有在运行)/)?.[0] ?? []);
  expect(words).toEqual(['宕机', '没有在运行']);
});
