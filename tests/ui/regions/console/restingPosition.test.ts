/** The lines of the newest command that decide where the output rests. */
import { expect, it } from 'vitest';
import { createSession, type SessionState } from '../../../../src/console/index.ts';
import { importLines } from '../../../../src/ui/persistence/importExport/consoleLines.ts';
import { landmarksOf } from '../../../../src/ui/regions/console/output/restingPosition.ts';
import type { KeptLine } from '../../../../src/workers/index.ts';

const typed = (text: string) => ({ at: 0, typed: text, exit: 0, calls: [] });
const out = (text: string, at = 0) => ({ at, out: text });
const err = (text: string) => ({ at: 0, err: text });
const hint = (text: string) => ({ at: 0, hint: text });
const GET = [typed('get a'), out('a'), out('1')];
const IDLE = { session: createSession([]), begun: '' };

/** The landmark of each line, or a dash. */
function marks(stored: readonly KeptLine[], tab = IDLE): string {
  const { lines } = importLines(stored, 1);
  const landmarks = landmarksOf(lines, tab);
  return lines.map(({ number }) => landmarks.get(number) ?? '-').join(' ');
}

function running(line: string, waiting?: NonNullable<SessionState['running']>['waiting']) {
  return { ...IDLE, session: { ...IDLE.session, running: { command: 1, line, since: 0, waiting, calls: [] } } };
}

it.each<[string, KeptLine[], string]>([
  ['only the newest command', [typed('put'), err('Error'), ...GET], '- - command answer -'],
  ['the answer after the input', [typed('txn'), { at: 0, read: 'get a' }, out('SUCCESS')], 'command - answer'],
  ['the last error and hint', [...GET, err('one'), err('two'), err(''), hint('a'), hint('b')], 'command answer - - error - - hint'],
  ['no hint before the error', [...GET, hint('a'), err('Error')], 'command answer - - error'],
  ['no hint without an error', [...GET, hint('a')], 'command answer - -'],
  ['nothing before an answer', [...GET, typed('get b')], '- - - -'],
  ['nothing in output that arrived over time', [...GET, out('2', 1)], '- - - -'],
  ['nothing after Ctrl-C', [{ ...typed('watch a'), until: 0, signal: 'SIGINT' }, out('PUT')], '- - -'],
])('marks %s', (_, lines, expected) => {
  expect(marks(lines)).toBe(expected);
});

it('skips the blank prompts before a command', () => {
  const lines = importLines([typed(''), ...GET], 1).lines.map((line) => ({ ...line, command: 1 }));
  expect(Object.fromEntries(landmarksOf(lines, IDLE))).toEqual({ 2: 'command', 3: 'answer' });
});

it('marks nothing during a watch, or while the user types further lines', () => {
  expect(marks(GET, running('get a'))).toBe('command answer -');
  for (const tab of [
    running('watch a'),
    running('txn -i', { for: 'input', since: 0, secret: false }),
    { ...IDLE, begun: 'put a \\\n' },
  ])
    expect(marks(GET, tab)).toBe('- - -');
});
