import { expect, test } from 'vitest';
import { ENGLISH, formatChangeRow, formatHeadline } from '../../../../src/i18n/index.ts';
import { changeRowsOf, explain } from '../../../../src/view/index.ts';
import { openCluster } from './typedCluster.ts';

test('the page has one name for a member, although etcd reports another', async () => {
  const { run, consoles, enter } = openCluster(3, { naming: 'loopback' });
  const texts: string[] = [];
  for (const line of ['fault split 3', 'put a 1', 'fault heal']) {
    await enter(line, 3);
    texts.push(...Object.values(formatHeadline(ENGLISH, explain(run.frame()))));
  }
  texts.push(...changeRowsOf(run.frame()).rows.map((row) => formatChangeRow(ENGLISH, row)));
  expect(texts.join()).toMatch(/\bn3\b/);
  expect(texts.join()).not.toMatch(/\bm\d/);

  // Both names lead to the member.
  for (const name of ['n2', 'm2']) await enter(`--endpoints=${name}:2379 member list`);
  const lines = consoles.getState().tabs[0]?.session.lines ?? [];
  expect(lines.filter((line) => 'text' in line && line.text.includes('started, m1,'))).toHaveLength(2);
});
