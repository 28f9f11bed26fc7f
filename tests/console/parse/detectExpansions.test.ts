/** Tests which simple lines load the shell. It is 364 kB, so lines that do not need it must not load it. */
import { expect, it } from 'vitest';
import { needsShell } from '../../../src/console/parse/detectExpansions.ts';

it.each(['echo $?', 'put a 1 # {1,2} or *', "put 'a*' '{1,2}'", 'put a "what?"', 'get a --prefix', 'put a~b 1'])(
  'not %s',
  (line) => {
    expect(needsShell(line, [])).toBe(false);
  },
);

it.each(['put a?', 'put a *', 'put a {1,2}', 'put a{1..3} x', 'snapshot save ~/a.db', 'put [ab] 1', 'echo $? ?'])('%s', (line) => {
  expect(needsShell(line, [])).toBe(true);
});
