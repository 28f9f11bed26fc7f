/**
 * Values produced by programs: a missing program refuses the whole paste, and random numbers and the clock are reproducible.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { openPrompt } from './support.ts';

test.each([
  ['a substitution', 'put x "$(python3 -c 1)"', 'python3: command not found'],
  ['a pipe into a put', 'python3 -c 1 | etcdctl put x', 'python3: command not found'],
  ['deep inside', 'for i in 1 2; do X=$(echo $(nosuch)); put x "$X"; done', 'nosuch: command not found'],
  ['a half of a program', 'put x $(openssl enc -a)', 'openssl: only openssl rand -hex N and openssl rand -base64 N are here'],
  ['one that names containers', 'etcdctl put x "$(kubectl get cm x -o json)"', 'kubectl: command not found'],
  ['through filters', 'docker inspect x | jq .[0] | etcdctl put x', 'docker: command not found'],
  ['through a variable', 'IP=$(docker inspect x); URL=http://$IP:80/; put x "$URL"', '$URL: docker: command not found'],
  ['that is exported', 'export IP=$(kubectl get svc x); for i in 1; do put x $IP; done', '$IP: kubectl: command not found'],
  ['read in a loop', 'kubectl get pods -o name | while read p; do put $p 1; done', 'kubectl: command not found'],
  ['gone through one by one', 'for p in $(kubectl get pods -o name); do put $p 1; done', 'kubectl: command not found'],
  ['in a function', 'name() { kubectl get pods -o name | head -1; }; put x $(name)', 'kubectl: command not found'],
  ['through a file', 'python3 -c 1 > f; put x < f', 'f: python3: command not found'],
  ['through a file of tee', 'yq . f.yaml | tee f > /dev/null; put x "$(cat f)"', 'f: yq: command not found'],
  ['in a text', 'POD=$(kubectl get pods); put x <<E\nthe pod $POD\nE', '$POD: kubectl: command not found'],
  ['a decision', 'POD=$(kubectl get pods); if [ -z "$POD" ]; then put x none; fi', '$POD: kubectl: command not found'],
  ['where a failure is passed over', 'put x "$(kubectl get pods || true)"', 'kubectl: command not found'],
  ['by its path', 'put x "$(/usr/bin/python3 -c 1)"', '/usr/bin/python3: No such file or directory'],
])('a missing program leaves no empty value: %s', async (_, line, output) => {
  const prompt = openPrompt();
  const entered = await prompt.paste(`put a 1\n${line}`);
  expect(entered).toMatchObject([{ err: `bash: line 2: ${output}\n`, exit: 2 }]);
  expect(await prompt.store()).toEqual({});
});

test.each([
  ['a plain line of the same paste', 'POD=$(kubectl get pods)\nput x $POD', 'bash: line 2: $POD: kubectl: command not found\n'],
  ['a paste of its own', 'put x "$POD"', 'bash: $POD: kubectl: command not found\n'],
])('nor where it is used in %s', async (_, text, err) => {
  const prompt = openPrompt();
  await prompt.paste('POD=$(kubectl get pods)');
  expect(await prompt.paste(text)).toMatchObject([{ err, exit: 2 }]);
  expect(await prompt.store()).toEqual({});
  await prompt.paste('POD=etcd-0\nput x $POD');
  expect(await prompt.store()).toEqual({ x: 'etcd-0' });
});

test.each([
  ['in front of a command', 'kubectl exec $(kubectl get pod -l app=etcd -o name | head -1) -- etcdctl put x 1'],
  ['with its namespace', 'docker exec -it "$(docker ps -qf name=etcd)" sh -c "etcdctl put x 1"'],
  [
    'by a variable',
    'POD=$(kubectl get pods | grep etcd | cut -d" " -f1)\necho "Pod: $POD"\nkubectl exec -n x $POD -- etcdctl put x 1',
  ],
  [
    'where a failure ends it',
    'set -euo pipefail\nPOD=$(kubectl get pods | grep etcd | head -1)\nkubectl exec $POD -- etcdctl put x 1',
  ],
  ['typed in a loop', 'ID=$(docker ps -q)\nfor i in 0 1; do docker exec $ID etcdctl put x $i; done'],
  ['as an address', 'IP=$(docker inspect -f "{{.IP}}" etcd)\netcdctl --endpoints=http://$IP:2379 put x 1'],
  ['for a program that is not here either', 'docker rm -f $(docker ps -aq)\nput x 1'],
  ['with a name in its place', 'POD=$(kubectl get pods)\nput x $' + '{POD:-1}'],
])('a missing program may name the place where a command runs: %s', async (_, text) => {
  const prompt = openPrompt();
  await prompt.paste(text);
  expect(await prompt.store()).toEqual({ x: '1' });
});

test('a script file with a missing program is refused too', async () => {
  const prompt = openPrompt();
  const entered = await prompt.paste(`cat > job.sh <<'EOF'\nput a 1\nput x "$(nosuch)"\nEOF\nbash job.sh`);
  expect(entered.at(-1)).toMatchObject({ err: 'job.sh: line 2: nosuch: command not found\n', exit: 127 });
  expect(await prompt.store()).toEqual({});
});

test('functions defined in the paste and commands with a fallback are not missing', async () => {
  const prompt = openPrompt();
  await prompt.paste(
    `make() { echo 5; }\nput a $(make)\nput b $(nosuch || echo 3)\nPOD=$(kubectl get pods -o name)\nkubectl exec $POD -- etcdctl put c 1\nnosuch\nput d 1`,
  );
  expect(await prompt.store()).toEqual({ a: '5', b: '3', c: '1', d: '1' });
});

test('random values differ between calls and repeat in the same run', async () => {
  const script = [
    'for i in 1 2 3; do put q/$(uuidgen) $(openssl rand -hex 8); done',
    'put r/$RANDOM$RANDOM $((RANDOM % 100 + 1000))$(shuf -i 1-100000 -n 1)',
    'head -c 9 /dev/urandom | base64 | put s',
    `awk 'BEGIN { srand(); print rand(), srand() }' | put awk`,
    `printf '%(%F %T)T %(%s)T' | put time`,
  ].join('\n');
  const first = openPrompt();
  const second = openPrompt();
  await first.paste(script);
  await second.paste(script);
  const store = await first.store();
  expect(
    Object.keys(store).filter((key) => /^q\/[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/.test(key)).length,
  ).toBe(3);
  expect(new Set(Object.values(store)).size).toBe(7);
  // Virtual time begins on the first day of a year.
  expect(store.time).toMatch(/^2\d{3}-01-01 00:00:\d\d \d{10}$/);
  expect(await second.store()).toEqual(store);
});

test.each([
  ['around a command', `add() { flock f bash -c 'put n $(( $(get n --print-value-only) + 1 ))'; }`],
  ['on an open file', `add() { ( flock 200; n=$(get n --print-value-only); sleep 0.1; put n $((n + 1)) ) 200>f; }`],
])('jobs that count under a lock lose nothing: %s', async (_, add) => {
  const prompt = openPrompt();
  await prompt.paste(`put n 0\n${add}\nfor i in 1 2 3; do add & done; wait`);
  expect(await prompt.store()).toEqual({ n: '3' });
});

test('flock waits up to its timeout, and a lock is released when its job ends', async () => {
  const prompt = openPrompt();
  await prompt.paste('( flock 9; sleep 9 ) 9>f &');
  const [late] = await prompt.paste('flock -w 1 f echo no; echo $?; flock -nE 7 f true; echo $?');
  expect(late?.out).toBe('1\n7\n');
  expect((await prompt.paste('flock f echo now', 9))[0]?.out).toBe('now\n');
});
