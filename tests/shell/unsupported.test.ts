/**
 * The prompt fails where it cannot be exact or lacks an option. `testdata/exact.txt` has the cases that it does answer.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { openPrompt } from './support.ts';

const ID = '7587883619834343435';

test.each([
  `x=${ID}; echo $((x++))`,
  `a=(${ID}); ((a[0] += 1))`,
  'echo $((x = 1 << 40))',
  `declare -i x=${ID}`,
  `expr ${ID} + 1`,
  'expr 4294967296 \\* 4294967296',
  `seq ${ID} ${ID}`,
  `echo ${ID} | awk '{ printf "%d", $1 }'`,
  `echo ${ID} | jq '. + 1'`,
  `awk 'BEGIN { RS = ";"; print 1 }'`,
  `awk 'BEGIN { print strftime("%Y") }'`,
  `echo '[1]' | jq 'del(.[] | select(. == 1))'`,
  "echo 'sqrt(4)' | bc",
  "echo 'obase=100; 5' | bc",
  'echo 1 | bc -s',
  'jq -na 1',
  "jq -n '[1] | (.[] | select(. == 1)) = 2'",
  'echo a | grep -o -A1 a',
  'mktemp -u',
  'id -g',
  'touch --bogus f',
  'echo a | shuf -z',
  'flock -s f true',
  'timeout --preserve-status 1 true',
  'timeout -s STOP 1 true',
  'echo a | dd conv=ucase',
  'echo a | head -n -1 -v',
  'jobs -l',
  `jq -n '${ID} - 7587883619834343433'`,
  `echo ${ID} | jq 'select(. % 3 == 0) | 1'`,
  `echo '[${ID}, 1]' | jq add`,
  `echo '"${ID}"' | jq 'tonumber / 1000'`,
  `echo '{"a":${ID}}' | jq '.a -= 1'`,
  `echo ${ID} | jq '(. - 1)?'`,
  `echo ${ID} | jq 'try (. - 1) catch 0'`,
  "echo '{}' | jq '.a[]? |= 1'",
  "printf '1700000000.123456789\\n1700000000.123456788\\n' | sort -n",
  'echo {9007199254740993..9007199254740995}',
  'echo {1..-9007199254740995}',
  'echo a | read -Z x',
  'echo a | mapfile -C f x',
  'cd -Z',
  `k=1; let "a[$k]=${ID}"`,
  `awk 'BEGIN { "echo x" | getline v }'`,
  `echo ${ID} | awk '{ print $1 + 0 }'`,
  `awk 'BEGIN { print 2^53 }'`,
])('%s', async (line) => {
  const [entered] = await openPrompt().paste(line);
  expect(entered).toMatchObject({ out: '', err: expect.stringContaining('in this shell') });
  expect(entered?.exit).not.toBe(0);
});

test.each([
  ['.', '{"id":7587883619834343435,"ids":[7587883619834343437,7587883619834343436]}'],
  ['.id | tojson | @base64', `"${btoa(ID)}"`],
  ['.ids | join(",") | .[17:22]', '"37,75"'],
  ['"id \\(.id)" | .[-3:]', '"435"'],
  ['.ids | map(tostring | tonumber) | min', '7587883619834343436'],
  ['(.ids | length) * -2 + 1', '-3'],
  ['.ids | sort', '[7587883619834343436,7587883619834343437]'],
  ['.ids[] | select(. == 7587883619834343436) | "id \\(.)"', '"id 7587883619834343436"'],
])('jq passes 64-bit ids through: %s', async (filter, printed) => {
  const [entered] = await openPrompt().paste(
    `echo '{"id":${ID},"ids":[7587883619834343437,7587883619834343436]}' | jq -c '${filter}'`,
  );
  expect(entered?.out).toBe(`${printed}\n`);
});

test('jq passes through the integers of a stored JSON value', async () => {
  const entered = await openPrompt().paste(`put k '{"t":${ID}}'\nget k -w json | jq '.kvs[0].value | @base64d | fromjson | .t'`);
  expect(entered.at(-1)?.out).toBe(`${ID}\n`);
});

test.each([
  `printf %x $(get k -w fields | awk '/"Lease"/ { print $3 }')`,
  "printf %016x $(get k -w json | jq '.kvs[0].lease')",
  'echo "obase=16; $((16#$L))" | bc',
])('a lease is found by its converted id: %s', async (convert) => {
  const entered = await openPrompt().paste(
    `L=$(lease grant 90 | cut -d' ' -f2)\nput k v --lease=$L\nlease timetolive $(${convert})`,
  );
  expect(entered.at(-1)?.out).toContain('granted with TTL(90s)');
});
