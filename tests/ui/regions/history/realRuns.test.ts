/** The client history of real runs: the verdict, the outcomes, and labels that nothing covers. */
import { describe, expect, it } from 'vitest';
import { ENGLISH, loadMessages, type Messages } from '../../../../src/i18n/index.ts';
import { loadLabRun } from '../../../../src/lessons/index.ts';
import {
  type Action,
  advanceInline,
  createInlineRun,
  freshScenario,
  type HistoryOperation,
  type HistoryPage,
  SECOND,
  type UnsafeSwitch,
  withSwitches,
} from '../../../../src/sim/index.ts';
import { columnCount } from '../../../../src/ui/core/format/textWidth.ts';
import { historyTexts } from '../../../../src/ui/regions/history/historyTexts.ts';
import { fitChart, historyPlot, layoutHistory } from '../../../../src/ui/regions/history/layoutHistory.ts';
import type { DiagramBox, DiagramScene, Primitive } from '../../../../src/ui/regions/sequence/layout/primitives.ts';
import { PRINT_PALETTE } from '../../../../src/ui/regions/sequence/paint.ts';
import { historyVerdict } from '../../../../src/view/index.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { range } from '../../../sim/checkers/clients/support.ts';
import { openInlineRun, put } from '../../inlineRun.ts';

const CHINESE = await loadMessages('zh');
const FONT_SIZE = 12;
const measure = (text: string) => 6.5 * columnCount(text);

type Script = readonly (readonly [seconds: number, action: Action])[];

/** n1 leads until it is cut off, and then n2 does. */
const SCENARIO = { ...freshScenario(3, 1), electionTimeouts: { 1: [10], 2: [12], 3: [19] } };

const journalOf = (script: Script) =>
  script.map(([seconds, action], order) => ({ at: Math.round(seconds * SECOND), order, action }));

function runOf(script: Script, endSeconds: number): Run {
  return openInlineRun(SCENARIO, journalOf(script), endSeconds * SECOND);
}

async function labRun(name: UnsafeSwitch): Promise<Run> {
  const { scenario, journal, end } = (await loadLabRun(name)).run;
  return openInlineRun(withSwitches(scenario, [name]), journal, end);
}

/** Each member has a client with its number. */
function write(call: number, member: number, value: string): Action {
  return { ...put(call, member, 'x', value), client: member } as Action; // a put is a call
}

function read(call: number, member: number, fields: Parameters<typeof range>[1] = {}): Action {
  return { ...write(call, member, ''), request: range('x', fields), text: 'get x' } as Action; // a put is a call
}

const LINKS_OF_N1 = [2, 3].flatMap((other) => [[1, other] as const, [other, 1] as const]);
const PARTITION = runOf(
  [
    [2, write(1, 1, 'old')],
    [2.5, { type: 'cut', cause: 'hand', links: LINKS_OF_N1 }],
    [2.6, write(2, 1, 'lost')],
    [5, write(3, 3, 'new')],
    [5.5, read(4, 2)],
    [6, read(5, 1, { serializable: true })],
    [6.5, read(6, 3, { revision: 99 })],
    [8, write(7, 1, 'waits')],
  ],
  9,
);

const FORCED = runOf(
  [
    [1.5, write(1, 1, 'kept')],
    [2, { type: 'crash', member: 3 }],
    [2.1, write(2, 1, 'gone')],
    [3, { type: 'crash', member: 1 }],
    [3, { type: 'crash', member: 2 }],
    [3.1, { type: 'forceNewCluster', member: 3 }],
    [6, read(3, 3)],
  ],
  7,
);

const pageOf = (run: Run): Promise<HistoryPage> =>
  run.query('clientHistory', run.live(), { around: run.live(), key: '', limit: 200 });

