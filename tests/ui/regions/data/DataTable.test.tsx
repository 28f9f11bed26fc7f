// @vitest-environment happy-dom
/** What the table of data, the log and the members show while a user types commands. n3 leads. */
import { act } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { ZERO_ID } from '../../../../src/base/index.ts';
import { nextPutLine } from '../../../../src/ui/core/actions/nextPutValue.ts';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { useShownKey } from '../../../../src/ui/core/selection/followedKey.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { DataTable } from '../../../../src/ui/regions/data/DataTable.tsx';
import { ReplicatedLog } from '../../../../src/ui/regions/log/ReplicatedLog.tsx';
import { miniLogOf } from '../../../../src/view/index.ts';
import { createTestRoot } from '../../testRoot.ts';
import { openCluster } from '../headline/typedCluster.ts';

const ShownKey = () => <output>{useShownKey()}</output>;

/** Without a layout, the table has room for three keys. */
async function open(isFreePlay = true, form?: 'touch') {
  const cluster = openCluster(3, { boot: 'etcd' });
  const { run } = cluster;
  onTestFinished(run.dispose);
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const page = document.body.appendChild(document.createElement('div'));
  const root = createTestRoot(page);
  await act(async () =>
    root.render(
      <AppProvider app={app}>
        <ReplicatedLog isFreePlay={isFreePlay} {...(form && { form })} />
        <DataTable />
        <ShownKey />
      </AppProvider>,
    ),
  );
  const all = (selector: string) => [...page.querySelectorAll<HTMLElement>(selector)];
  const texts = (selector: string) => all(selector).map(({ textContent }) => textContent);
  return {
    app,
    run,
    grantedLease: cluster.grantedLease,
    all,
    texts,
    /** Client N is connected to member N. */
    type: (line: string, seconds = 0.2, client = 1) => act(() => cluster.type(line, seconds, client)),
    rows: () =>
      all('[data-region="data"] tbody tr').map((row) => [...row.children].map(({ textContent }) => textContent).join('|')),
    press: (key: string) =>
      act(() => void document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))),
  };
}

test('keys differ during a partition, and agree after it', async () => {
  const { type, rows, texts, all } = await open();
  for (const line of ['put name etcd', 'put color red', 'put z 1', 'put a 1']) await type(line);
  expect(rows()).toEqual(['a|1|1|1', 'color|red|red|red', 'z|1|1|1']);
  expect(texts('[data-other-keys]')).toEqual(['+1 key, equal']);

  await type('fault isolate 2');
  for (const line of ['put color pink', 'put city Oslo', 'del name']) await type(line);
  // The columns follow the log's rows, in which n2 comes last.
  expect(texts('[data-region="data"] thead [data-walled]')).toEqual(['n2, group B']);
  expect(rows()).toEqual(['city|Oslo|Oslo|missing', 'color|pink|pink|redold', 'name|no key|no key|etcdold']);
  expect(all('[data-key="color"] button').at(-1)?.getAttribute('aria-label')).toBe('color on n2: red, old');
  expect(texts('[data-other-keys]')).toEqual(['+2 keys, all equal']);

  await type('get z');
  expect(rows().map((row) => row.split('|')[0])).toEqual(['city', 'name', 'z']);
  expect(texts('[data-other-keys]')).toEqual(['+2 keys, 1 differs']);

  await type('fault heal', 1);
  expect(all('[data-region="data"] :is([data-old], [data-walled], [data-differs])')).toEqual([]);
});

test('a cell shows nothing that is pending, and says why a member has no value', async () => {
  const { type, rows } = await open();
  await type('put a 1');
  await type('fault stop 1,2');
  await type('fault wipe 2');
  await type('put a 2', 0.2, 3);
  expect(rows()).toEqual(['a|down|wiped|1']);
});

test('a phone’s log says once why a member is not running', async () => {
  const { type, texts } = await open(true, 'touch');
  await type('fault stop 1,2');
  await type('fault wipe 2');
  const wordsOf = (member: number) => texts(`[data-member-row="${member}"] small, [data-member-row="${member}"] [data-commit]`);
  expect([wordsOf(1), wordsOf(2)]).toEqual([['down'], ['wiped']]);
});

test('a workload’s keys are only counted, until a command names one', async () => {
  const { type, rows, run, texts } = await open();
  await type('put a 1');
  act(() => void run.act({ type: 'workload', rate: 25, keys: 4, reads: 0 }));
  await type('get a', 1);
  expect([rows(), texts('[data-other-keys]')]).toEqual([['a|1|1|1'], ['+4 keys']]);
  await type('get load/2');
  expect(rows().map((row) => row.split('|')[0])).toEqual(['a', 'load/2']);
});

test('a long key keeps its end, and the key of a lock also its name', async () => {
  const { type, texts } = await open();
  await type('put /cron/jobs/nightly/backup-database 1');
  await type('put nightly-backup/27789b76daa80005 1');
  expect(texts('[data-region="data"] tbody th [aria-hidden]')).toEqual(['…ghtly/backup-database', 'nightly-backu…daa80005']);
  expect(texts('[data-region="data"] tbody th .visually-hidden')[0]).toBe('/cron/jobs/nightly/backup-database');
});

