/**
 * A command that makes several requests has one result, typed into a real console that is connected to n1. n3 leads.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { ENGLISH, formatHint, formatResult, loadMessages } from '../../src/i18n/index.ts';
import { freshScenario, type Scenario, SECOND } from '../../src/sim/index.ts';
import { cellText } from '../../src/ui/regions/log/cellText.ts';
import { createTimelineBuilder, latestResult, typedCommandOf, updateTimeline } from '../../src/view/index.ts';
import { consolesOf } from './inlineConsoles.ts';
import { openInlineRun } from './inlineRun.ts';
import { cardViews } from './stageCards.ts';

const CHINESE = await loadMessages('zh');

function openConsole(settings: Partial<Scenario> = {}) {
  const run = openInlineRun(
    { ...freshScenario(3, 7), ...settings, electionTimeouts: { 1: [19], 2: [18], 3: [10] } },
    [],
    8 * SECOND,
  );
  const store = consolesOf(run, 1);
  const session = () => store.getState().tabs[0]?.session;
  const wait = (seconds: number) => run.advanceTo(run.live() + seconds * SECOND);
  const said = (messages = ENGLISH) => {
    const result = latestResult(run.frame());
    return result && formatResult(messages, result).full;
  };
  return {
    run,
    wait,
    said,
    /** Returns the command's result, and checks that no inner request had one before it. */
    async type(line: string, interruptAfter = Number.POSITIVE_INFINITY) {
      const seen = new Set<string | undefined>();
      const before = said();
      const since = run.live();
      void store.getState().shell(1)?.enter(line);
      do {
        await wait(run.live() - since < SECOND / 5 ? 0.002 : 0.1);
        if (run.live() - since > interruptAfter * SECOND) store.getState().shell(1)?.interrupt();
        seen.add(said()?.replace(/ n4 had not started yet\.$/, ''));
      } while (session()?.running !== undefined);
      await wait(0.01);
      expect(
        [...seen].filter((each) => each !== before && !said()?.startsWith(each ?? '?') && !each?.endsWith('is in progress.')),
      ).toEqual([]);
      // Chinese words “3 of 3” as all, and “0 of 3” as none.
      const numbers = [ENGLISH, CHINESE].map((each) => new Set(said(each)?.match(/[1-9]\d*|undefined/g)));
      expect(numbers[1]).toEqual(numbers[0]);
      return said();
    },
    /** The id of the member with this peer host, from the console's output. */
    idOf: (name: string) =>
      new RegExp(`(\\w+), \\w+, \\w*, http://${name}:`).exec(
        session()
          ?.lines.map((line) => ('text' in line ? line.text : ''))
          .join('\n') ?? '',
      )?.[1],
    hints: () => (session()?.lines ?? []).flatMap((line) => (line.kind === 'hint' ? formatHint(ENGLISH, line.hint) : [])),
    cards: () =>
      cardViews(run)
        .filter(({ state }) => state !== 'idle')
        .map(({ request, result, state }) => `${request} → ${result} (${state})`),
    marks: () =>
      updateTimeline(createTimelineBuilder(3), run.recording())
        .events.filter(({ kind }) => kind === 'call')
        .map(({ text }) => text),
  };
}

test('endpoint health counts the healthy members, and its result leads to the request that failed', async () => {
  const { run, type, wait, cards, marks, hints } = openConsole();
  expect(await type('endpoint health')).toMatch(/^n1 was healthy\./);
  run.act({ type: 'crash', member: 2 });
  await wait(1);
  expect(await type('endpoint health --cluster')).toBe(
    '2 of 3 members were healthy. No answer from n2. A healthy member reached a leader with a majority, so the cluster worked.',
  );
  const frame = run.frame();
  const failed = frame.calls.find(({ id }) => id === latestResult(frame)?.call);
  expect([failed?.member, failed?.state, failed && typedCommandOf(frame, failed)]).toEqual([2, 'timeout', 'endpoint health']);
  expect(cards()).toEqual(['endpoint health → 2 of 3 healthy (error)']);
  expect(hints()).toEqual([expect.stringContaining('at least one endpoint'), expect.stringContaining('n2 was not running')]);
  expect(marks()).toEqual(['endpoint health', 'endpoint health']);
  const entry = [...frame.texts.values()].at(-1);
  expect([8, 12].map((width) => entry && cellText(ENGLISH, entry, width))).toEqual(['query', 'alarm query']);
  expect(await type('endpoint health --cluster', 1)).toBe('“endpoint health” was cancelled.');
  expect(await type('endpoint health --endpoints=n1:2379,n9:2379')).toMatch(/^1 of 2 endpoints was healthy/);
});

