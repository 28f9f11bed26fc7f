/**
 * `npm run shell` with a paste on standard input: output streams, JSON output and exit codes. tests/shell covers the shell itself.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { runCli } from './support.ts';

test('prints output, errors and hints to their streams, and exits with the last exit code', () => {
  expect(runCli('shell', [], '$ etcdctl put a 1\nOK\n$ etcdctl get b\n$ etcdctl get a | tr 1 2\n')).toEqual({
    code: 0,
    stdout: 'OK\na\n2\n',
    // The hint about the missing key.
    stderr: expect.stringMatching(/^.*\bb\b.*\n$/),
  });
  expect(runCli('shell', [], 'put a 1\nfor i in 1 2; do put b $i\n')).toMatchObject({
    code: 2,
    stdout: '',
    stderr: 'bash: line 2: syntax error: unexpected end of file\nNone of the pasted commands ran.\n',
  });
});

test('one object for each complete input; Ctrl-C after two virtual seconds', () => {
  const { code, stdout } = runCli(
    'shell',
    ['--json', '--members', '3'],
    'for i in 1 2; do\n  put k$i $i\ndone\nget k3\n--endpoints=n3:2379 get k1\nwatch k',
  );
  const objects = stdout
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown);
  expect(objects).toEqual([
    { line: 'for i in 1 2; do\n  put k$i $i\ndone', stdout: 'OK\nOK\n', stderr: '', hints: [], exit: 0 },
    { line: 'get k3', stdout: '', stderr: '', hints: [expect.stringMatching(/k3/)], exit: 0 },
    { line: '--endpoints=n3:2379 get k1', stdout: 'k1\n1\n', stderr: '', hints: [], exit: 0 },
    { line: 'watch k', stdout: '', stderr: '', hints: [expect.stringMatching(/watch k --prefix/)], exit: 130 },
  ]);
  expect(code).toBe(130);
});

test('a usage error', () => {
  expect(runCli('shell', ['--members', '0'])).toMatchObject({ code: 2, stdout: '' });
  expect(runCli('shell', ['--help']).stdout).toContain('--json');
});
