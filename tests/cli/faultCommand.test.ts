/**
 * `fault LINE` at a prompt, with a simulated cluster and the real shell.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { utf8Decode } from '../../src/base/index.ts';
import { Terminal } from '../../src/cli/shell/terminal.ts';
import { complete, EMPTY_COMPLETION_DATA, escapeFaultOperators } from '../../src/console/index.ts';
import { nextFaultWords } from '../../src/runs/index.ts';
import { SECOND } from '../../src/sim/index.ts';

/** Everything that the lines print, and the last exit code. */
async function enter(...lines: readonly string[]): Promise<{ readonly output: string; readonly exit: number }> {
  const result = { output: '', exit: -1 };
  const terminal = new Terminal({
    members: 5,
    onOutput: (_, data) => {
      result.output += utf8Decode(data);
    },
    onDone: ({ exit }) => {
      result.exit = exit;
    },
  });
  for (const line of lines) await terminal.enter(line, 30 * SECOND);
  return result;
}

test.each([
  ['fault cut 1>3', 'Cut n1 → n3\n'],
  ['fault cut n1 > n3', 'Cut n1 → n3\n'],
  ['fault\u3000cut １》３', 'Cut n1 → n3\n'],
  ['fault split 1,2 | 3,4,5', 'Cut links\n'],
  ['fault split 1，2｜3、4、5', 'Cut links\n'],
  ['fault partition 1,2 3,4,5', 'Cut links\n'],
  ['fault partition n1，n2\u3000n3、n4 n5', 'Cut links\n'],
  ['for i in 2 3; do fault cut 1>$i; done', 'Cut n1 → n2\nCut n1 → n3\n'],
  ['fault split 1,2|3,4,5 | wc -l && fault cut 1>3 >/dev/null 2>&1', '1\n'],
  ["sh -c 'fault cut 1>3'", 'Cut n1 → n3\n'],
  ['fault drop next MsgApp 1>3 | grep -c n3', '1\n'],
])('%s injects its fault and writes no file', async (line, output) => {
  expect(await enter(line, 'ls')).toEqual({ output, exit: 0 });
});

test.each(['echo fault 1>3', "put k 'fault cut 1>3'", 'fault stop 2 > 3.log', 'fault stop 2 > $log', 'cat <<E\nfault cut 1>3\nE'])(
  '%j keeps its meaning',
  (line) => expect(escapeFaultOperators(line)).toBe(line),
);

test.each([
  ['fault loss 1-3 150%', 2, /100/],
  ['fault explode', 2, /unknown word “explode”/],
  ['fault wipe 2', 1, /running/],
  ['fault isolate client 7', 1, /no client 7/],
  ['fault pause client 1', 1, /kill -STOP/],
])('%s is refused with the reason', async (line, exit, reason) => {
  expect(await enter(line)).toEqual({ output: expect.stringMatching(reason), exit });
});

test('a command sees the effect of the one before it', async () => {
  expect((await enter('fault stop 2 && fault wipe 2')).exit).toBe(0);
});

test('a client that is cut off reaches no member, and its lease expires', async () => {
  const { output } = await enter(
    'lease keep-alive $(lease grant 3 | cut -d" " -f2) >/dev/null 2>&1 & ' +
      'watch k & sleep 1; fault isolate client 1; put k lost 2>/dev/null || echo failed; ' +
      'fault rejoin client 1; sleep 9; lease list; put k found >/dev/null; sleep 1; kill %2',
  );
  expect(output).toContain('failed\nClient 1 may connect again\nfound 0 leases\nPUT\nk\nfound\n');
});

test('--help lists all lines, or those of one word', async () => {
  expect((await enter('fault --help')).output).toMatch(/^stop 1,2 .*^pause client 1 /ms);
  expect((await enter('fault disk --help')).output.match(/^\w+ \d/gm)).toEqual(['disk 2', 'disk 2', 'disk 2']);
});

test.each([
  ['fault di', ['disk']],
  ['fault disk 2 ', ['ok', 'slow', 'stall']],
  ['fault pause ', ['client', 'leader']],
  ['fault drop next MsgApp', ['MsgApp', 'MsgAppResp']],
  ['fault start 2 --f', ['--force-new-cluster']],
])('completes %j', (line, candidates) => {
  expect(complete(line, line.length, { ...EMPTY_COMPLETION_DATA, faultWords: nextFaultWords }).candidates).toEqual(candidates);
});
