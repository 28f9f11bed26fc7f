/** The output and exit codes of `lock`, `watch` and other streaming commands, with child commands, pipes and redirections. */
import { expect, test } from 'vitest';
import { openPrompt } from './support.ts';

const JOB_NOTICES = /^\[1\].*\n/gm;

async function run(script: string): Promise<{ out: string; err: string }> {
  const prompt = openPrompt();
  await prompt.paste('put a 1\nput a 2\ncompaction 3');
  const entered = await prompt.paste(script, 20);
  const errors = entered.map(({ err }) => err.replace(JOB_NOTICES, ''));
  return { out: entered.map(({ out }) => out).join(''), err: errors.join('') };
}

const LOSE_LOCK = `etcdctl lock --ttl=2 job -- sh -c 'etcdctl lease revoke \${ETCD_LOCK_KEY#job/} >/dev/null; sleep 3; echo working`;

test.each([
  [`${LOSE_LOCK}'; echo $?`, 'working\n0\n'],
  [`${LOSE_LOCK}' 2>&1 | cat`, 'working\n'],
  [`${LOSE_LOCK}' >o 2>&1 & wait $!; echo $?; cat o`, '0\nworking\n'],
  [`${LOSE_LOCK}; echo bad >&2; exit 3' >o 2>e; echo $?; cat o e`, '3\nworking\nbad\nError: exit status 3\n'],
  [`${LOSE_LOCK}' & sleep 1; etcdctl lock job echo second; wait`, 'second\nworking\n'],
])('the command of a lock runs on, unwarned, after its session is lost: %s', async (script, out) => {
  expect(await run(script)).toEqual({ out, err: '' });
});

test('the sleep of that command does not count toward the time after which a paste is interrupted', async () => {
  const entered = await openPrompt().paste(`${LOSE_LOCK}' >o\ncat o`, 1);
  expect(entered.map(({ out }) => out)).toEqual(['', 'working\n']);
});

const COMPACTED = 'etcdctl watch a --rev=1';
const ERROR = 'Error: watch is canceled by the server\n';
const FAILING = `etcdctl watch a --rev=3 -- sh -c 'exit $(echo 2)'`;
const FAILURE = 'command ["sh" "-c" "exit $(echo 2)"] error (exit status 2)\n';

test('a watch into a file keeps its exit code, and its errors stay on the terminal', async () => {
  expect(await run(`${COMPACTED} >o; echo $?; cat o`)).toEqual({ out: '5\n', err: expect.stringContaining(ERROR) });
});

test.each([
  [`${COMPACTED} >o 2>e; echo $?; tail -1 e`, `5\n${ERROR}`],
  [`${COMPACTED} >>o 2>&1; echo $?; tail -1 o`, `5\n${ERROR}`],
  [`${COMPACTED} &>o; echo $?; tail -1 o`, `5\n${ERROR}`],
  [`{ ${COMPACTED} >o; } 2>e; echo $?; tail -1 e`, `5\n${ERROR}`],
  [`${COMPACTED} >o 2>e & wait $!; echo $?`, '5\n'],
  [`(set -e; ${COMPACTED} >o 2>e; echo no); echo $?`, '5\n'],
  [`${COMPACTED} 2>e | cat; echo $?`, '0\n'],
  [`set -o pipefail; ${COMPACTED} 2>e | cat; echo $?`, '5\n'],
  [`${COMPACTED} 2>e | grep -q x; echo $?`, '1\n'],
  [`${COMPACTED} 2>&1 | grep Error; echo $?`, `${ERROR}0\n`],
  [`${COMPACTED} |& grep Error; echo $?`, `${ERROR}0\n`],
  [`${COMPACTED} -- sh -c 'echo $(echo a)' 2>e; echo $?`, '5\n'],
  [`${FAILING} 2>e; echo $?; cat e`, `PUT\na\n2\n1\n${FAILURE}`],
  [`${FAILING} >o 2>e; echo $?; cat e`, `1\n${FAILURE}`],
  ['etcdctl lease keep-alive zz >o 2>/dev/null || echo $?', '128\n'],
])('exit codes and errors follow pipes and redirections: %s', async (script, out) => {
  expect(await run(script)).toEqual({ out, err: '' });
});
