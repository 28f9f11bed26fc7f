// @vitest-environment happy-dom
/**
 * What a member and its client say on the stage, at every size.
 *
 * @module-tag long
 */
import { act } from 'react';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { prefixEnd } from '../../../../src/base/index.ts';
import type { ApiRequest } from '../../../../src/engine/server/index.ts';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { type Action, freshScenario, MILLISECOND, SECOND } from '../../../../src/sim/index.ts';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { textWidth } from '../../../../src/ui/core/format/textWidth.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { DrawnContext } from '../../../../src/ui/core/views/drawnContext.ts';
import { DEFAULT_DRAWN, type Drawn, drawnOf } from '../../../../src/ui/core/views/drawnParts.ts';
import { WatchAndLeaseCards } from '../../../../src/ui/regions/stage/clients/ClientList.tsx';
import { layoutStage, type StageLayout } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import type { MiniLogForm } from '../../../../src/ui/regions/stage/geometry/layoutTypes.ts';
import { MIN_TERM_RADIUS, memberSizes } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import { miniLogColumns } from '../../../../src/ui/regions/stage/geometry/miniLogColumns.ts';
import { MemberLayer } from '../../../../src/ui/regions/stage/members/MemberLayer.tsx';
import { useMenus } from '../../../../src/ui/regions/stage/menus/useMenus.ts';
import { StageA11y } from '../../../../src/ui/regions/stage/StageA11y.tsx';
import { hasPersistedTerm } from '../../../../src/view/index.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { openInlineRun, put } from '../../inlineRun.ts';
import { cardViews } from '../../stageCards.ts';
import { createTestRoot } from '../../testRoot.ts';
import { openCluster } from '../headline/typedCluster.ts';
import { planAround } from './plans.ts';

type Steps = readonly (readonly [number, Action])[];

/** n1 wins the first election, and n2 times out next. Times are ms. */
function open(count: number, steps: Steps, until: number): Run {
  const electionTimeouts = Object.fromEntries(Array.from({ length: count }, (_, i) => [i + 1, [[10, 12][i] ?? 19]]));
  const journal = steps.map(([at, action], order) => ({ at: at * MILLISECOND, order, action }));
  const run = openInlineRun({ ...freshScenario(count, 1), jitter: 0, electionTimeouts }, journal, until * MILLISECOND);
  onTestFinished(run.dispose);
  return run;
}

const CRASH: Steps = [[2_000, { type: 'crash', member: 1 }]];

/** When n2 becomes a candidate after `CRASH`, ms. */
function campaignTime(count: number): number {
  const changedAt = open(count, CRASH, 4_000).frame().members[2]?.changedAt ?? 0;
  // Its RequestVote, the votes and its first AppendEntries take 10 ms each, and each of the first two an fsync of 2 ms.
  return changedAt / MILLISECOND - 34;
}

function Members({ layout }: { readonly layout: StageLayout }) {
  return <MemberLayer className={undefined} plan={planAround(layout)} menus={useMenus(layout)} hasRevisions={false} />;
}

function draw(run: Run, layout: StageLayout, drawn = DEFAULT_DRAWN): readonly Element[] {
  const page = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const root = createTestRoot(page);
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  act(() =>
    root.render(
      <AppProvider app={app}>
        <DrawnContext value={drawn}>
          <Members layout={layout} />
        </DrawnContext>
      </AppProvider>,
    ),
  );
  const members = [...page.querySelectorAll('[data-stage-member]')];
  expect(
    [...page.querySelectorAll('[textLength]')].map((text) => text.textContent),
    'condensed texts',
  ).toEqual([]);
  act(() => root.unmount());
  return members;
}

it.each([
  [5, 740, 410, 70],
  [5, 740, 300, 70],
  [5, 360, 330, 42],
  [9, 390, 450, 42],
  [9, 740, 410, 70],
])('names terms and roles for %i members in %i × %i', (count, width, height, base) => {
  const layout = layoutStage(count, { width, height }, base);
  const textsAt = (time: number) => draw(open(count, CRASH, time), layout).map((member) => member.textContent);
  const at = campaignTime(count);
  const [crashed, candidate, ...followers] = textsAt(at + 5);
  expect(crashed).toMatch(/down.*(term |T)1|term 1down/);
  expect(candidate).toMatch(/candidate/);
  expect(layout.detail === 'tight' || /(term |T)2/.test(candidate ?? '')).toBe(true);
  for (const follower of followers) expect(follower).toContain('term 1');
  expect(textsAt(at - 5)[1]).toContain('pre-candidate');
  expect(textsAt(4_000)[1]).toContain('term 2');
});

