/** Figures as people type and paste them. */
import { expect, it } from 'vitest';
import { below, createPrng, pick } from '../../src/base/index.ts';
import { FIGURE_7, type Figure, formatFigure, parseFigure } from '../../src/figures/index.ts';

const logs = [[1, 1, 2], [1], []];
const names = ['S1', 'S2', 'S3'];

it.each<[string, Figure]>([
  ['1 1 2\n1\n-', { logs }],
  ['1,1,2/1/-', { logs }],
  ['\ufeff1, 1 , 2,\r\n  1\r\n—\r\n\r\n', { logs }],
  ['１，１、２／１／－', { logs }],
  ['[1, 1, 2]\n[1]\n[]', { logs }],
  ['1\t1\t2\n1\t\t\n-\t-\t-', { logs }],
  ['1 \t 1\u3000\u00a02/1 - -/-', { logs }],
  ['S1: 1 1 2\nS2：1\nS3:', { logs, names }],
  ['index\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t\t\nS3\t\t\t', { logs, names }],
  ['| Server | 1 | 2 | 3 |\n|:--|---|---|--:|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | | |\n| S3 | - | | |', { logs, names }],
  ['|   | 1 | 2 | 3 |\r\n| --- | --- | --- | --- |\r\n|S1|1|1|2|\r\n|S2|1|||\r\n|S3||||\r\n', { logs, names }],
  ['| | 1 | 2 | 3 |\n|:-|:-:|-|-|\n|1|1|2|\n|1|\n|-|', { logs }],
  ['S1:\nS2: 1', { logs: [[], [1]], names: ['S1', 'S2'] }],
  ['idx: 1 2 3\n1 1 2\n1\n-\ncurrent_term: 4', { logs, term: 4 }],
  ['Server 1\t1\t2\nServer 2\t1', { logs: [[1, 2], [1]], names: ['Server 1', 'Server 2'] }],
  ['S1,1,1,2\nS2,1,,\nS3,,,', { logs, names }],
  ['S1 1 1 2 / S2 1 / S3 -', { logs, names }],
  ['(a) 1 1 2\nServer 2: 1\n节点三：-', { logs, names: ['a', 'Server 2', '节点三'] }],
  ['当前任期：４\n1 1 2/1/-', { logs, term: 4 }],
  ['1(x: 1/2) 1 2 （put(y, 3)）', { logs: [[1, 1, 2]], commands: [['x: 1/2', '', 'put(y, 3)']] }],
  ['Scenario 2:\nslot: 1 2 3\n=====\nS1: 1 1 2\n\nS2: 1\n\nS3: (empty)', { logs, names }],
  ['```text\n// S1: 1 1 2 (leader)\n// S2: 1 <- follower\n// S3: - (follower)\n```', { logs, names }],
  ['- 槽位：1 2 3\n- S1: T1 T1 T2\n- S2: T1 _ _\n- S3: 空', { logs, names }],
  ['S1 = [1][1][2]; S2 = {1}; S3 = [];', { logs, names }],
  ['S1;1;1;2\nS2;1;;\nS3;;;', { logs, names }],
  ['"S1","1","1","2"\n"S2","1","",""\n"S3","","",""', { logs, names }],
  ['node | 1 | 2 | 3\n-|-|-|-\nS1 | 1 | 1 | 2\nS2 | 1\nS3 |', { logs, names }],
  ['+---+---+---+\n| 1 | 1 | 2 |\n+---+---+---+\n│ 1 │\n└───┘\n-', { logs }],
  ['[\n  [1, 1, 2],\n  [1],\n  []\n]\n', { logs }],
  ['1 2 3\n1 2\n1', { logs: [[1, 2, 3], [1, 2], [1]] }],
  [
    'Node 1 (leader): 1 2\nfollower: 1\nfollower: 1',
    { logs: [[1, 2], [1], [1]], names: ['Node 1 (leader)', 'follower', 'follower'] },
  ],
  ['a: 1 / 1 1 / -', { logs: [[1], [1, 1], []], names: ['a', '', ''] }],
  ['S1,1,,\nS2,？,,\nS3 ?', { logs: [[1], [], []], unknown: [false, true, true], names }],
  ['[null, [1], null]', { logs: [[], [1], []], unknown: [true, false, true] }],
  ['Ann: 1 2\nBo: 1\n1 1', { logs: [[1, 2], [1], [1, 1]], names: ['Ann', 'Bo', ''] }],
  ['\\Total: 1 2(leader)', { logs: [[1, 2]], names: ['Total'], commands: [['', 'leader']] }],
])('reads %j', (text, figure) => {
  expect(parseFigure(text)).toEqual({ ok: true, value: figure });
});

