/** The program that a hidden console's tab names, and whether it counts as having ended unexpectedly. */
import { expect, it } from 'vitest';
import { createSession, endRunningCommand, type SessionState, stepSession } from '../../../../src/console/index.ts';
import { latestProgram } from '../../../../src/ui/regions/console/hidden/latestProgram.ts';

function running(line: string): SessionState {
  return { ...createSession([]), running: { command: 1, line, since: 1, waiting: undefined, calls: [] } };
}

/** All its output has been seen. */
function labelOf(session: SessionState) {
  const program = latestProgram({ client: 1, member: 1, session, begun: '', asked: [], seen: session.nextLine });
  return program && [program.name, program.end?.outcome];
}

it.each([
  ['etcdctl --endpoints n2:2379 watch a', ['watch', undefined]],
  ['lease keep-alive 694d77aa9e38260f', ['lease keep-alive', undefined]],
  ['put a 1', undefined],
])('a running `%s` is labelled %j', (line, expected) => {
  expect(labelOf(running(line))).toEqual(expected);
});

it.each([
  ['watch a', { code: 1, signal: undefined }, ['watch', 'failed']],
  ['watch a', { code: undefined, signal: 'SIGINT' }, undefined],
  ['lock a', { code: 0, signal: undefined }, undefined],
  ['put a 1', { code: 1, signal: undefined }, undefined],
] as const)('`%s` that exits with %j is labelled %j', (line, exit, expected) => {
  expect(labelOf(stepSession(running(line), { type: 'exited', exit, at: 2 }).state)).toEqual(expected);
});

it('a program that the page has ended is labelled so', () => {
  expect(labelOf(endRunningCommand(running('watch a | cat'), 2))).toEqual(['watch', 'ended']);
});
