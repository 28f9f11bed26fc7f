// @vitest-environment happy-dom
/**
 * The inspector's views over real runs, and the subjects of its entry points.
 *
 * @module-tag long
 */
import { describe, expect, it, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { type Action, SECOND } from '../../../../src/sim/index.ts';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import type { Selectable } from '../../../../src/ui/core/stores/selection.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { InspectorPanel } from '../../../../src/ui/regions/panels/inspector/InspectorPanel.tsx';
import { formatMs } from '../../../../src/ui/regions/panels/inspector/parts/useInspectorTexts.ts';
import { type Flight, linkFaultsAt, memberRevision } from '../../../../src/view/index.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { listenToAnnouncer } from '../../announcements.ts';
import { createSceneRun, put, type Scene } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';
import { openCluster } from '../headline/typedCluster.ts';

async function open(scene: Scene, run = createSceneRun(scene)) {
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => createSceneRun(scene));
  const page = document.createElement('div');
  const announcements = listenToAnnouncer();
  createTestRoot(page, { usesAct: false }).render(
    <AppProvider app={app}>
      <InspectorPanel />
    </AppProvider>,
  );
  const shows = (text: string) =>
    vi.waitFor(() => expect(page.textContent).toContain(text), { timeout: WAIT_TIMEOUT_MS, interval: 20 });
  return {
    app,
    run,
    shows,
    select: (item: Selectable | undefined) => app.selection.getState().select(item),
    cells: (row: string) => [...page.querySelectorAll(`${row} > *`)].map((cell) => cell.textContent),
    async click(text: string) {
      const isNamed = (button: Element) => (button.getAttribute('aria-label') ?? button.textContent).includes(text);
      const button = await vi.waitUntil(() => [...page.querySelectorAll('button')].find(isNamed), { timeout: WAIT_TIMEOUT_MS });
      button.click();
    },
    announces: (text: string) => vi.waitFor(() => expect(announcements.at(-1)).toBe(text), { timeout: WAIT_TIMEOUT_MS }),
    text: () => page.textContent,
  };
}

function flightItem(run: Run, matches: (flight: Flight) => boolean): Selectable {
  const flight = run.frame().flights.find(matches);
  if (flight === undefined) throw new Error('no such message is in flight');
  return { type: 'flight', flight: flight.id, sentAt: flight.sentAt };
}

it('shows a message by both sets of names, and its handling only once the playhead has reached it', async () => {
  const { run, select, shows, cells, click, text } = await open('open');
  const { highestCommitIndex, time } = run.frame();
  select(flightItem(run, ({ kind, to }) => kind === 'append' && to === 2));
  await shows(`prevLogIndex${highestCommitIndex}`);
  await click('etcd’s fields');
  await shows('MsgApp');
  expect(cells('[data-field="index"]')).toEqual(['prevLogIndex', 'index', `${highestCommitIndex} the entry before the new ones`]);
  await click('Go to its arrival');
  await shows(`n2 accepted the AppendEntries: its entry ${highestCommitIndex} has term 2`);
  expect(text()).toContain(`Appendedentry ${highestCommitIndex + 1}`);
  expect(text()).not.toMatch(/Last index|Voted for/);
  await click('Delivery');
  await shows(`Last index${highestCommitIndex} → ${highestCommitIndex + 1}`);
  await run.advanceTo(time + 100_000);
  await click('AppendEntries response to n1');
  await shows('successtrue');
  await click('Back');
  await shows('AppendEntries n1 → n2');
  run.seek(time);
  await shows('· in flight');
  expect(text()).not.toContain('accepted');
});

it('shows a stale leader’s progress, and the action behind a cut link and a partition', async () => {
  const { run, select, shows, cells, click } = await open('partition');
  const { highestCommitIndex } = run.frame();
  select({ type: 'member', member: 1 });
  await shows('matchIndex');
  expect(cells('[data-peer="2"]')).toEqual(['n2', `${highestCommitIndex + 1}`, `${highestCommitIndex}`, 'every entry']);
  expect(cells('[data-peer="3"]')).toEqual(['n3', `${highestCommitIndex + 1}`, `${highestCommitIndex - 1}`, 'all but 1 entry']);
  await click('Replication');
  await shows('n2replicate0n3replicate1');
  select({ type: 'link', a: 1, b: 3 });
  await shows('Why is this link cut?');
  await click('Partition of');
  await shows('Why is the network partitioned?');
  await click('User action');
  expect(run.playhead()).toBe(2_150_000);
  await shows('Direct effects');
});

