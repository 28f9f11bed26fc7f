/** What the headline, the list, Now and the console say about the network. n3 leads the five members. */
import { expect, test } from 'vitest';
import { ENGLISH, formatChangeRow, formatNow, loadMessages, type Messages } from '../../../../src/i18n/index.ts';
import { type Fault, type Links, linksAmong, SECOND } from '../../../../src/sim/index.ts';
import { loadFaultCommand } from '../../../../src/ui/core/run/faultCommand.ts';
import { changeRowsOf, explain, type Frame, frameAfter, nowOf } from '../../../../src/view/index.ts';
import { headlineText } from '../../../view/headlineText.ts';
import { openCluster } from './typedCluster.ts';

const CHINESE = await loadMessages('zh');

function rowsSince(frame: Frame, time: number, messages: Messages = ENGLISH): readonly string[] {
  return changeRowsOf(frame)
    .rows.filter(({ at }) => at >= time)
    .map((row) => formatChangeRow(messages, row));
}

/** Plays `fault` lines and waits in seconds, and returns the page's texts from the last line on. */
async function pageAfter(script: string, messages: Messages = ENGLISH): Promise<string> {
  const { run } = openCluster(5);
  const fault = await loadFaultCommand(run, () => ({ messages, language: 'en', hasClient: () => false }));
  let echo = '';
  let since = 0;
  for (const step of script.split('; ')) {
    if (Number.isNaN(Number(step))) {
      since = run.live();
      echo = fault(step).output.trim();
    }
    await run.advanceTo(run.live() + (Number(step) || 0.01) * SECOND);
  }
  const frame = run.frame();
  const now = formatNow(messages, nowOf(frame)).join(' · ');
  const rows = rowsSince(frame, since, messages).map((row) => `row: ${row}`);
  return [`echo: ${echo}`, `headline: ${headlineText(explain(frame), messages)}`, ...rows, `now: ${now}`].join('\n');
}

test.each([
  'split 1,2 | 3,4 | 5',
  'split 1,2 | 3,4 | 5; 3; heal 2-3',
  'split 3,4; heal 2-3',
  'cut 1,3-4,5',
  'cut 1,2,4,5>3',
  'cut 1-2; cut 2-3; cut 3-4; cut 4-5; cut 5-1; cut 1-4',
])('the shape after %s', async (script) => {
  expect(`${await pageAfter(script)}\n${await pageAfter(script, CHINESE)}`).toMatchSnapshot();
});

test.each([
  ['a crashed member joins nothing', 'stop 2; cut 1,3-4,5'],
  ['a link that drops messages joins nothing', 'drop MsgApp 3>2; cut 3,4-1,5; cut 4-2'],
  ['a clean split tells its effect', 'split 3,4'],
  ['only the votes that arrived count', 'cut 3>1,2,4,5; 2.2'],
  ['a leader’s lost majority is not explained by a campaign', 'cut 3-1,2; 2.5; stop 4; 0.3'],
  ['a crash is not explained by a disk', 'disk 1 stall; stop 2'],
  ['a cut is not credited with an older shape, and no cut-off member is left out', 'cut 2,3,4,5>1; 0.2; cut 2>3,4,5'],
  ['a lossy link brings no member back', 'split 3,5; 0.1; heal 3-4; 0.1; loss 3-4 100%; 4'],
  ['a start does not lose the majority again', 'stop 1,2,4,5; start 1'],
])('%s', async (_, script) => {
  expect(await pageAfter(script)).toMatchSnapshot();
});

test.each([
  ['drop MsgAppResp 1,2>3; release', 'Stopped dropping MsgAppResp on all links', '所有链路上的 MsgAppResp 不再被丢弃'],
  ['drop next MsgVote 1>2; release 1>2', 'Stopped dropping MsgVote on n1 → n2', 'n1 发往 n2 的 MsgVote 不再被丢弃'],
  ['drop MsgVote 1>2; hold MsgApp 3>1; release MsgApp', 'Stopped holding MsgApp on all links', '所有链路上的 MsgApp 不再被拦截'],
  [
    'drop MsgVote 1>2; drop MsgProp 1>3; hold MsgApp 3>1; release',
    'Stopped dropping messages and holding MsgApp on all links',
    '所有链路上的消息不再被丢弃，MsgApp 也不再被拦截',
  ],
  ['duplicate all 10%; hold MsgApp 3>1; release 3>2', 'Found no drop or hold fault to end', '没有相应的丢弃或拦截故障，无需解除'],
])('a release says which faults it ends: %s', async (script, english, chinese) => {
  const page = await pageAfter(script);
  for (const place of ['echo', 'headline', 'row']) expect(page).toContain(`${place}: ${english}`);
  expect(await pageAfter(script, CHINESE)).toContain(`row: ${chinese}\n`);
});

test.each([
  ['isolate 3; 4; heal 3-4', 'Only the link between n3 and n4 joins the two sides. n3 cannot reach the leader.'],
  [
    'cut 2,3,4,5>1; 0.2; cut 2>3',
    'n1 can send, but hears no one. Its links are cut in one direction. The link n2 → n3 is also cut.',
  ],
  [
    'hold MsgVote 1>2; split 1 | 2 | 3,4,5',
    'The network is split into three groups. One group has n1, another has n2, and the last has n3, n4 and n5.',
  ],
])('the small line has only whole sentences after %s', async (script, headline) => {
  expect(await pageAfter(script)).toContain(`headline: ${headline}\n`);
});

const around = (...side: readonly number[]): Links =>
  linksAmong([1, 2, 3, 4, 5]).filter(([a, b]) => side.includes(a) !== side.includes(b));

test.each<[string, Links]>([
  ['Moved n2 to the side of n4 and n5', around(2, 4, 5)],
  ['Moved n4 to the side of n1, n2 and n3', around(5)],
  ['Partition: n1, n5 cut off from the others', around(1, 5)],
  ['The links stayed as they were', around(4, 5)],
])('a cut and a heal are one row, also while they are pending: %s', async (text, links) => {
  const { run, enter } = openCluster(5, {}, { actsAtOnce: false });
  await enter('fault split 4,5');
  const time = run.frame().time;
  const gesture: readonly Fault[] = [
    { type: 'cut', cause: 'wall:2', links },
    { type: 'heal', cause: 'wall:1', links: around(4, 5) },
  ];
  const preview = rowsSince(frameAfter(run.frame(), gesture), time);
  run.actAll(gesture, 'user');
  await run.advanceTo(run.live() + 100);
  expect(preview[0]).toBe(text);
  expect(preview.join()).not.toContain('Healed');
  expect(rowsSince(run.frame(), time)).toEqual(preview);
});

test('during the example write, the small line is about the leader', async () => {
  const { enter, smallLine } = openCluster(5);
  await enter('put k v', 0.01, 3);
  expect(smallLine().type).toBe('counting');
  expect(smallLine({ exampleCalls: 1_000 }).type).toBe('idle');
});

test.each(['hold MsgApp 1>3,4', 'slow 1>3,4 200ms'])('the console names the links of "fault %s"', async (line) => {
  const { enter, consoles } = openCluster(5);
  await enter(`fault ${line}`);
  expect(consoles.getState().tabs[0]?.session.lines.at(-1)).toMatchObject({ text: expect.stringMatching(/ on n1 → n3, n4$/) });
});