it.each([
  [' \n', 'noRows', 1],
  ['1//2', 'emptyRow', 2],
  ['1\n\n2', 'emptyRow', 2],
  ['1/1 x', 'notATerm', 2],
  ['0', 'notATerm', 1],
  ['1 -2', 'notATerm', 1],
  ['1.5', 'notATerm', 1],
  ['1²', 'notATerm', 1],
  ['1000000', 'notATerm', 1],
  ['1 1; 1 2', 'notATerm', 1],
  ['Server 1 1 2', 'notATerm', 1],
  ['1 1 2 S2: 1', 'notATerm', 1],
  ['S1 1 1 S2: 1', 'notATerm', 1],
  ['S1: 1 1 S2: 1', 'notATerm', 1],
  ['(1,1,2)', 'notATerm', 1],
  ['1,001', 'notATerm', 1],
  ['\t1\t2\t3\nS1\t1\t1\t2', 'ambiguousHeading', 1],
  ['    1 2 3\nS1: 1 1 2', 'ambiguousHeading', 1],
  ['Server,1,2,3\nS1,1,1,2', 'ambiguousHeading', 1],
  ['节点\t1\t2\nS1\t1\t1', 'ambiguousHeading', 1],
  ['Logs:\nS1: 1 1', 'loneName', 1],
  ['日志：\n1 1', 'loneName', 1],
  ['10 11 12\nS1: 3 3 4\nS2: 3', 'ambiguousHeading', 1],
  ['| node | 4 | 5 |\n|-|-|-|\n| a | 1 | 1 |', 'ambiguousHeading', 1],
  ['1 2 3\n-----\n1 1 2\n1', 'ambiguousHeading', 1],
  ['\t1\t2\n1\t1\t1\n2\t1', 'ambiguousHeading', 1],
  ['Column: 1 2 3\nS1: 1 1 2\nS2: 1', 'ambiguousHeading', 1],
  ['a: 1 1 2\nb: 1\n1 2 3', 'ambiguousHeading', 3],
  ['1 1\n---\n1', 'ambiguousRule', 2],
  ['(c)\nS1: 1 1\nS2: 1', 'loneName', 1],
  ['a:\n1 1\nb:\n1', 'loneName', 1],
  ['Case 1:\na: 1\nCase 2:\nb: 1', 'loneName', 3],
  ['a: 1 1\nb: 1\nnextIndex: 3 2', 'notAMember', 3],
  ['a,1,1\nb,1,\nTotal,2,1', 'notAMember', 3],
  ['Ann,1,3\nBo,1,3\nSumme,2,6', 'notAMember', 3],
  ['a: 1 1\nb: 1\nnext: 3 2', 'notAMember', 3],
  ['Points: 10\na: 1 1\nb: 1', 'notAMember', 1],
  ['a: 1\nb, c: 1 1', 'severalMembers', 2],
  ['n1: 1\nn2-n5: 1 1', 'severalMembers', 2],
  ['n1: 1\nn2/n3: 1 1', 'severalMembers', 2],
  ['a: 1\nb: 1\n\na: 1 2', 'repeatedName', 4],
  ['a: 1 1 1\n   4 4\nb: 1', 'unnamedRow', 2],
  ['a\t1\t1\nb\t1\n\t1\t1', 'unnamedRow', 3],
  ['a: 1\n- - - -\nb: 1', 'unnamedRow', 2],
  ['index,1,2\n1,1,1\n2,1,', 'numberedMembers', 2],
  ['a: 1/1 1/2\nb: 1/1', 'indexedEntries', 1],
  ['1/1 1/2\n1/1', 'indexedEntries', 1],
  ['"1 1","1"', 'notATerm', 1],
  ['1(t1) 2(t1)\n1(t1)', 'indexedEntries', 1],
  ['a: 1\n// b: 1', 'commentedRow', 2],
  ['a: 1 1 (crashed)', 'notATerm', 1],
  ['| a | 3 | 1 1 2 |', 'notATerm', 1],
  ['a: [1,1][2,1]', 'notATerm', 1],
  ['1 ? 2', 'notATerm', 1],
  ['? 2', 'notATerm', 1],
  ['1;1;2', 'notATerm', 1],
  ['index: 4 5 6\n1 1 2', 'badHeading', 1],
  ['1\t1\n\t\n', 'emptyRow', 2],
  ['S1,1,1\n,,\n', 'emptyRow', 2],
  ['S1\t\t1\t2', 'missingEntry', 1],
  ['| S1 | | 1 |', 'missingEntry', 1],
  ['1,,2', 'missingEntry', 1],
  ['1\t\t2', 'missingEntry', 1],
  ['1 - 2', 'missingEntry', 1],
  ['1(x 2', 'unclosedCommand', 1],
  ['term: 1 1 2', 'badCurrentTerm', 1],
  ['1/term=2/term=3', 'badCurrentTerm', 3],
  ['1\n'.repeat(10), 'tooManyMembers', 10],
  [`1/${'1 '.repeat(31)}`, 'tooManyEntries', 2],
])('refuses %j', (text, code, row) => {
  expect(parseFigure(text)).toMatchObject({ ok: false, error: { code, row } });
});

it('reads back what it writes, with any names and commands', () => {
  const prng = createPrng(1, 'texts');
  const pieces = [
    ...'a1:：/／()（）\\＼,-[]|节',
    '😀',
    'x y',
    '1 2',
    'a\nb',
    'term',
    'index',
    ...';="#*',
    'total',
    'leader',
    '//',
    '---',
  ];
  const text = () => Array.from({ length: 1 + below(prng, 3) }, () => pick(prng, pieces)).join('');
  const random = Array.from({ length: 500 }, () => ({
    logs,
    names: logs.map(text),
    commands: logs.map((log) => log.map(text)),
  }));
  for (const figure of [
    FIGURE_7,
    { logs: [[], [1]], unknown: [true, false] },
    { logs: [[1, 2], [1]], names: ['', 'b'] },
    { logs: new Array(9).fill(new Array(30).fill(7)) },
    ...random,
  ]) {
    expect(parseFigure(formatFigure(figure))).toEqual({ ok: true, value: figure });
  }
});
