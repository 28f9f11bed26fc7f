/**
 * Tests text pasted from Windows shells and from HTML source: it either keeps its original meaning or none of it runs.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { Terminal } from '../../../src/cli/shell/terminal.ts';
import { ENGLISH, formatHint } from '../../../src/i18n/index.ts';
import { SECOND } from '../../../src/sim/index.ts';
import { openPrompt } from '../../shell/support.ts';

test.each<[string, string, Record<string, string>]>([
  ['behind a prompt of PowerShell', 'PS C:\\etcd> .\\etcdctl.exe put path C:\\Users\\bob\nOK', { path: 'C:\\Users\\bob' }],
  ['behind one of cmd', 'C:\\etcd>etcdctl put path C:\\Users\\bob\nOK', { path: 'C:\\Users\\bob' }],
  ['without a prompt, at a call that only Windows has', '.\\etcdctl.exe put path C:\\Users\\bob', { path: 'C:\\Users\\bob' }],
  [
    'in quotes, the last one too',
    'C:\\>etcdctl put a "C:\\My Files\\"\nC:\\>etcdctl put b "\\\\n1\\x"',
    { a: 'C:\\My Files\\', b: '\\\\n1\\x' },
  ],
  ['but for those in front of a quote', 'PS C:\\> etcdctl put a "{\\"b\\":\\"c d\\"}"', { a: '{"b":"c d"}' }],
  [
    'in a pipe',
    'PS C:\\> .\\etcdctl put a C:\\b | Out\nPS C:\\> etcdctl get a | etcdctl put c\\d',
    { a: 'C:\\b', 'c\\d': 'a\nC:\\b\n' },
  ],
  ['not behind other prompts', '$ etcdctl put path a\\ b\nOK', { path: 'a b' }],
])('backslashes stay %s', async (_, text, store) => {
  const prompt = openPrompt();
  await prompt.paste(text);
  expect(await prompt.store()).toEqual(store);
});

test.each<[string, Record<string, string>]>([
  ['$name = "Alice Smith"\netcdctl put user $name', { user: 'Alice Smith' }],
  ["$n=5; $name = 'A  B' # who\netcdctl put user$n $name", { user5: 'A  B' }],
  ['$a = "x"\n$b = "$a y"\n$c = $b\netcdctl put c $c | cat', { c: 'x y' }],
  ['$env:V = "a b"\netcdctl put v $env:V\netcdctl put w "<$env:V>"', { v: 'a b', w: '<a b>' }],
  ['PS C:\\> $dir = "C:\\etcd\\"\nPS C:\\> etcdctl put dir $dir', { dir: 'C:\\etcd\\' }],
])('a variable of PowerShell is one word: %s', async (text, store) => {
  const prompt = openPrompt();
  await prompt.paste(text);
  expect(await prompt.store()).toEqual(store);
});

test.each<[string, Record<string, string>]>([
  ['set NAME=Alice\netcdctl put user %NAME%', { user: 'Alice' }],
  ['set "NAME=Alice Smith"\netcdctl put user "%NAME%" && etcdctl put %NAME% 1', { user: 'Alice Smith', 'Alice Smith': '1' }],
  ['C:\\> set DIR=C:\\etcd\nC:\\> set PATH2=%DIR%\\bin\nC:\\> etcdctl put dir %PATH2%', { dir: 'C:\\etcd\\bin' }],
  ['set ETCDCTL_API=3&& etcdctl put api 3', { api: '3' }],
  ['set E=n1:2379\netcdctl --endpoints=%E% put a 100%%', { a: '100%%' }],
  ['etcdctl put a %NOBODY%', { a: '%NOBODY%' }],
])('a variable of cmd: %s', async (text, store) => {
  const prompt = openPrompt();
  await prompt.paste(text);
  expect(await prompt.store()).toEqual(store);
});

test('Windows variables persist between lines', async () => {
  const prompt = openPrompt();
  for (const line of ['set KEY=a', '$env:VALUE = "1 2"', 'etcdctl put %KEY% $env:VALUE', 'date +%Y-%m-%dT%H:%M:%SZ'])
    await prompt.paste(line);
  expect(await prompt.store()).toEqual({ a: '1 2' });
});

test.each(['set V=a b', 'set J={"a":1}', 'set /a N=1+2', 'set /p V=Which?'])(
  'a cmd value that cannot be translated is rejected: %s',
  async (line) => {
    const prompt = openPrompt();
    const name = /(\w)=/.exec(line)?.[1];
    expect(await prompt.paste(`put a 1\n${line}\nput b %${name}%`)).toMatchObject([
      { err: `bash: line 2: set: ${name}: only a value without blanks, or one in quotes, is known here\n`, hints: ['nothingRan'] },
    ]);
    expect(await prompt.store()).toEqual({});
  },
);

/** Returns the messages for a paste that is preceded by a write. */
async function refused(text: string): Promise<string> {
  const output: string[] = [];
  const terminal = new Terminal({
    members: 1,
    onDone: ({ hints }) => output.push(...hints.map((hint) => formatHint(ENGLISH, hint))),
  });
  await terminal.enter(`etcdctl put before 1\n${text}`, 2 * SECOND);
  const [hint = '', ...others] = output;
  expect(others, text).toEqual(['None of the pasted commands ran.']);
  await terminal.enter('get before', 2 * SECOND);
  expect(output.at(-1), text).toBe('The store is empty.');
  return hint;
}

