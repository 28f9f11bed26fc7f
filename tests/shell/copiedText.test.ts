/** Copied prompts, misspellings and foreign syntax: which commands run, and what the hints offer. */
import { expect, test } from 'vitest';
import { complete, correctedLines, EMPTY_COMPLETION_DATA } from '../../src/console/index.ts';
import { ENGLISH, formatHint } from '../../src/i18n/index.ts';
import { consoleHints as chinese } from '../../src/i18n/zh/consoleHints.ts';
import { openPrompt } from './support.ts';

async function enter(text: string) {
  const { terminal, paste } = openPrompt();
  const results = await paste(text);
  const hints = terminal.shell.state().lines.flatMap((line) => (line.kind === 'hint' ? line.hint : []));
  return {
    results,
    ran: results.map(({ line }) => line).filter((line) => /^[^#]/.test(line)),
    offered: hints.flatMap((hint) => (hint.code === 'takenForOutput' ? hint.commands : [])),
    hints: hints.map((hint) => formatHint(ENGLISH, hint, correctedLines(text, hint))).join('\n'),
  };
}

test.each([
  'controlplane $',
  'controlplane ~ ➜ ',
  'node01$',
  'master#',
  'k8s-node1 #',
  'box ~ #',
  'mac%',
  'mac:etcd me$',
  '(base) $',
  '[node1 ~]$',
  'etcd>',
  'n1\u00a0$',
  '#写入\n[root@node1 ~]#',
  '## 1\n$',
  '//写入\n$',
  '#!/bin/sh\nme@host:~$',
])('the prompt %j', async (prompt) => {
  const text = `${prompt} etcdctl put a 1\nOK\n${prompt} whoami\nroot`;
  expect(await enter(text)).toMatchObject({ ran: ['etcdctl put a 1', 'whoami'], offered: [] });
});

test.each<[text: string, ran: readonly string[], offered: readonly string[]]>([
  ['$ etcdctl put p 1\netcdctl put q 2', ['etcdctl put p 1'], ['etcdctl put q 2']],
  ['$ put p 1 | cat\nOK\nput q \\\n2\ndefrag\n$ ', ['put p 1 | cat'], ['put q \\\n2', 'defrag']],
  ['$ true\nfor i in 1; do\nput a 1\ndone', ['true'], ['for i in 1; do\nput a 1\ndone']],
  ['$ true\nuser add bob\nsecret\nsecret', ['true'], ['user add bob']],
  ['$ true\n  $ put a 1\n# etcdctl get a', ['true'], ['put a 1', 'etcdctl get a']],
  ['$ true\nput a <<E\nx\nE\nOK\n$CTL get a', ['true'], ['put a <<E\nx\nE', '$CTL get a']],
  ['$ clear\nput a 1', [], ['put a 1']],
  ['export A=1\n# etcdctl get a', ['etcdctl get a'], ['export A=1']],
  ['n1 $ get a', ['get a'], []],
  ['n1 $ put a 1\nOK\nn1 $ get a\na\n1\nn1 $', ['put a 1', 'get a'], []],
  ['put a 1\nOK\nn1 $ get a\na\n1', ['put a 1', 'get a'], []],
  ['put a 1\n$ get a', ['put a 1', 'get a'], []],
  ['a\n1\nn2 $ get a\na\n$ 5', ['get a'], []],
  ['n1 $ del a^C\nn1 $ for i in 1; do\ndel a^C\nn1 $ get a', ['get a'], []],
  ['n1 $ x\netcdctl help lists every command.\nlease 694d7469671ca40a revoked', ['x'], []],
  ['echo $ get a\npwd # get it\nput $ 1', ['echo $ get a', 'pwd # get it', 'put $ 1'], []],
  ['tee f <<E\nn1 $ del a\nE', ['tee f <<E\nn1 $ del a\nE'], []],
])('the paste %j', async (text, ran, offered) => {
  expect(await enter(text)).toMatchObject({ ran, offered });
});

test.each([
  'get --help',
  'etcdctl help',
  'lease --help',
  'version',
  'lease grant 5',
  'gett a',
  'member add n2 --learner --peer-urls=http://n2:2380',
  'history',
])('%s, copied with its answer', async (line) => {
  const { results, hints } = await enter(line);
  const copy = `n1 $ ${line}\n${results[0]?.out}${results[0]?.err}${hints}`;
  expect(await enter(copy)).toMatchObject({ ran: [line], offered: [] });
});

test.each([ENGLISH.consoleHints.txnInput, chinese.txnInput])('a txn, copied with the hint %s', async (hint) => {
  const { results } = await enter(`n1 $ txn\n${hint}\n\nput a 1\n\n\nSUCCESS\n\nOK`);
  expect(results).toMatchObject([{ out: 'SUCCESS\n\nOK\n' }]);
});

test.each([
  'etcdclt',
  'etcctl',
  'ectdctl',
  'ectdclt',
  'etcdctrl',
  'etcd-ctl',
  'etcdcli',
  'ETCDCTL',
  'tcdctl',
  'sudo etcdclt',
  './etcdclt',
  '/usr/bin/etcdclt',
  'true; etcdclt',
])('%s leads to etcdctl', async (name) => {
  expect((await enter(`${name} get "" --prefix`)).hints).toBe('Did you mean: etcdctl get "" --prefix');
});

test.each([
  ['gett a', /^Try: get a$/],
  ['PUT a 1', /^Try: put a 1$/],
  ['membr', /^member --help/],
  ['histroy', /: history$/],
  ['etcdult version', /: etcdutl version$/],
  ['put /cfg/a 1 //note', /^Comments begin with # here: put \/cfg\/a 1 # note$/],
  ['put //a //b // 写入，覆盖', /: put \/\/a \/\/b # 写入，覆盖$/],
  ['get /a --prefix // all keys', /^Comments.*--prefix # all keys$/],
  ['del a //x', /^Comments/],
  ['lease grant 5 ＃租约', /^Comments/],
  ['member list /* all */', /^Comments.*list # all$/],
  ['// note', /^Comments/],
  ['get 、cfg --prefix', /expects \/ here. get \/cfg --prefix$/],
  ['put 、配置、a x、y', / put \/配置\/a x、y$/],
  ['del /cfg、a', / del \/cfg\/a$/],
  ['watch ／配置', / watch \/配置$/],
  ['get 、cfg | cat', /expects \//],
  ['。、etcdctl get a。b', / \.\/etcdctl get a\.b$/],
  ['!!', /^!!.*history.$/],
  ['sudo !!', /^!!/],
  ['!12', /^!!/],
  ['put a !$', /^!!/],
])('the hint for %s', async (line, hint) => {
  expect((await enter(line)).hints).toMatch(hint);
});

test.each([
  'put a //host',
  'del //a //b',
  'put a "1 //x"',
  'put a 1 # //x !! 、',
  'put a x、y',
  'put 甲、乙 好。',
  "put '、a' '!!'",
  'put a hi!!',
  '! false',
  'echo a、b',
])('%s needs no hint', async (line) => {
  expect((await enter(line)).hints).toBe('');
});

test('Tab completes history', () => {
  expect(complete('hi', 2, EMPTY_COMPLETION_DATA).candidates).toEqual(['history']);
});
