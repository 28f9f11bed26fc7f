/** Captures what trace rows omit: the contents of appended entries, and the effects of applied ones. It only reads the members. */

import type { KeyValue } from '../../engine/kv/index.ts';
import { type Entry, raftEntryAt } from '../../engine/raft/index.ts';
import type { HostProbe } from '../host/index.ts';
import { AppendRow } from '../run/rowFields.ts';
import type { Row } from '../run/trace.ts';

export interface AppliedContents {
  /** The changes of the row's last entries, each of which raised the revision. */
  readonly steps: readonly { readonly changes: readonly KeyValue[] }[];
  /** Undefined if the member had applied more entries by the time that the row was emitted. */
  readonly totals: { readonly compactRevision: number; readonly leaseCount: number } | undefined;
}

/** Members run ahead of the released rows, so contents wait here until their row is checked. */
export interface Contents {
  readonly appended: Map<Row, readonly (Entry | undefined)[]>;
  readonly applied: Map<Row, AppliedContents>;
  /** The messages of the exceptions that ended each member's processes, by ordinal. */
  readonly exceptions: Map<number, string[]>;
}

export function createContents(): Contents {
  return { appended: new Map(), applied: new Map(), exceptions: new Map() };
}

export function probeOf(contents: Contents): HostProbe {
  return {
    onAppend(row, { raft }) {
      const entries: (Entry | undefined)[] = [];
      for (let i = 0; i < AppendRow.count(row); i++) entries.push(raftEntryAt(raft, row.index + i));
      contents.appended.set(row, entries);
    },
    onApply(row, { appliedIndex, kv, leases }, steps) {
      const isLast = row.index === appliedIndex;
      const totals = isLast ? { compactRevision: kv.compactRevision, leaseCount: leases.byId.size } : undefined;
      contents.applied.set(row, { steps, totals });
    },
    onThrown(member, message) {
      contents.exceptions.set(member, [...(contents.exceptions.get(member) ?? []), message]);
    },
  };
}

/** Removes and returns a row's contents. Undefined if the row was emitted before the probe was attached. */
export function takeContents<T>(map: Map<Row, T>, row: Row): T | undefined {
  const contents = map.get(row);
  map.delete(row);
  return contents;
}