test('a command that asks the endpoints in turn has one result and one mark', async () => {
  const { run, type, wait, marks } = openConsole();
  expect(await type('endpoint status')).toMatch(/^n1 answered; it was not the leader\./);
  expect(await type('endpoint status --cluster')).toMatch(/^3 of 3 members answered; n3 said it led\./);
  expect(await type('endpoint hashkv --cluster')).toMatch(/^3 of 3 members answered; their hashes matched\./);
  expect(await type('alarm disarm')).toBe('No alarm was active.');
  expect(await type('snapshot save a.db')).toBe('“snapshot save” succeeded.');
  run.act({ type: 'crash', member: 2 });
  await wait(1);
  expect(await type('defrag --cluster')).toMatch(/^2 of 3 members were defragmented\. No answer from n2\./);
  expect(marks()).toEqual(['endpoint status', 'endpoint status', 'endpoint hashkv', 'alarm disarm', 'snapshot save', 'defrag']);
});

test('a change of leader or members names the member, and the new majority', async () => {
  const { run, type, wait, idOf, hints } = openConsole();
  expect(await type('member list')).toBe(
    'n1 listed 3 members, running or not. A majority is 2 of 3. In the list, false means “not a learner”.',
  );
  expect(await type(`move-leader ${idOf('n1')}`)).toMatch(/^The leader did not change/);
  expect(await type(`move-leader ${idOf('n1')} --endpoints=n1:2379,n3:2379,n2:2379`)).toBe('n1 became the leader.');
  expect(await type(`member remove ${idOf('n2')}`)).toBe('n2 was removed, which made the majority 2 of 2.');
  await wait(6);
  expect(await type('member add n4 --peer-urls=http://n4:2380 --learner')).toMatch(/^n4 was added as a learner, which has no vote/);
  await type('member list');
  run.act({ type: 'crash', member: 3 });
  await wait(4);
  expect(await type(`member promote ${idOf('n4')}`)).toMatch(/^“member promote” timed out\..*is a write, so it needs a majority/);
  expect(hints().at(-1)).toContain('is a write');
});

test('an added member counts before it starts', async () => {
  const { run, type, said } = openConsole();
  expect(await type('member add n4 --peer-urls=http://n4:2380')).toMatch(/^n4 was added, which made the majority 3 of 4\./);
  run.seek(latestResult(run.frame())?.at ?? 0);
  expect(said()).toContain('n4 had not started yet.');
});

test('a login is part of its command', async () => {
  const { type } = openConsole();
  expect(await type('user add root:pw')).toBe('“user add” succeeded.');
  expect(await type('auth enable')).toBe('“auth enable” succeeded.');
  expect(await type('put a b --user root:pw')).toContain('a = b');
  expect(await type('put a b --user root:no')).toMatch(/^“put” failed: authentication failed/);
  expect(await type('endpoint health --cluster --user root:pw')).toMatch(/^3 of 3 members were healthy/);
});

test('an alarm makes every member unhealthy until it is cleared', async () => {
  const { type } = openConsole({ quotaBytes: 1 });
  expect(await type('put a b')).toContain('space exceeded');
  expect(await type('alarm list')).toBe('The NOSPACE alarm was active.');
  expect(await type('endpoint health --cluster')).toBe('0 of 3 members were healthy. n1, n2 and n3 reported: NOSPACE.');
  expect(await type('alarm disarm')).toBe('The NOSPACE alarm was cleared.');
});