describe('the verdict', () => {
  it('covers what had been checked at the playhead, and exempts serializable reads once there is one', async () => {
    const page = await pageOf(PARTITION);
    expect([2, 5.9, 9].map((seconds) => historyVerdict(page, seconds * SECOND).type)).toEqual([
      'unchecked',
      'holds',
      'serializable',
    ]);
  });

  it('is the same whatever keys are shown', async () => {
    const page = await PARTITION.query('clientHistory', PARTITION.live(), { around: 0, key: 'other', limit: 200 });
    expect([page.operations, historyVerdict(page, PARTITION.live()).type]).toEqual([[], 'serializable']);
  });

  it('names the read that no order explains, from its return on', async () => {
    const run = await labRun('local-read');
    const page = await pageOf(run);
    const { title, sentence } = historyTexts(ENGLISH, run.frame()).verdict(historyVerdict(page, run.live()));
    expect(`${title} ${sentence}`).toMatch(/^Not linearizable\. No order explains what .* saw: “get /);
    expect(historyVerdict(page, (page.conflict?.time ?? 0) - 1).type).toBe('holds');
  });

  it('is undecided while a write that was acknowledged early could not be checked', async () => {
    const page = await pageOf(await labRun('answer-before-commit'));
    expect(historyVerdict(page, (page.conflict?.time ?? 0) - 1).type).toBe('unapplied');
  });

  it('claims no single order across a forced new cluster that lost an acknowledged write', async () => {
    expect(historyVerdict(await pageOf(FORCED), FORCED.live()).type).toBe('restarted');
  });

  it.each(['excused', 'replaced', 'diverged', 'unpredictable'] as const)(
    'does not say linearizable after a check that was %s, and names its operation',
    async (finding) => {
      const { firstChecks, operations } = await pageOf(PARTITION);
      const check = { finding, time: 8 * SECOND, operation: operations[0] as HistoryOperation };
      const verdict = historyVerdict({ conflict: undefined, firstChecks: [...firstChecks, check] }, PARTITION.live());
      const { title, sentence } = historyTexts(ENGLISH, PARTITION.frame()).verdict(verdict);
      expect([verdict.type, title]).toEqual([finding, finding === 'excused' ? 'Not guaranteed.' : 'Not decided.']);
      expect(sentence).toContain('put x old');
    },
  );
});

describe('a bar', () => {
  async function outcomesOf(run: Run, hidesOutcomes: boolean): Promise<readonly (string | undefined)[]> {
    const texts = historyTexts(ENGLISH, run.frame(), hidesOutcomes);
    return (await pageOf(run)).operations.map((operation) => texts.bar(operation).outcomes[0]);
  }

  it('says how its request ended', async () => {
    expect(await outcomesOf(PARTITION, false)).toEqual([
      'OK: rev 2',
      'timed out, lost',
      'OK: rev 3',
      'OK: new',
      'OK: old (stale)',
      'failed: no rev 99 yet',
      'waiting',
    ]);
  });

  it('says only what the client knows while outcomes are withheld', async () => {
    expect((await outcomesOf(PARTITION, true)).join()).not.toMatch(/lost|stale/);
  });

  it('calls an acknowledged write lost once a new cluster lacks it', async () => {
    expect(await outcomesOf(FORCED, false)).toEqual(['OK: rev 2', 'acknowledged, but lost', 'OK: kept']);
    expect(await outcomesOf(FORCED, true)).not.toContain('acknowledged, but lost');
  });

  it('calls the writes after a restored snapshot lost, until a later restore may have brought them back', async () => {
    const save = (call: number): Action => ({ ...write(call, 1, ''), request: { type: 'snapshot' } }) as Action; // a put is a call
    const saving: Script = [
      [2, write(1, 1, 'kept')],
      [2.1, save(2)],
      [2.5, write(3, 1, 'gone')],
      [2.6, save(4)],
    ];
    const { notifications } = advanceInline(createInlineRun(SCENARIO, { journal: journalOf(saving) }), 3 * SECOND);
    function restore(seconds: number, call: number): Script {
      const snapshot = notifications
        .map((item) => (item.type === 'message' && item.call === call && 'blob' in item.response ? item.response.blob : ''))
        .join('');
      const wipes = [1, 2, 3].flatMap((member) => (['crash', 'wipe'] as const).map((type) => [seconds, { type, member }] as const));
      return [...wipes, [seconds, { type: 'restore', size: 3, bumpRevision: 0, snapshot }]];
    }
    const script = [...saving, ...restore(3, 2), ...restore(6, 4)];
    expect(
      await outcomesOf(
        runOf(
          script.filter(([seconds]) => seconds < 5),
          5,
        ),
        false,
      ),
    ).toEqual(['OK: rev 2', 'acknowledged, but lost']);
    expect(await outcomesOf(runOf(script, 8), false)).toEqual(['OK: rev 2', 'OK: rev 3']);
  });

  it('does not show an acknowledged write as a success once it is lost', async () => {
    expect(await outcomesOf(await labRun('answer-before-commit'), false)).toContain('acknowledged, but lost');
  });
});

