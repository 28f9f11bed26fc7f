/** A sentence is about the right direction of a link, the right command and the right party. n3 leads. */
import { expect, test } from 'vitest';
import { ENGLISH, formatChangeRow, formatHint, loadMessages } from '../../../../src/i18n/index.ts';
import { changeRowsOf, explain } from '../../../../src/view/index.ts';
import { headlineText } from '../../../view/headlineText.ts';
import { openCluster } from './typedCluster.ts';

const CHINESE = await loadMessages('zh');

test('a leader whose messages arrive lacks only the replies', async () => {
  const { run, enter, latest } = openCluster(3);
  await enter('fault cut 1,2>3');
  expect(headlineText(explain(run.frame()))).toContain('n3 cannot get replies from a majority.');
  expect(headlineText(explain(run.frame()), CHINESE)).toContain('n3 收不到多数派的响应。');
  expect(latest().at(-1)).toMatchObject({ type: 'cutOff', members: ['n3'], lost: 'replies' });
});

test('followers whose acknowledgements are lost are not said to have sent none', async () => {
  const { run, enter } = openCluster(3);
  await enter('fault cut 1,2>3');
  await enter('put a 1', 0.3, 3);
  const rows = changeRowsOf(run.frame()).rows.map((row) => formatChangeRow(ENGLISH, row));
  expect(rows.at(-1)).toContain('but got too few acknowledgements.');
});

test.each(['isolate client 2', 'isolate client 2; rejoin client 2', 'pause client 2; resume client 2'])(
  'the members’ fault tolerance does not explain %s',
  async (script) => {
    const { enter, largeLine, smallLine } = openCluster(3);
    for (const line of script.split('; ')) await enter(`fault ${line}`);
    expect([largeLine().type, smallLine().type]).toEqual(['fault', 'none']);
  },
);

test.each([
  ['endpoint health', 'endpoint health --cluster'],
  ['endpoint health --cluster', 'endpoint health'],
  ['endpoint status --cluster', 'endpoint status'],
])('%s keeps its result if %s follows at once', async (first, second) => {
  const { run, enter } = openCluster(3);
  await enter(first, 0.5);
  await enter(second, 0.5);
  const types = changeRowsOf(run.frame()).rows.map((row) => (row.type === 'action' ? row : row.activity).type);
  expect(types.slice(-4)).toEqual(['action', 'result', 'action', 'result']);
});

test.each([ENGLISH, CHINESE])('the hint after a failed health check names the command that has --consistency', async (messages) => {
  const { enter, consoles } = openCluster(3);
  await enter('fault cut 1-3');
  await enter('endpoint health', 5.2);
  const lines = consoles.getState().tabs[0]?.session.lines ?? [];
  const hints = lines.flatMap((line) => (line.kind === 'hint' ? formatHint(messages, line.hint) : []));
  expect(hints.join()).toContain('get --consistency=s');
});

test('a menu’s request that times out is not called rejected', () => {
  expect(ENGLISH.chrome.refused('context deadline exceeded')).toBe('Error: context deadline exceeded');
  expect(CHINESE.chrome.refused('context deadline exceeded')).toBe('出错：context deadline exceeded');
});
