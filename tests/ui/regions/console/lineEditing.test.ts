/** Shell-style line editing, the followed key of a command, and the texts of hints, waits and help. */
import { describe, expect, it } from 'vitest';
import { describeHelp, ENGLISH, formatHint, loadMessages } from '../../../../src/i18n/index.ts';
import { followedKeyOf } from '../../../../src/ui/core/consoles/consoles.ts';
import { editByChord, insert } from '../../../../src/ui/regions/console/prompt/lineEditing.ts';
import { formatWait } from '../../../../src/ui/regions/console/usePendingRequest.ts';
import { helpKeys } from '../../../console/helpKeys.ts';

describe('line editing', () => {
  const line = { text: 'put color red', from: 4, to: 9 };

  it('Ctrl-A, E, U and K move the caret and delete around it', () => {
    expect(editByChord('Ctrl+a', line, '')).toEqual({ text: 'put color red', from: 0, to: 0 });
    expect(editByChord('Ctrl+e', line, '')).toEqual({ text: 'put color red', from: 13, to: 13 });
    expect(editByChord('Ctrl+u', line, '')).toEqual({ text: ' red', from: 0, to: 0, killed: 'put color' });
    expect(editByChord('Ctrl+k', line, '')).toEqual({ text: 'put ', from: 4, to: 4, killed: 'color red' });
    expect(editByChord('Ctrl+t', line, '')).toBeUndefined();
  });

  const atBar = (text: string) => ({ text: text.replace('|', ''), from: text.indexOf('|'), to: text.indexOf('|') });

  it.each([
    ['Alt+b', 'get /cfg/|a', 'get /|cfg/a', undefined],
    ['Alt+b', ' |get', '| get', undefined],
    ['Alt+f', 'get| /cfg/a', 'get /cfg|/a', undefined],
    ['Alt+f', 'get| /', 'get /|', undefined],
    ['Ctrl+w', 'put /cfg/a |1', 'put |1', '/cfg/a '],
    ['Alt+Backspace', 'get /cfg/颜色2|', 'get /cfg/|', '颜色2'],
    ['Alt+d', 'get |/cfg/a', 'get |/a', '/cfg'],
    ['Ctrl+d', 'get |😀a', 'get |a', undefined],
    ['Ctrl+d', 'get|', 'get|', undefined],
    ['Ctrl+y', 'put | 1', 'put cut| 1', undefined],
  ])('%s turns `%s` into `%s`', (chord, before, after, killed) => {
    expect(editByChord(chord, atBar(before), 'cut')).toEqual({ ...atBar(after), killed });
  });

  it('Ctrl-D deletes a selection, and is left to the shell on an empty line', () => {
    expect(editByChord('Ctrl+d', line, '')).toEqual(atBar('put | red'));
    expect(editByChord('Ctrl+d', atBar('|'), '')).toBeUndefined();
  });

  it('inserted text replaces the selection', () => {
    expect(insert(line, 'name')).toEqual({ text: 'put name red', from: 8, to: 8 });
  });
});

describe('the followed key', () => {
  it('is the key of a put, get or del', () => {
    expect(followedKeyOf('etcdctl put "a key" 1')).toBe('a key');
    expect(followedKeyOf('get --rev 3 color')).toBe('color');
    expect(followedKeyOf('get -w json --consistency=s color')).toBe('color');
    expect(followedKeyOf('del -- -dash')).toBe('-dash');
    expect(followedKeyOf('put a 1\nput b 2\nversion')).toBe('b');
    expect(followedKeyOf('del --range color')).toBe('color');
  });

  it('is undefined for ranges, other commands and unparsable lines', () => {
    const many = ['get a --prefix', 'get a z', 'del --from-key a', 'del --range a z'];
    for (const text of [...many, 'watch a', 'member list', 'put', 'get ""', 'put "a', 'get --help a', 'get --prefx a', ''])
      expect(followedKeyOf(text)).toBeUndefined();
  });
});

it('rejected requests and unclosed input have hint texts', () => {
  expect(formatHint(ENGLISH, { code: 'refused', error: 'foreign' })).toBe('The member rejected the request.');
  expect(formatHint(ENGLISH, { code: 'unclosedQuote', quote: '"', at: 0 })).toBe('Close it with another ", or escape it: \\"');
});

it('a pending request shows its elapsed time, and its timeout if it has one', () => {
  const wait = { startedAt: 1_000_000, deadline: 6_000_000 };
  expect(formatWait(ENGLISH.console, 2_600_000, wait)).toBe('waiting, 1.6 of 5 s');
  expect(formatWait(ENGLISH.console, 2_600_000, { ...wait, deadline: 0 })).toBe('waiting, 1.6 s');
});

it('every help topic is described in both languages', async () => {
  for (const messages of [ENGLISH, await loadMessages('zh')]) {
    const bare = helpKeys().filter((key) => describeHelp(messages, key) === (key.kind === 'flag' ? key.flag : key.command));
    expect(bare).toEqual([]);
  }
});
