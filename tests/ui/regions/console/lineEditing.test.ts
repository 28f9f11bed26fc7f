/** Shell-style line editing, the followed key of a command, and the texts of hints, waits and help. */
import { describe, expect, it } from 'vitest';
import { describeHelp, ENGLISH, formatHint, loadMessages } from '../../../../src/i18n/index.ts';
import { followedKeyOf } from '../../../../src/ui/core/consoles/consoles.ts';
import { formatWait } from '../../../../src/ui/regions/console/PendingRequest.tsx';
import { editByControl, type HistoryMatch, insert, searchHistory } from '../../../../src/ui/regions/console/prompt/lineEditing.ts';
import { helpKeys } from '../../../console/helpKeys.ts';

describe('line editing', () => {
  const line = { text: 'put color red', from: 4, to: 9 };

  it('Ctrl-A, E, U and K move the caret and delete around it', () => {
    expect(editByControl('a', line)).toEqual({ text: 'put color red', from: 0, to: 0 });
    expect(editByControl('E', line)).toEqual({ text: 'put color red', from: 13, to: 13 });
    expect(editByControl('u', line)).toEqual({ text: ' red', from: 0, to: 0 });
    expect(editByControl('k', line)).toEqual({ text: 'put ', from: 4, to: 4 });
    expect(editByControl('t', line)).toBeUndefined();
  });

  it('Ctrl-R steps through earlier lines that contain the typed text', () => {
    const history = ['put color red', 'get color', 'put name etcd', 'get name'];
    const search = (typed: string, times: number): string[] => {
      const found: HistoryMatch[] = [];
      for (let time = 0; time < times; time++) {
        const next = searchHistory(history, found.at(-1)?.text ?? typed, found.at(-1));
        if (next !== undefined) found.push(next);
      }
      return found.map(({ text }) => text);
    };
    expect(search('put', 3)).toEqual(['put name etcd', 'put color red']);
    expect(search('', 2)).toEqual(['get name', 'put name etcd']);
    expect(search('watch', 1)).toEqual([]);
    // Editing the line starts a new search.
    expect(searchHistory(history, 'color', { query: 'put', at: 2, text: 'put name etcd' })?.text).toBe('get color');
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

it('a pending request shows its elapsed time only above a threshold', () => {
  const wait = { startedAt: 1_000_000, deadline: 6_000_000 };
  expect(formatWait(ENGLISH.console, 1_300_000, wait)).toBe('');
  expect(formatWait(ENGLISH.console, 2_600_000, wait)).toBe('1.6 of 5 s');
  expect(formatWait(ENGLISH.console, 2_600_000, { ...wait, deadline: 0 })).toBe('1.6 s');
});

it('every help topic is described in both languages', async () => {
  for (const messages of [ENGLISH, await loadMessages('zh')]) {
    const bare = helpKeys().filter((key) => describeHelp(messages, key) === (key.kind === 'flag' ? key.flag : key.command));
    expect(bare).toEqual([]);
  }
});
