import { expect, test } from 'vitest';
import { findMentions } from '../../../../src/ui/regions/annotations/findMentions.ts';

const CONTENTS = {
  memberCount: 3,
  lastIndex: 12,
  keys: ['pet', 'n2', '/jobs/job3', '/svc/a', '/x/twin', '/y/twin', '/城市/北京'],
  clients: ['Alice', 'n', 'You', '应用', '你', 'a.b(', 'Alice Smith'].map((name, i) => ({ client: i + 1, name })),
};

test.each([
  ["n3 rejects n1's entry 11, and n3 waits.", ['n3: member 3', 'n1: member 1', 'entry 11: entry 11']],
  ['n4, n12, in1 and entry 13 do not exist.', []],
  [
    'Entries 2 to 4, and revisions 5 and 7',
    ['Entries 2 to 4: entry 2,entry 3,entry 4', 'revisions 5 and 7: revision 5,revision 7'],
  ],
  ['entries 11–999999999999', ['entries 11–999999999999: entry 11,entry 12']],
  ['It sends entry 4 to 2 followers, with mod_revision 3.', ['entry 4: entry 4']],
  ['`n2` is on n2.', ['`n2`: key n2,value n2', 'n2: member 2']],
  ['Type `put n2 x`, “get n1” or `pet`{prompt}.', []],
  ['A pet: `pet=cat`', ['`pet=cat`: key pet,value pet=cat']],
  ['job3 is a twin.', ['job3: key /jobs/job3,value /jobs/job3']],
  ['`a`', ['`a`: key /svc/a,value /svc/a']],
  ['You and ALICE, not Malice', ['ALICE: client 1']],
  ['Alice Smith and a.b(', ['Alice Smith: client 7', 'a.b(: client 6']],
  ["n1 isn't known to n.", ['n1: member 1', 'n: client 2']],
  ['你看n1把条目2到3发给n３', ['n1: member 1', '条目2到3: entry 2,entry 3', 'n３: member 3']],
  ['条目 3、4 和 2 个节点，第 5 个条目', ['条目 3、4: entry 3,entry 4', '第 5 个条目: entry 5']],
  ['应用在revision6读到北京', ['应用: client 4', 'revision6: revision 6', '北京: key /城市/北京,value /城市/北京']],
  ['它已应用这条写入', []],
])('the mentions of “%s”', (text, expected) => {
  expect(findMentions(text, CONTENTS).map(({ start, end, targets }) => `${text.slice(start, end)}: ${targets}`)).toEqual(expected);
});
