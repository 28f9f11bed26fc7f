/** The summary of a status table, and the count of hidden columns. */
import { expect, it } from 'vitest';
import { renderTable } from '../../../../src/console/print/printTable.ts';
import { importLines } from '../../../../src/ui/persistence/importExport/consoleLines.ts';
import { columnsOutside, groupTables, summarizeStatus } from '../../../../src/ui/regions/console/output/outputTables.ts';

const linesOf = (text: string) =>
  importLines(
    text.split('\n').map((out) => ({ at: 0, out })),
    1,
  ).lines;

it('summarizes a status table with one row for each member, and no other table', () => {
  const errors = 'memberID:10276657743932975437 alarm:NOSPACE';
  const status = renderTable(
    ['ENDPOINT', 'ID', 'DB SIZE', 'IS LEADER', 'RAFT TERM', 'RAFT INDEX', 'ERRORS'],
    [
      ['n1:2379', 'a', '20 kB', 'false', '2', '8', errors],
      ['n2:2379', 'b', '25 kB', 'true', '2', '9', ''],
    ],
  );
  const tables = groupTables(linesOf(status + renderTable(['ENDPOINT'], [['n1:2379']]))).filter((group) => Array.isArray(group));
  expect(tables.map(summarizeStatus)).toMatchObject([
    {
      omittedColumnCount: 1,
      rows: [
        { cells: ['n1:2379', 'false', '2', '8', '20 kB'], isLeader: false, errors },
        { cells: ['n2:2379', 'true', '2', '9', '25 kB'], isLeader: true, errors: '' },
      ],
    },
    undefined,
  ]);
});

it('counts the columns that are not wholly in view', () => {
  expect(columnsOutside('+---+---+---+', 0, 13)).toEqual({ left: 0, right: 0 });
  expect(columnsOutside('| a | b | c |', 3, 7)).toEqual({ left: 1, right: 2 });
});