it('opens the causes of an embedded answer with one click', async () => {
  const { run, select, cells, click, app } = await open('partition');
  const answer = await run.query('why', run.playhead(), { type: 'role', member: 4 }, true);
  const decision = answer?.chain.find(({ reason }) => reason.type === 'decided');
  select(decision && { type: 'event', ref: decision.ref });
  await click('All causes');
  expect(app.selection.getState().selected?.type).toBe('question');
  await vi.waitUntil(() => cells('[aria-label="Causes, earliest first"]').length > 0, { timeout: WAIT_TIMEOUT_MS });
});

it('says that a member has been removed, before and after its exit', async () => {
  const { run, enter, idOf } = openCluster(5);
  await enter('member list');
  await enter('fault isolate 5');
  const { select, shows, text } = await open('open', run);
  select({ type: 'member', member: 5 });
  await shows('commitIndex');
  expect(text()).not.toContain('removed');
  await enter(`member remove ${idOf('n5')}`, 3);
  await shows('It has been removed from the cluster.currentTerm');
  await enter('fault heal', 3);
  await shows('in memory.It has been removed from the cluster.');
});

it('counts a timeout from its request, and rounds the request’s times', async () => {
  const { run, enter } = openCluster(3);
  await enter('fault crash 2');
  await enter('fault crash 3', 3);
  await enter('put a 1', 5.5);
  const call =
    run
      .journal()
      .flatMap(({ action }) => (action.type === 'call' ? action.call : []))
      .at(-1) ?? 0;
  const { select, shows, click, cells, text } = await open('open', run);
  select({ type: 'call', call: call });
  await shows('Timed out after 5\u00a0s');
  await shows('Why did');
  expect(text()).not.toMatch(/\d\.\d{3}/);
  // The question arrives late, so it follows the folds' buttons.
  expect(text()).toContain('StepsFormatsWhy did “put a 1” time out?');
  await click('Why did');
  await shows('gave up');
  expect(cells('[aria-label="What led to this"]').slice(-2)).toEqual([
    expect.stringContaining('put a 1'),
    expect.stringMatching(/^\+5\ss The client had no response/),
  ]);
});

async function voteRequestTo(run: Run, voter: number): Promise<Selectable | undefined> {
  const events = await run.query('eventsSince', run.live(), run.live() - SECOND);
  const request = events
    .filter((event) => event.kind === 'message')
    .findLast(({ to, message }) => to === voter && message.type === 'MsgVote');
  return request && { type: 'flight', flight: request.flight, sentAt: request.at };
}

it('shows a vote request with its fields', async () => {
  const { run, select, shows } = await open('election');
  select(await voteRequestTo(run, 2));
  await shows('n4 → n2');
  await shows('lastLogIndex');
});

it('gives the decision on a received vote request once, and says why the request was sent', async () => {
  const { run, select, shows, click, text } = await open('election');
  select(await voteRequestTo(run, 2));
  await run.advanceTo(run.live() + 100_000);
  await shows('n2 granted n4 its vote');
  await click('Delivery');
  await shows('RequestVote response to n4');
  expect(text()?.match(/n2 granted n4 its vote/g)).toHaveLength(1);
  await click('Why');
  await shows('n4 became a candidate');
  await click('Back');
  await click('Its response');
  await shows('voteGrantedtrue');
  await click('Why');
  await shows('n2 granted n4 its vote');
});

it('opens a member on its state, with one fold at a time while docked and all folds while maximized', async () => {
  const { app, shows, click, text } = await open('open');
  app.inspect({ type: 'member', member: 1 });
  await shows('currentTerm2votedForn1');
  expect(text()).not.toMatch(/On disk up to|Next heartbeat|PreVote/);
  await click('Disk');
  await shows('On disk up to');
  await click('Timers');
  await shows('Next heartbeat');
  expect(text()).not.toContain('On disk up to');
  app.arrangement.dispatch({ type: 'toggleMaximized', region: 'panel' });
  await shows('On disk up to');
  expect(text()).toMatch(/In flight.*Next heartbeat/);
});

it('announces each new selection, and names the command in a forwarded proposal', async () => {
  const { run, select, announces, text } = await open('open');
  select({ type: 'member', member: 2 });
  await announces('n2. follower in term 2');
  run.act(put(3, 2, 'a', '1'));
  await run.advanceTo(run.frame().time + 3_000);
  select(flightItem(run, ({ from }) => from === 2));
  await announces('Forwarded proposal. n2 → n1 · in flight');
  expect(text()).toContain('put a 1');
});

