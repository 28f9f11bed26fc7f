/**
 * Parser for version 1 of the keep file: a line with the scenario, then a member's disk records as JSON. It has no checksums, so
 * damage is found only where it breaks the structure: the JSON, the sequence of indexes and terms, an entry's size or its encoding.
 */
import { decodeConfChange, type Entry, makeEntry } from '../../engine/raft/index.ts';
import { type DiskRecord, decodeClusterCommand, decodeCommand, findInvalidPath } from '../../engine/server/index.ts';
import { assertScenario, initialDiskRecords, type Scenario } from '../../sim/index.ts';
import type { KeepParser } from './keepFormat.ts';
import type { SnapshotRecord } from './rebuildStore.ts';

/** Throws if the header is damaged. */
export function createVersion1Parser(header: string): KeepParser {
  const { scenario, initialSnapshot } = parseHeader(header);
  let base = initialSnapshot;
  let isFirstRecord = true;
  const entries: Entry[] = [];

  function addEntry(entry: Entry): void {
    const last = entries.at(-1) ?? base?.snapshot ?? { index: 0, term: 0 };
    if (!isIntact(entry)) throw new Error(`entry ${last.index + 1} is malformed`);
    if (entry.index !== last.index + 1) throw new Error(`expected entry ${last.index + 1}, found entry ${entry.index}`);
    if (entry.term < last.term) throw new Error(`entry ${entry.index} has a lower term than the entry before it`);
    entries.push(entry);
  }

  return {
    writtenLines: 1,
    add(line) {
      const record = parseJson<DiskRecord>(line);
      if (record === undefined) throw new Error('not valid JSON');
      if (record?.type === 'entries' && Array.isArray(record.entries)) for (const entry of record.entries) addEntry(entry);
      else if (record?.type === 'snapshot' && isFirstRecord) base = checkSnapshot(record);
      else throw new Error('not a list of entries');
      isFirstRecord = false;
    },
    isTorn(line) {
      // A snapshot was never appended, and a complete record followed by one more character has a damaged newline.
      return !line.startsWith('{"type":"s') && parseJson(line) === undefined && parseJson(line.slice(0, -1)) === undefined;
    },
    finish: () => ({ scenario, base, entries }),
  };
}

/** @returns undefined if the text is not JSON. The caller must check that the value is a `T`. */
function parseJson<T>(text: string): T | null | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function parseHeader(header: string): { readonly scenario: Scenario; readonly initialSnapshot: SnapshotRecord | undefined } {
  try {
    const { scenario }: { scenario: Scenario } = JSON.parse(header); // the next two lines throw unless it is one
    assertScenario(scenario);
    return { scenario, initialSnapshot: initialDiskRecords(scenario)[0]?.find((record) => record.type === 'snapshot') };
  } catch {
    throw new Error('the header is malformed');
  }
}

function checkSnapshot(record: SnapshotRecord): SnapshotRecord {
  const hasPosition = Number.isSafeInteger(record.snapshot?.index) && Number.isSafeInteger(record.snapshot.term);
  const problem = hasPosition ? findInvalidPath(record.state) : 'its index';
  if (problem !== undefined) throw new Error(`the snapshot is malformed at ${problem === '' ? 'its state' : problem}`);
  return record;
}

function isIntact(entry: Entry): boolean {
  try {
    const { term, index, type, data, encodedSize } = entry;
    if (!Number.isSafeInteger(term) || !Number.isSafeInteger(index)) return false;
    if (data !== undefined && (typeof data !== 'string' || /[^\0-\xff]/.test(data))) return false;
    if (![true, false].some((writesType) => makeEntry(term, index, type, data, writesType).encodedSize === encodedSize))
      return false;
    // The decoders throw on malformed data.
    if (type === 'EntryConfChange' || type === 'EntryConfChangeV2') decodeConfChange(entry);
    else if (type !== 'EntryNormal') return false;
    else if (data !== undefined && data !== '' && decodeClusterCommand(data) === undefined) decodeCommand(data);
    return true;
  } catch {
    return false;
  }
}
