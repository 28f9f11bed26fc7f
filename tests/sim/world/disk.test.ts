/** A disk merges its durable records, which changes neither its positions nor what a member boots from. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ZERO_ID } from '../../../src/base/index.ts';
import { type Entry, makeEntry } from '../../../src/engine/raft/index.ts';
import type { DiskRecord } from '../../../src/engine/server/index.ts';
import { cloneDisk, createDisk, diskCrash, diskRecords, diskSynced, diskWrite } from '../../../src/sim/environment/disk.ts';
import { scaled } from '../../scale.ts';

/** The log and the hard state that records leave. An entry replaces those from its index on. */
function contentsOf(records: readonly DiskRecord[]): string {
  const log: Entry[] = [];
  for (const record of records)
    if (record.type === 'entries') log.splice((record.entries[0]?.index ?? 1) - 1, log.length, ...record.entries);
  return JSON.stringify([log, records.findLast(({ type }) => type === 'hardState')]);
}

test('a crash leaves the synced log and hard state, in far fewer records', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 40, max: 300 }), fc.integer({ min: 0, max: 3 }), (overwriteEvery, lag) => {
      const disk = createDisk();
      const written: DiskRecord[] = [];
      let copy = { disk: cloneDisk(disk), length: 0 };
      for (let i = 1, index = 1; i <= 800; i++, index++) {
        if (i % overwriteEvery === 0) index -= 3;
        const records: DiskRecord[] = [
          { type: 'hardState', hardState: { term: i, vote: ZERO_ID, commit: 0 } },
          { type: 'entries', entries: [makeEntry(i, index, 'EntryNormal', '')] },
        ];
        written.push(...records);
        expect(diskWrite(disk, records, false)).toBe(written.length);
        diskSynced(disk, Math.max(0, written.length - 2 * lag));
        if (i === 300) copy = { disk: cloneDisk(disk), length: written.length };
      }
      diskCrash(disk);
      expect(disk.records.end).toBe(written.length - 2 * lag);
      expect(contentsOf(diskRecords(disk))).toBe(contentsOf(written.slice(0, disk.records.end)));
      expect(diskRecords(disk).length).toBeLessThan(written.length / 10);
      expect(contentsOf(diskRecords(copy.disk))).toBe(contentsOf(written.slice(0, copy.length)));
    }),
    { numRuns: scaled(10) },
  );
});