/** The scenes that the user passes while panning from one end of the history to the other, with the playhead in the middle. */
function scenesOf(run: Run, page: HistoryPage, messages: Messages, width: number, height: number, zoom: number): DiagramScene[] {
  const style = { texts: historyTexts(messages, run.frame()), measure, width, height, fontSize: FONT_SIZE, live: run.live() };
  const chart = fitChart(page.operations, style);
  const input = {
    ...{ ...style, chart, palette: PRINT_PALETTE, pointColour: '#0000ff', selected: undefined, hasEarlier: false, hasLater: false },
    conflicting: page.conflict?.calls ?? [],
  };
  const partWidth = historyPlot({ ...input, playhead: undefined }).width / FONT_SIZE / zoom;
  return [0, 0.13, 0.37, 0.61, 0.83].map((share) => {
    const part = { left: share * chart.scale.length - 1, width: partWidth };
    return layoutHistory({ ...input, part, playhead: chart.scale.timeAt(part.left + partWidth / 2) });
  });
}

function intersects(a: DiagramBox, b: DiagramBox): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

function touches(shape: Primitive, label: DiagramBox): boolean {
  if (shape.type === 'text') return intersects(extentOf(shape), label);
  if (shape.type === 'mark')
    return intersects({ x: shape.x - shape.size / 2, y: shape.y - shape.size / 2, width: shape.size, height: shape.size }, label);
  if (shape.type !== 'line') return false;
  const { from, to } = shape;
  const left = Math.max(label.x, Math.min(from.x, to.x));
  const right = Math.min(label.x + label.width, Math.max(from.x, to.x));
  const yAt = (x: number) => from.y + ((to.y - from.y) * (x - from.x)) / (to.x - from.x);
  const ys = from.x === to.x ? [from.y, to.y] : [yAt(left), yAt(right)];
  return left <= right && Math.min(...ys) < label.y + label.height && Math.max(...ys) > label.y;
}

function extentOf({ x, y, text }: Extract<Primitive, { type: 'text' }>): DiagramBox {
  return { x, y: y - FONT_SIZE / 2, width: measure(text), height: FONT_SIZE };
}

/** The labels that a line, a mark or another label touches. What an opaque box hides does not count. */
function spoiledLabels({ plot, clipped, frame }: DiagramScene): readonly string[] {
  const shapes = [...clipped, ...frame];
  return shapes.flatMap((label, position) => {
    if (label.type !== 'text') return [];
    const extent = extentOf(label);
    const cover = shapes.findLastIndex((each) => each.type === 'box' && each.alpha === undefined && intersects(each, extent));
    const others = intersects(plot, extent) ? shapes.slice(cover + 1) : frame;
    const isCut = position < clipped.length && extent.x + extent.width > plot.x + plot.width;
    return isCut || others.some((each) => each !== label && touches(each, extent)) ? label.text : [];
  });
}

it.each([
  ['a partition', async () => PARTITION],
  ['a violation', () => labRun('local-read')],
  ['a workload', async () => runOf([[2, { type: 'workload', rate: 100, reads: 30, keys: 3 }]], 2.3)],
])('nothing crosses or overlaps a label of %s', async (_name, open) => {
  const run = await open();
  const page = await pageOf(run);
  for (const messages of [ENGLISH, CHINESE]) {
    for (const [width, height] of [
      [680, 170],
      [640, 95],
      [390, 260],
    ] as const) {
      const scenes = [1, 0.5].flatMap((zoom) => scenesOf(run, page, messages, width, height, zoom));
      expect(scenes.some(({ clipped }) => clipped.some(({ type }) => type === 'text'))).toBe(true);
      expect(scenes.flatMap(spoiledLabels)).toEqual([]);
    }
  }
});