test('the table is one tab stop, and a cell opens its member’s Store at its key', async () => {
  const { app, type, all, press } = await open();
  for (const line of ['put a 1', 'put 键 2']) await type(line);
  act(() => all('[data-region="data"] [tabindex="0"]')[0]?.focus());
  for (const key of ['ArrowDown', 'End', 'ArrowLeft']) press(key);
  expect(all('[data-region="data"] [tabindex="0"]')).toEqual([document.activeElement]);
  act(() => (document.activeElement as HTMLElement).click());
  expect(app.arrangement.getState()).toMatchObject({
    view: 'store',
    storeMember: 2,
    selectedBar: { key: '\xe9\x94\xae', modRevision: 3 },
  });
});

test.each([
  { lines: ['del a'] },
  { lines: ['put color blue', 'del a --prefix'] },
  { lines: ['txn', 'value("color") = "red"', '', 'del a', '', ''] },
  { lines: ['lease revoke LEASE'] },
  { lines: ['lease timetolive LEASE'], seconds: 3 },
])('the members show a deleted key while the headline speaks of it, and then another: $lines', async ({ lines, seconds }) => {
  const { type, texts, grantedLease } = await open();
  for (const line of ['put color red', 'lease grant 2']) await type(line);
  const lease = grantedLease();
  await type(`put a 1 --lease=${lease}`);
  for (const line of lines) await type(line.replace('LEASE', lease), seconds ?? 0.1);
  expect(texts('output')).toEqual(['a']);
  await type('fault stop 2');
  expect(texts('output')).toEqual(['color']);
});

test('keys that are not UTF-8, or that look the same when shortened, are different rows', async () => {
  const { app, run, type, rows, texts, all } = await open();
  const keys = ['\xfe', '\xff', '\\xff'];
  for (const [at, key] of keys.entries()) {
    const request = {
      type: 'put',
      key,
      value: `v${at}`,
      lease: ZERO_ID,
      prevKv: false,
      ignoreValue: false,
      ignoreLease: false,
    } as const;
    const call = {
      type: 'call',
      client: 1,
      call: 100 + at,
      endpoints: [1],
      timeout: undefined,
      requireLeader: false,
      text: '',
    } as const;
    act(() => void run.act({ ...call, request }));
    await type('');
  }
  expect(rows()).toEqual(['\\x5cxff|v2|v2|v2', '\\xfe|v0|v0|v0', '\\xff|v1|v1|v1']);
  act(() => all('[data-region="data"] tbody button').at(-1)?.click());
  expect(app.arrangement.getState().selectedBar?.key).toBe('\xff');
  expect(nextPutLine(run, '\\xff')).toBe("put $'\\xff' green");

  for (const site of ['east', 'west', 'weft']) await type(`put /${site}/services/database/primary/url 1`);
  expect(new Set(texts('[data-region="data"] tbody th [aria-hidden]')).size).toBe(3);
});

test.each([true, false])('a discarded write stays beside its row until the next action (free play: %s)', async (isFreePlay) => {
  const { type, all } = await open(isFreePlay);
  await type('fault isolate 3', 0.01);
  await type('put x 1', 4, 3);
  await type('fault heal', 1);
  const marks = all('[data-discarded]').map((cell) => [cell.parentElement?.dataset.memberRow, cell.title]);
  expect(marks).toEqual(isFreePlay ? [['3', 'Discarded entry 9: put x 1']] : []);
  await type('get x');
  expect(all('[data-discarded]')).toEqual([]);
});

test('internal entries are one cell, which the arrow keys pass over and a click opens', async () => {
  const { type, all, texts, press } = await open();
  await type('fault stop 1,2,3');
  await type('fault start 1,2,3', 4);
  await type('put a 1');
  const row = () => texts('[data-member-row="1"] td[data-member] > :first-child');
  expect(row()).toEqual(['start-up', 'term3no-op', 'internal', 'term3a=1']);
  act(() => all('[data-member-row="1"] td[data-member]').at(-1)?.focus());
  press('ArrowLeft');
  expect(document.activeElement?.textContent).toBe('internal');
  press('ArrowLeft');
  expect(document.activeElement?.firstChild?.textContent).toBe('term3no-op');
  act(() => all('[data-member-row="1"] td button').at(-1)?.click());
  expect(row()).toContain('term3attrs');
});

test('a single entry that nobody wrote says that it is internal, even while a member lacks it', async () => {
  const { type, texts } = await open();
  for (const line of ['put a 1', 'fault stop 1', 'fault stop 2']) await type(line, 0.05);
  await type('fault start 1', 1);
  expect(texts('[data-member-row="1"] td[data-member] > :first-child')).toEqual(['start-up', 'term2a=1', 'term2internal']);
});

test('members show the same indexes, and one that is further behind shows its last entry', async () => {
  const { type, run } = await open();
  const endOf = (member: number) => {
    const frame = run.frame();
    const { cells, committedCells } = miniLogOf(frame, frame.members[member - 1] ?? expect.fail(), 4);
    const texts = cells.map(({ fill, index }) => ({ none: '_', omitted: '…' })[fill as string] ?? String(index));
    return texts.map((text, at) => (at + 1 === committedCells ? `${text}|` : text)).join(' ');
  };
  await type('fault isolate 2');
  await type('put a 1');
  expect([endOf(1), endOf(2)]).toEqual(['6 7 8 9|', '6 7 8| _']);
  for (const key of ['b', 'c', 'd']) await type(`put ${key} 1`);
  await type('fault stop 1');
  await type('put e 1', 0.2, 3);
  expect([1, 2, 3].map(endOf)).toEqual(['10 11 12 _', '… 8| _ _', '10 11 12| 13']);
});