it.each([
  { scale: 1, minFontSize: 12 },
  { scale: 1.25, minFontSize: 15 },
  { scale: 1.25, minFontSize: 16 },
])('keeps the term inside the ring of the smallest member that holds it, with %o', (type) => {
  const layout = { ...layoutStage(3, { width: 700, height: 500 }), ...memberSizes(MIN_TERM_RADIUS * type.scale, type, 'narrow') };
  const term = draw(open(3, CRASH, 4_000), layout)[1]?.querySelector('[data-member-term]');
  expect(term?.textContent).toBe('term 2');
  const attribute = (name: string): number => Number(term?.querySelectorAll('text')[1]?.getAttribute(name));
  const right = attribute('x') + textWidth('2', { ...layout, fontSize: attribute('font-size') }, 500);
  const ringWidth = 2;
  expect(Math.hypot(right, attribute('y'))).toBeLessThan(layout.radius - ringWidth);
});

it('has a value below each running member only once some member has the key, and marks an old one', () => {
  const links = [1, 2].flatMap((other) => [[3, other] as const, [other, 3] as const]);
  const steps: Steps = [
    [2_000, { type: 'cut', cause: 'isolate:3', links }],
    [2_100, put(1, 1, 'k', 'v')],
  ];
  const valuesAt = (time: number) =>
    draw(open(3, steps, time), layoutStage(3, { width: 700, height: 500 })).map(
      (member) => member.querySelector('[data-member-value]')?.textContent,
    );
  expect(valuesAt(2_050)).toEqual([undefined, undefined, undefined]);
  expect(valuesAt(2_500)).toEqual(['k=v', 'k=v', 'k is missing']);
});

describe('a mini log', () => {
  const puts = (from: number, member: number): Steps =>
    [0, 1, 2, 3, 4].map((i) => [from + 100 * i, put(from + i, member, 'k', 'v')]);
  const PUTS_AND_CRASH = [...puts(1_400, 1), ...CRASH];
  const layoutWith = (miniLog?: MiniLogForm) => layoutStage(3, { width: 900, height: 600 }, 56, 1, { miniLog });
  const textsOf = (member: Element, selector: string) =>
    [...member.querySelectorAll(selector)].map(({ textContent }) => textContent || '_').join(' ');
  /** The indexes and the cells of n1, which has crashed, and of n2, which leads the next term. */
  const logsOf = (run: Run, form: MiniLogForm, drawn?: Drawn) =>
    draw(run, layoutWith(form), drawn)
      .slice(0, 2)
      .map((member) => `${textsOf(member, '[data-indexes] text, text[data-indexes]')}: ${textsOf(member, '[data-fill]')}`);

  it('is drawn only on request', () => {
    expect(draw(open(3, [], 2_000), layoutWith())[0]?.querySelector('[data-mini-log]')).toBeNull();
  });

  it('has terms in its cells, and indexes above them or the last one beside them', () => {
    const run = open(3, PUTS_AND_CRASH, 4_000);
    expect(logsOf(run, 'indexRow')).toEqual(['4 5 6 7: 1 1 1 _', '4 5 6 7: 1 1 1 2']);
    expect(logsOf(run, 'lastIndex')).toEqual(['#6: 1 1 1 _', '#7: 1 1 1 2']);
  });

  it('gives the index of the last entry of a member that is far behind', () => {
    const run = open(3, [...PUTS_AND_CRASH, ...puts(4_000, 2)], 5_000);
    expect(logsOf(run, 'indexRow')).toEqual(['_ 6 11 12: … 1 _ _', '9 10 11 12: 2 2 2 2']);
    expect(logsOf(run, 'lastIndex')).toEqual(['#6: … 1 _ _', '#12: 2 2 2 2']);
  });

  it('has no numbers in its cells until a lesson has introduced terms', () => {
    expect(logsOf(open(3, PUTS_AND_CRASH, 4_000), 'indexRow', drawnOf(['log']))[1]).toBe('4 5 6 7: _ _ _ _');
  });

  it('has fewer cells for long indexes and terms', () => {
    const counts = (form: MiniLogForm, term: number) =>
      [99, 999, 99_999].map((index) => miniLogColumns(layoutWith(form), index, term).count);
    expect([counts('indexRow', 1), counts('indexRow', 100)]).toEqual([
      [4, 3, 2],
      [3, 3, 2],
    ]);
    expect([counts('lastIndex', 1), counts('lastIndex', 100)]).toEqual([
      [4, 4, 4],
      [2, 2, 2],
    ]);
  });
});

it('counts a candidate’s own vote once it is on disk', () => {
  const at = campaignTime(5);
  const layout = layoutStage(5, { width: 900, height: 600 });
  const roleAt = (time: number) => draw(open(5, CRASH, time), layout)[1]?.querySelector('[data-member-role]')?.textContent;
  expect([at + 1, at + 5].map(roleAt)).toEqual(['candidate', `candidate, ${ENGLISH.stage.voteCount(1)}`]);
});

