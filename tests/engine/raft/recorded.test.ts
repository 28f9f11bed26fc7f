/**
 * Replays recordings of the real etcd-io/raft through the engine and compares all output, including log lines. Upstream's own data
 * files are not in this repository; `npm run conformance -- FOLDER` runs those from a clone of etcd-io/raft.
 */
import { dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkDataFile, listDataFiles } from '../../../src/cli/conformance/runTestFiles.ts';

const RECORDED = 'tests/recorded/raft';

describe('scripts of whole clusters', () => {
  const files = listDataFiles(RECORDED).filter((file) => dirname(file) === RECORDED);

  test('there are 160 of them', () => {
    expect(files.length).toBeGreaterThanOrEqual(160);
  });

  test.each(files)('%s', expectSameAnswers);
});

describe('scenes', () => {
  test.each(listDataFiles(`${RECORDED}/scenes`))('%s', expectSameAnswers);
});

describe('quorums and conf changes', () => {
  test.each(listDataFiles(`${RECORDED}/quorum`))('TestDataDriven, TestDescribe: %s', expectSameAnswers);
  test.each(listDataFiles(`${RECORDED}/confchange`))('TestConfChangeDataDriven: %s', expectSameAnswers);
});

function expectSameAnswers(file: string): void {
  const difference = checkDataFile(file);
  if (difference === undefined) return;
  const { directive, actual } = difference;
  expect(actual, `${file}:${directive.line}: ${directive.command}`).toBe(directive.expected);
}
