/** The page's glossary has the rows of GLOSSARY.md in both languages, and finds their terms in the page's sentences. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { loadMessages } from '../../../../src/i18n/index.ts';
import { attachPunctuation, createTermFinder, glossarySections } from '../../../../src/ui/components/glossary/glossary.ts';

const found = (language: 'en' | 'zh', text: string) =>
  createTermFinder(language)(text).flatMap(({ text, term }) => (term === undefined ? [] : [[text, term.title]]));

test('has a name and a definition for every row except those for contributors', () => {
  const [userTerms = ''] = readFileSync('GLOSSARY.md', 'utf8').split('## In the code');
  const rows = userTerms.match(/^\| (?!English|---)/gm) ?? [];
  expect(rows.length).toBeGreaterThan(90);
  for (const language of ['en', 'zh'] as const) {
    const terms = glossarySections(language).flatMap((section) => section.terms);
    expect(terms.length).toBe(rows.length);
    expect(
      terms.filter((term) => term.names.length === 0 || term.definition === '' || /[◊`*|⌊]/.test(term.title + term.definition)),
    ).toEqual([]);
  }
});

test.each([
  ['en', 'Stored: who = client 2. The client waits.', ['who', 'client 2'], ['Stored: who = client 2. The ', 'client', ' waits.']],
  ['en', 'A leader has a key.', ['a', 'lead', 'key', ''], ['A ', 'leader', ' has a key.']],
  ['zh', '已存储：x = 任期二，任期 2', ['任期二'], ['已存储：x = 任期二，', '任期', ' 2']],
] as const)('what users wrote is no term, in %s: %s', (language, text, userTexts, pieces) => {
  expect(createTermFinder(language)(text, userTexts).map((piece) => piece.text)).toEqual(pieces);
});

describe('terms in a sentence', () => {
  test.each([
    ['n4 leads term 2.', [['term', 'term']]],
    ['Terms end, and a term begins', [['Terms', 'term']]],
    ['Nobody is determined to leave a catalog', []],
    [
      'a pre-candidate waits for its election timeout',
      [
        ['pre-candidate', 'pre-candidate'],
        ['election timeout', 'election timeout, election timer'],
      ],
    ],
    [
      'a snapshot of the log',
      [
        ['snapshot', 'snapshot'],
        ['log', 'log, Raft log'],
      ],
    ],
    ['two entries', [['entries', 'entry']]],
    ['n1 logs a warning; watch what etcd version 3.6 does', []],
    ['Pause n2, watch n7: the txns conflict', []],
    ['too old resource version', [['resource version', 'resourceVersion, resource version']]],
    ['/registry/pods/web = {"node":1}', []],
    ['It is compacted', [['compacted', 'compaction, compact, compacted']]],
    [
      'Locks need fencing, not clocks',
      [
        ['Locks', 'lock'],
        ['fencing', 'fencing'],
      ],
    ],
    ['in place of the host', []], // a term for contributors
  ])('%s', (text, expected) => {
    expect(found('en', text)).toEqual(expected);
    expect(
      createTermFinder('en')(text)
        .map((piece) => piece.text)
        .join(''),
    ).toBe(text);
  });

  test('中文: matches aliases in brackets, longest first', () => {
    expect(found('zh', 'Leader 收到多数派的预投票')).toEqual([
      ['Leader', 'Leader（领导者）'],
      ['多数派', '多数派（quorum）'],
      ['预投票', 'PreVote（预投票）'],
    ]);
  });

  test('中文: skips a term that is part of another word', () => {
    for (const text of ['先锁定答案', '写入相互冲突', '没有机器在监听']) expect(found('zh', text)).toEqual([]);
    expect(found('zh', '拿到锁，再压缩').map(([text]) => text)).toEqual(['锁', '压缩']);
  });

  test('中文: matches English terms only as whole words', () => {
    expect(found('zh', '在 terminal 里加 --lease，查看revision')).toEqual([['revision', 'revision（修订版本）']]);
  });
});

test.each(['en', 'zh'] as const)('a wrong clock affects the server log, and not the Raft log, in %s', async (language) => {
  const { headline } = await loadMessages(language);
  const titles = found(language, headline.why({ type: 'wallClock' }, false)).map(([, title]) => title);
  expect(titles.at(-1)).toBe({ en: 'server log', zh: '服务日志' }[language]);
});

test('attaches adjacent punctuation to a term exactly once', () => {
  const find = createTermFinder('en');
  for (const text of ['A quorum.', 'It resigns (CheckQuorum), then: leader/follower.', '(quorum)', 'No word at all (here).']) {
    const pieces = attachPunctuation(find(text));
    expect(pieces.map(({ before, text, after }) => `${before}${text}${after}`).join('')).toBe(text);
    for (const [i, { term }] of pieces.entries())
      if (term !== undefined) {
        expect(pieces[i - 1]?.text ?? '').not.toMatch(/\($/);
        expect(pieces[i + 1]?.text ?? '').not.toMatch(/^[).,:]/);
      }
  }
});
