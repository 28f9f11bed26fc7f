// The members that control lines can name.
import { expect, test } from 'vitest';
import { toId64 } from '../../src/base/index.ts';
import { parseControlLine } from '../../src/cli/serve/controlLines.ts';
import { configuredOrdinals, controlContextOf } from '../../src/runs/faults/controlContext.ts';
import { actInline, advanceInline, SECOND } from '../../src/sim/index.ts';
import { newRun, send } from '../cli/serve/keepSupport.ts';

test('control lines reach a removed member for as long as it runs', () => {
  const run = newRun(3);
  const parse = (line: string) => parseControlLine(line, controlContextOf(run));
  const execute = (line: string) => {
    const command = parse(line);
    if (!command.ok || command.value?.type !== 'act') return expect.unreachable(line);
    for (const action of command.value.actions) actInline(run, action);
    advanceInline(run, run.kernel.now + 3 * SECOND);
  };
  advanceInline(run, run.kernel.now + 3 * SECOND);
  execute('isolate 3');
  send(run, { type: 'memberRemove', id: run.kernel.members[2]?.id ?? toId64(0) });
  advanceInline(run, run.kernel.now + SECOND);
  expect([configuredOrdinals(run.kernel), run.kernel.members[2]?.isUp]).toEqual([[1, 2], true]);

  expect(parse('disk 3 stall')).toMatchObject({ value: { actions: [{ type: 'disk', member: 3 }] } });
  // Once it reaches the others, it learns of its removal and exits.
  execute('heal');
  expect(run.kernel.members[2]?.isUp).toBe(false);
  expect(parse('disk 3 stall').ok).toBe(false);
});
