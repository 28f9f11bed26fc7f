/** The exercises on the store: an example of each misconception, their charts, and ways to answer without thinking. */
import { describe, expect, it } from 'vitest';
import { describeStoreOutcome } from '../../src/i18n/formatStoreExercise.ts';
import { ENGLISH } from '../../src/i18n/index.ts';
import {
  generateExercise,
  STORE_KINDS,
  type StoreExercise,
  type StoreMisconception,
  type StoreOutcome,
  type TxnCommand,
} from '../../src/practice/index.ts';
import { MISCONCEPTIONS } from '../../src/practice/store/misconceptions.ts';
import { predictOutcomes } from '../../src/practice/store/mistakenStore.ts';
import { runCommands } from '../../src/practice/store/runCommands.ts';
import type { StoreCommand } from '../../src/practice/store/storeQuestion.ts';
import { buildStoreChart } from '../../src/view/index.ts';
import { scaled } from '../scale.ts';

const COUNT = scaled(200);

/** Metadata is "version create_revision mod_revision". `txn mod 2` compares the key a, and puts it. */
const EXAMPLES: Record<StoreMisconception, readonly [kind: StoreExercise['kind'], commands: string, right: string, wrong: string]> =
  {
    revisionPerKey: ['keyMetadata', 'put b x; put a x; get a', '1 3 3', '1 2 2'],
    getAddsRevision: ['keyMetadata', 'put a x; get a; put a y; get a', '2 2 3', '2 2 4'],
    deleteAddsNoRevision: ['keyMetadata', 'put b x; del b; put a x; get a', '1 4 4', '1 3 3'],
    emptyDeleteCounts: ['keyMetadata', 'del b; put a x; get a', '1 2 2', '1 3 3'],
    revisionPerDeletedKey: ['keyMetadata', 'put b x; put bb x; del b --prefix; put a x; get a', '1 5 5', '1 6 6'],
    sameValueIsIgnored: ['keyMetadata', 'put a x; put a x; get a', '2 2 3', '1 2 2'],
    deleteKeepsMetadata: ['keyMetadata', 'put a x; del a; put a y; get a', '1 4 4', '2 2 4'],
    putResetsCreate: ['keyMetadata', 'put a x; put a y; get a', '2 2 3', '2 3 3'],
    versionCountsUpdates: ['keyMetadata', 'put a x; get a', '1 2 2', '0 2 2'],
    versionIsRevision: ['keyMetadata', 'put a x; get a', '1 2 2', '2 2 2'],
    keyIsPrefix: ['get', 'put a/b x; get a/', '', 'x'],
    prefixIsDirectory: ['get', 'put ab y; put a/b x; get a --prefix', 'x y', 'x'],
    compactionIsInclusive: ['get', 'put a x; put a y; compaction 2; get a --rev=2', 'x', 'compacted'],
    compactionDropsAllHistory: ['get', 'put a x; put a y; put a z; compaction 2; get a --rev=3', 'y', 'compacted'],
    compactedIsSkipped: ['watch', 'put a x; put a y; compaction 3; watch a --rev=2', 'compacted', 'y'],
    compactedIsReadable: ['get', 'put a x; put b y; compaction 3; get a --rev=2', 'compacted', 'x'],
    compactionDropsOldKeys: ['get', 'put a x; put b y; compaction 3; get a', 'x', ''],
    getIsBeforeRevision: ['get', 'put a x; put a y; get a --rev=3', 'y', 'x'],
    getIsOnlyRevision: ['get', 'put a x; put b y; get a --rev=3', 'x', ''],
    getIsSinceRevision: ['get', 'put a x; put a y; get a --rev=2', 'x', 'y'],
    getListsVersions: ['get', 'put a x; put a y; get a', 'y', 'x y'],
    deleteErasesHistory: ['get', 'put a x; del a; get a --rev=2', 'x', ''],
    deleteAwaitsCompaction: ['get', 'put a x; del a; get a', '', 'x'],
    watchSendsCurrent: ['watch', 'put a x; put a y; watch a; put a z', 'z', 'y z'],
    watchReplaysAll: ['watch', 'put a x; put a y; watch a; put a z', 'z', 'x y z'],
    watchIsAfterRevision: ['watch', 'put a x; put a y; watch a --rev=2; put a z', 'x y z', 'y z'],
    watchSkipsHistory: ['watch', 'put a x; put a y; watch a --rev=2; put a z', 'x y z', 'z'],
    watchSendsLatest: ['watch', 'watch a; put a x; put a y', 'x y', 'y'],
    watchSkipsDeletes: ['watch', 'watch a; put a x; del a', 'x DELETE', 'x'],
    watchFiresOnce: ['watch', 'watch a; put a x; put a y', 'x y', 'x'],
    absentKeyFails: ['txn', 'txn create 0; txn create 0', 'true false', 'false false'],
    valueDetectsWrites: ['txn', 'put a x; put a y; put a x; txn value x; txn value x', 'true false', 'false false'],
    sharedSnapshot: ['txn', 'put a x; txn mod 2; txn mod 2', 'true false', 'true true'],
    oldStateMatches: ['txn', 'put a x; put a y; txn mod 2; txn version 1', 'false false', 'true true'],
    firstTxnWins: ['txn', 'put a x; put a y; txn mod 2; txn mod 3', 'false true', 'true false'],
    lastTxnWins: ['txn', 'put a x; txn version 1; txn version 1', 'true false', 'false true'],
    raceFailsBoth: ['txn', 'put a x; txn create 2; txn create 2', 'true true', 'false false'],
  };

