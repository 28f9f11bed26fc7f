/** Scripts read a frame's fields by their released names. */
import { expect, it } from 'vitest';
import { withScriptAliases } from '../../../src/ui/app/scriptAliases.ts';
import type { Run } from '../../../src/workers/index.ts';
import { quietFrame } from '../../view/buildFrame.ts';

it.each(['frame', 'publishedFrame', 'told'] as const)('%s() has the released names of the fields', (method) => {
  const quiet = quietFrame(3, 1, { highestCommitIndex: 7, linkCutAt: [1], linkRestoredAt: [2] });
  const lastForwarded = { id: 1, to: 2, sentAt: 3, arrivesAt: 4 };
  const frame = { ...quiet, members: quiet.members.map((member) => ({ ...member, lastForwarded })) };
  const run = withScriptAliases({ frame: () => frame, publishedFrame: () => frame } as Partial<Run> as Run);
  expect(run[method]()).toBe(frame);
  const copy = structuredClone(run[method]());
  expect(copy).toMatchObject({ flag: 7, partedAt: [1], rejoinedAt: [2], begun: frame.initialStore });
  expect(copy.members[0]).toMatchObject({ passed: lastForwarded });
});
