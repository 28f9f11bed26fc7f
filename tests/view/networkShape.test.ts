/** The shape of a network, from its cut links. changes/everyNetwork.test.ts checks that every shape implies exactly its cuts. */
import { expect, test } from 'vitest';
import { linkTable, ordinalsUpTo } from '../../src/sim/index.ts';
import { type NetworkShape, networkShape } from '../../src/view/index.ts';

/** `12-34` cuts both directions between two groups, and `12>34` only one. */
function cutTable(text: string): readonly boolean[] {
  return linkTable((from, to) => new RegExp(`${from}\\d*[->]\\d*${to}|${to}\\d*-\\d*${from}`).test(text));
}

test.each<[number, string, Partial<NetworkShape>]>([
  [5, '', { type: 'links' }],
  [3, '123-4', { type: 'links' }],
  [
    5,
    '14-235',
    {
      type: 'groups',
      groups: [
        [1, 4],
        [2, 3, 5],
      ],
    },
  ],
  [5, '12-345 34-5 3>4', { type: 'groups', groups: [[1, 2], [3, 4], [5]], otherCuts: [[3, 4]] }],
  [
    5,
    '12-45 3-5',
    {
      type: 'joinedByLink',
      sides: [
        [1, 2, 3],
        [4, 5],
      ],
      link: [3, 4],
    },
  ],
  [
    5,
    '13-45',
    {
      type: 'joinedByMember',
      sides: [
        [1, 3],
        [4, 5],
      ],
      member: 2,
    },
  ],
  [3, '1-3', { type: 'joinedByMember', sides: [[1], [3]], member: 2 }],
  [5, '1245>3', { type: 'oneWay', member: 3, canOnly: 'send' }],
  [5, '3>1245 1>2', { type: 'oneWay', member: 3, canOnly: 'receive', otherCuts: [[1, 2]] }],
  [
    5,
    '1>2 4>3',
    {
      type: 'links',
      otherCuts: [
        [1, 2],
        [4, 3],
      ],
    },
  ],
])('%i members with the cuts "%s"', (members, cuts, shape) => {
  expect(networkShape(cutTable(cuts), ordinalsUpTo(members))).toEqual({ otherCuts: [], ...shape });
});