test.each([
  ['1..3 | ForEach-Object { etcdctl put "k$_" $_ }', 'ForEach-Object'],
  ['1..3 | % { etcdctl put "k$_" $_ }', '1..3'],
  ['foreach ($i in 1..3) {\n  etcdctl put k$i $i\n}', 'foreach'],
  ['for ($i = 0; $i -lt 3; $i++) { etcdctl put k$i $i }', 'for'],
  ['if ($x -eq 1) { etcdctl put a 1 }', 'if'],
  ['$rev = (etcdctl get a -w json | ConvertFrom-Json).header.revision', '$rev ='],
  ['$keys = "a","b"', '$keys ='],
  ['$n += 1', '$n +='],
  ['$x = hostname', '$x ='],
  ['$x = "v"; $x | etcdctl put a', '$x'],
  ['"value" | etcdctl put a', '"value"'],
  ['Get-Content a.txt | etcdctl put a', 'Get-Content'],
  ['.\\etcdctl get a | Select-String b', 'Select-String'],
  ['etcdctl put a (Get-Date)', 'Get-Date'],
])('other PowerShell syntax is reported: %s', async (text, found) => {
  expect(await refused(text)).toMatch(`${found} is PowerShell syntax`);
});

test('syntax that bash also has is left to the shell', async () => {
  const prompt = openPrompt();
  const entered = await prompt.paste(
    [
      'E=etcdctl',
      '$E --endpoints=n1:2379 put a 1',
      '$E | tail -1 >/dev/null',
      'if ($E get a | grep -q 1); then $E put b Foo-Bar; fi',
      'N=Foo-Bar',
      '$E put c "$N | Get-Date" # Get-Date | Out-Null',
      "cat <<'X' | $E put d",
      '$x = (Get-Date)',
      '&lt;b&gt; &amp;',
      'X',
      'put e "&lt;" && put f `echo 1`',
    ].join('\n'),
  );
  expect(entered.map(({ err }) => err).join('')).toBe('');
  expect(await prompt.store()).toEqual({
    a: '1',
    b: 'Foo-Bar',
    c: 'Foo-Bar | Get-Date',
    d: '$x = (Get-Date)\n&lt;b&gt; &amp;\n',
    e: '&lt;',
    f: '1',
  });
});

test.each([
  ['put a 1 &amp;&amp; put b 2', '&amp; is the HTML entity for &.'],
  ['cat &lt; a', '&lt; is the HTML entity for <.'],
  ['get a &gt; b', '&gt; is the HTML entity for >.'],
  ['for i in 1 2; do\nput a &quot;$i&quot;\ndone', '&quot; is the HTML entity for ".'],
  ['etcdctl put a `\n  1', 'A trailing ` is the line continuation of PowerShell. Use \\'],
  ['etcdctl put a `\n  1 `\n  --prev-kv', 'A trailing ` is the line continuation of PowerShell. Use \\'],
  ['etcdctl put a ^\n  1', 'A trailing ^ is the line continuation of cmd. Use \\'],
])('an escaped or foreign character is reported: %s', async (text, hint) => {
  expect(await refused(text)).toContain(hint);
});

test('a doubled quote inside quotes is one quote', async () => {
  const prompt = openPrompt();
  await prompt.paste(
    "PS C:\\> etcdctl put a 'it''s'\nPS C:\\> etcdctl put b \"say \"\"hi\"\" now\"\nPS C:\\> $c = 'c''d'; etcdctl put c $c",
  );
  expect(await prompt.store()).toEqual({ a: "it's", b: 'say "hi" now', c: "c'd" });
});