it('blames a link’s fault only on the actions that are still in effect', () => {
  const links = [[1, 2]] as const;
  const actions: readonly Action[] = [
    { type: 'cut', cause: 'hand', links },
    { type: 'slow', links: [[2, 1]], latency: 200_000 },
    { type: 'cut', cause: 'isolate:1', links },
    { type: 'cut', cause: 'hand', links: [[1, 3]] },
    { type: 'heal', cause: 'hand', links },
    { type: 'heal', cause: 'all', links },
    { type: 'slow', links: [[2, 1]] },
  ];
  const journal = actions.map((action, order) => ({ action, order, at: order }));
  const activeFaults = journal.map(({ at }) => linkFaultsAt(journal, at, links).map(({ ref }) => ref.at));
  expect(activeFaults).toEqual([[0], [0, 1], [0, 1, 2], [0, 1, 2], [1, 2], [1], []]);
});

it('has only the term in an entry’s cell, and its index beside it', async () => {
  const { run, select, shows, cells } = await open('open');
  const revision = Math.max(...run.frame().members.map((member) => memberRevision(run.frame(), member) ?? 0));
  const index = run.frame().highestCommitIndex;
  select({ type: 'revision', revision });
  await shows(ENGLISH.inspector.entry(index, 2));
  expect(cells('li button').slice(1, 3)).toEqual([`index ${index}`, '2']);
});

describe('a fault that waits for Play', () => {
  /** n3 leads. */
  async function inspect(item: Selectable, ...lines: readonly string[]) {
    const { run, enter } = openCluster(3, {}, { actsAtOnce: false });
    for (const line of lines) await enter(line);
    const inspector = await open('open', run);
    inspector.select(item);
    const lacks = (text: string) => vi.waitFor(() => expect(inspector.text()).not.toContain(text), { timeout: WAIT_TIMEOUT_MS });
    return { ...inspector, lacks };
  }
  const texts = ENGLISH.inspector.member;

  it('shows a crashed member as down, without the entry that was only in its memory', async () => {
    const { run, shows, text } = await inspect({ type: 'member', member: 3 });
    const stored = run.frame().highestCommitIndex;
    run.act(put(20, 3, 'a', '1'));
    while (run.frame().members[2]?.log.end === stored + 1) await run.advanceTo(run.live() + 500);
    await shows(texts.position(stored + 1, 1));
    await shows('Why is n3');
    run.act({ type: 'crash', member: 3 });
    await shows(texts.position(stored, 1));
    expect(text()).toContain(texts.down);
    expect(text()).not.toMatch(/leader|commitIndex/);
  });

  it('shows a pause, its end and an election timeout', async () => {
    const { run, shows, lacks } = await inspect({ type: 'member', member: 1 });
    await shows(texts.electionTimer);
    run.act({ type: 'pause', member: 1 });
    await shows(texts.paused);
    run.act({ type: 'resume', member: 1 });
    await lacks(texts.paused);
    run.act({ type: 'timeoutFirst', member: 1 });
    await shows(formatMs(1.2 * SECOND));
    run.act({ type: 'electionTimeout', members: [1] });
    await shows(texts.expiresIn(formatMs(0), formatMs(1.2 * SECOND)));
  });

  it('ends the stall of a repaired disk', async () => {
    const { run, shows, lacks } = await inspect({ type: 'member', member: 1 }, 'fault disk 1 stall', 'put a 1');
    await shows(texts.fsync + texts.stalled);
    run.act({ type: 'disk', member: 1 });
    await lacks(texts.fsync + texts.stalled);
  });

  it('does not explain the cut of a healed link', async () => {
    const { run, shows, lacks } = await inspect({ type: 'link', a: 1, b: 2 }, 'fault cut 1-2');
    await shows(ENGLISH.inspector.link.why(true));
    run.act({
      type: 'heal',
      cause: 'all',
      links: [
        [1, 2],
        [2, 1],
      ],
    });
    await lacks(ENGLISH.inspector.link.why(true));
  });
});

it('offers no answer about a cluster whose fault waits for Play', async () => {
  const { run } = openCluster(3, {}, { actsAtOnce: false });
  await run.advanceTo(run.live() + SECOND);
  const { shows, text } = await open('open', run);
  await shows('Which voters does n3 reach?');
  for (const member of [1, 2]) run.act({ type: 'crash', member });
  await vi.waitFor(() => expect(text()).not.toContain('Which voters'), { timeout: WAIT_TIMEOUT_MS });
  await run.advanceTo(run.live() + 1);
  await shows('Why can n3 not commit?');
});
