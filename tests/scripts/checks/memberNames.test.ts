// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code
import { expect, test } from 'vitest';
import { memberNameError } from '../../../scripts/checks/memberNames.ts';
import { parse, walk } from '../../../scripts/checks/syntaxTree.ts';

function isRejected(text: string, file = 'src/ui/a.tsx'): boolean {
  let found = false;
  walk(parse(file, text).program, (node) => {
    found ||= memberNameError(node, file, text) !== undefined;
  });
  return found;
}

test.each(['`n${a}`', '`让 n${a} 当选`', '`http://n${a}:2380`', "'n' + a", '<b>· n{a}</b>', 'frame.members[a - 1]?.name'])(
  'rejects %s',
  (text) => expect(isRejected(text)).toBe(true),
);

test.each(['`a\\n${b}`', '`in${a}`', '<b>on{a}</b>', 'leader.name', '`${memberName(a)}:2379`'])('allows %s', (text) =>
  expect(isRejected(text)).toBe(false),
);

test('allows the function itself', () => {
  expect(isRejected('`n${a}`', 'src/base/memberName.ts')).toBe(false);
});