it.each([
  ['before its fsync', undefined, 1, false],
  ['after its fsync', undefined, 5, true],
  ['in a slow fsync', 50 * MILLISECOND, 30, false],
  ['in a stalled fsync', 'stall', 500, false],
] as const)('claims the term of a candidate that crashes %s only if it restarts with it', (_, syncTime, delay, isPersisted) => {
  const at = campaignTime(5);
  const disk: Steps = syncTime === undefined ? [] : [[at - 5, { type: 'disk', member: 2, syncTime }]];
  const steps: Steps = [
    ...CRASH,
    ...disk,
    [at + delay, { type: 'crash', member: 2 }],
    [at + delay + 2, { type: 'restart', member: 2 }],
  ];
  const down = open(5, steps, at + delay + 1).frame();
  expect(down.members.slice(1, 2).map((member) => [member.term, hasPersistedTerm(down, member)])).toEqual([[2, isPersisted]]);
  expect(open(5, steps, at + delay + 2.5).frame().members[1]?.term).toBe(isPersisted ? 2 : 1);
});

function call(id: number, client: number, request: ApiRequest): Action {
  return { ...put(id, 1, '', ''), client, request, timeout: undefined } as Action; // `put` returns a call
}

it.each([
  ['/a', '', ['watching', 'PUT gold', 'DELETE']],
  ['/', prefixEnd('/'), ['watching', 'PUT /a=gold', 'DELETE /a']],
])('shows the latest event of a watch on %s', (key, rangeEnd, results) => {
  const flags = { startRevision: 0, prevKv: false, progressNotify: false, noPut: false, noDelete: false };
  const steps: Steps = [
    [2_000, call(1, 2, { type: 'watch', key, rangeEnd, ...flags })],
    [3_000, put(2, 1, '/a', 'gold')],
    [4_000, call(3, 1, { type: 'deleteRange', key: '/a', rangeEnd: '', prevKv: false })],
    [5_000, put(4, 1, 'other', 'x')],
  ];
  const run = open(3, steps, 6_000);
  const resultAt = (seconds: number) => {
    run.seek(seconds * SECOND);
    return cardViews(run).find(({ ordinal }) => ordinal === 2)?.result;
  };
  expect([2.5, 3.5, 4.5, 5.5].map(resultAt)).toEqual([...results, results[2]]);
});

it('shows a finished request until the next action, or until the last stop', () => {
  const run = open(
    3,
    [
      [2_000, put(1, 1, 'a', '1')],
      [7_000, { type: 'crash', member: 2 }],
    ],
    9_000,
  );
  const finishedAt = (seconds: number) => {
    run.seek(seconds * SECOND);
    return cardViews(run).map(({ isFinished }) => isFinished);
  };
  expect([2.005, 2.9, 6.9, 7.1].map(finishedAt)).toEqual([[false], [false], [true], []]);
  run.setAnnotations({
    ...run.state().annotations,
    marks: [{ type: 'caption', at: 8 * SECOND, text: { en: 'It was put.', zh: '已写入。' } }],
  });
  expect([8, 8.5].map(finishedAt)).toEqual([[false], []]);
});

it('draws no watcher’s card in a box without a width', async () => {
  const run = open(
    3,
    [
      [2_000, put(1, 1, 'a', '1')],
      [2_100, { type: 'isolateClient', client: 1 }],
    ],
    2_200,
  );
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  vi.spyOn(app.tokens, 'fontWidthFactor').mockReturnValue(1);
  const page = document.createElement('div');
  await act(async () =>
    createTestRoot(page).render(
      <AppProvider app={app}>
        <WatchAndLeaseCards />
      </AppProvider>,
    ),
  );
  expect(page.querySelectorAll('rect')).toHaveLength(0);
});

it('counts every voter of a side for screen readers', () => {
  const links = [1, 2, 3, 4].flatMap((other) => [[5, other] as const, [other, 5] as const]);
  const run = open(5, [[2_000, { type: 'cut', cause: 'isolate:5', links }]], 2_010);
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const page = document.createElement('div');
  act(() =>
    createTestRoot(page).render(
      <AppProvider app={app}>
        <StageA11y frame={run.frame()} past={false} followedKey="" />
      </AppProvider>,
    ),
  );
  expect(page.textContent).toContain('n1, n2, n3, n4; 4 voters, quorum is 3');
  expect(page.textContent).toContain('The network is split into two groups. One side has n1, n2, n3 and n4, and the other has n5.');
});

it('does not draw a removed member like a crashed one while it runs', async () => {
  const { run, type, idOf } = openCluster(5);
  for (const line of ['member list', 'fault isolate 4']) await type(line);
  for (const line of [`member remove ${idOf('n4')}`, 'fault stop 5']) await type(line);
  const [removed, crashed] = draw(run, layoutStage(5, { width: 740, height: 410 })).slice(3);
  expect(removed?.textContent).toContain('removed');
  // Only the dashed outline is thinner than the ring of a running member.
  const widthOf = (member?: Element) => Number(member?.querySelector('circle[stroke-width]')?.getAttribute('stroke-width'));
  expect(widthOf(removed)).toBeGreaterThan(widthOf(crashed));
});