function parse(line: string): StoreCommand {
  const [type, key = '', value = ''] = line.split(' ');
  if (type === 'put') return { type, key, value };
  if (type === 'del' || type === 'get' || type === 'watch')
    return { type, key, isPrefix: value === '--prefix', revision: Number(value.split('=')[1] ?? 0) };
  if (type === 'compaction') return { type, revision: Number(key) };
  const target = key as TxnCommand['target']; // as written in the examples
  return { type: 'txn', target, key: 'a', operand: value, success: { type: 'put', key: 'a', value: 'new' } };
}

function summaryOf(outcome: StoreOutcome | undefined): string | undefined {
  if (outcome?.type === 'metadata') return `${outcome.version} ${outcome.createRevision} ${outcome.modRevision}`;
  if (outcome?.type === 'branches') return outcome.succeeded.join(' ');
  return outcome && 'items' in outcome ? outcome.items.map(({ value }) => value ?? 'DELETE').join(' ') : outcome?.type;
}

it.each([...new Set(Object.values(MISCONCEPTIONS).flat())])('%s leads to its wrong answer', (misconception) => {
  const [kind, lines, right, wrong] = EXAMPLES[misconception];
  const commands = lines.split('; ').map(parse);
  expect(summaryOf(runCommands(commands).outcomes[kind])).toBe(right);
  expect(summaryOf(predictOutcomes(commands, [misconception])[kind])).toBe(wrong);
});

const textOf = (outcome: StoreOutcome) => describeStoreOutcome(ENGLISH, outcome).text;
const partsOf = (outcome: StoreOutcome) => textOf(outcome).split(', ');
const itemCountOf = (outcome: StoreOutcome) => ('items' in outcome ? outcome.items.length : 0);
const sumOf = (outcome: StoreOutcome) =>
  outcome.type === 'metadata' ? outcome.version + outcome.createRevision + outcome.modRevision : 0;

/** Whether the numbers contradict each other, whatever the commands were. */
function isImpossible(outcome: StoreOutcome): boolean {
  if (outcome.type !== 'metadata') return false;
  const updates = outcome.version - 1;
  const laterRevisions = outcome.modRevision - outcome.createRevision;
  return updates > laterRevisions || updates < Math.min(1, laterRevisions);
}

/** A guesser sorts the options by one of these, and always takes the same rank. */
const MEASURES: Record<string, (option: StoreOutcome, all: readonly StoreOutcome[]) => number> = {
  position: () => 0,
  length: (option) => textOf(option).length,
  items: itemCountOf,
  errorThenItems: (option) => (option.type === 'compacted' ? 9 : itemCountOf(option)),
  sum: sumOf,
  largestPossible: (option) => (isImpossible(option) ? 0 : sumOf(option)),
  smallestPossible: (option) => (isImpossible(option) ? 99 : sumOf(option)),
  similarity: (option, all) =>
    all.flatMap(partsOf).filter((part) => partsOf(option).includes(part)).length / partsOf(option).length,
};

function bestShare(labels: readonly unknown[]): number {
  return Math.max(...[...new Set(labels)].map((label) => labels.filter((each) => each === label).length)) / labels.length;
}

describe.each(STORE_KINDS)('%s', (kind) => {
  const sample = Array.from({ length: COUNT }, (_, seed) => generateExercise(kind, seed)).filter((each) => 'store' in each);

  it('cannot be passed by always choosing the same text, position or rank', () => {
    expect(bestShare(sample.map(({ options, answer }) => options.map(textOf)[answer]))).toBeLessThan(0.5);
    for (const [name, measure] of Object.entries(MEASURES)) {
      const ranks = sample.map(({ options, answer }) =>
        options
          .toSorted((a, b) => measure(a, options) - measure(b, options))
          .findIndex((option) => options.indexOf(option) === answer),
      );
      expect(bestShare(ranks), name).toBeLessThan(0.5);
    }
  });

  it('seldom repeats a question, and uses every misconception', () => {
    expect(new Set(sample.map(({ question }) => JSON.stringify(question))).size).toBeGreaterThan(0.9 * COUNT);
    expect(new Set(sample.flatMap(({ misconceptions }) => misconceptions.flat()))).toEqual(new Set(MISCONCEPTIONS[kind]));
  });

  it('has four different options, each of which follows from its misconceptions', () => {
    for (const { question, options, misconceptions } of sample) {
      expect(new Set(options.map(textOf)).size).toBe(4);
      expect(misconceptions.map((each) => predictOutcomes(question.commands, each)[kind])).toEqual(options);
    }
  });

  it('draws the answer on a chart of three keys and six revisions', () => {
    for (const { store, options, answer } of sample) {
      // It reaches the page as a copy.
      const charts = store.overlays.map((overlays) =>
        buildStoreChart(structuredClone(store.kv), { rows: 3, columns: 6 }, overlays),
      );
      expect(charts.every(({ rowCount, columns }) => rowCount <= 3 && columns[0]?.revision === 2)).toBe(true);
      const marked = charts
        .flatMap(({ rows }) => rows.flatMap(({ bars }) => bars))
        .filter((bar) => bar.emphasis || bar.dots.length > 0);
      const valuesOf = (bars: typeof marked) => bars.map(({ value }) => value || 'DELETE');
      const drawn = {
        keyMetadata: marked.flatMap(({ version, createRevision, from }) => [version, createRevision, from]),
        get: valuesOf(marked),
        watch: valuesOf(marked.toSorted((a, b) => a.from - b.from)),
        txn: charts.map(({ request }) => request?.compares[0]?.found && request.compares[0].holds),
      };
      expect(charts[0]?.request?.state === 'failed' ? 'compacted' : drawn[kind].join(' ')).toBe(summaryOf(options[answer]));
    }
  });
});
