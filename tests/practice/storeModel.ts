/**
 * etcd's documented data model, as a list of events from which every read is computed. It shares no code with the engine or the
 * generator, reads only the text of the commands, and throws on a command that it does not know or that etcd would refuse.
 */
import assert from 'node:assert/strict';

/** A command line, or the three lines of a txn. */
export type CommandText = string | readonly [compare: string, success: string, failure: string];

interface ModelEvent {
  readonly revision: number;
  readonly key: string;
  /** Undefined for a delete. */
  readonly value: string | undefined;
}

/** The fields have the names of a compare's targets. A missing key has no value, and its numbers are 0. */
type ModelKey = Pick<ModelEvent, 'key' | 'value'> & Readonly<Record<'version' | 'create' | 'mod', number>>;

export interface StoreModelResult {
  /** After each command. */
  readonly revisions: readonly number[];
  readonly gets: readonly (readonly ModelKey[] | 'compacted')[];
  readonly watches: readonly (readonly ModelEvent[] | 'compacted')[];
  readonly branches: readonly ('then' | 'else')[];
}

const COMMAND = /^(put|del|get|watch|compaction) (\S+)(?: (\w\S*))?( --prefix)?(?: --rev=([1-9]\d*))?$/;
const COMPARE = /^(value|version|create|mod)\("(.+)"\) = "(.*)"$/;

export function runStoreModel(startRevision: number, commands: readonly CommandText[]): StoreModelResult {
  const events: ModelEvent[] = [];
  const gets: (ModelKey[] | 'compacted')[] = [];
  const watches: (((event: ModelEvent) => boolean) | 'compacted')[] = [];
  const branches: ('then' | 'else')[] = [];
  let compactRevision = 0;
  const latest = () => events.at(-1)?.revision ?? startRevision;

  function run(line: string): void {
    const [, name, key = '', value, prefix, rev] = COMMAND.exec(line) ?? assert.fail(`unknown command: ${line}`);
    assert.equal(value !== undefined, name === 'put', line);
    const matches = (each: { key: string }) => (prefix ? each.key.startsWith(key) : each.key === key);
    const next = latest() + 1;
    if (name === 'put') {
      events.push({ revision: next, key, value });
    } else if (name === 'del') {
      for (const each of keysAt(events, latest()).filter(matches)) events.push({ revision: next, key: each.key, value: undefined });
    } else if (name === 'get') {
      const revision = Number(rev ?? latest());
      assert(revision < next, `future revision: ${line}`);
      gets.push(revision < compactRevision ? 'compacted' : keysAt(events, revision).filter(matches));
    } else if (name === 'watch') {
      const start = Number(rev ?? next);
      watches.push(start < compactRevision ? 'compacted' : (event) => event.revision >= start && matches(event));
    } else {
      assert(compactRevision < Number(key) && Number(key) < next, `compacted or future revision: ${line}`);
      assert(watches.length === 0, 'whether a compaction cancels an open watch depends on timing');
      compactRevision = Number(key);
    }
  }

  function isTrue(compare: string): boolean {
    const [, target = '', key = '', operand] = COMPARE.exec(compare) ?? assert.fail(`unknown compare: ${compare}`);
    const fields: Record<string, string | number | undefined> = keyAt(events, latest(), key);
    return fields[target]?.toString() === operand;
  }

  const revisions = commands.map((command) => {
    if (typeof command === 'string') {
      run(command);
    } else {
      const [compare, success, failure] = command;
      const succeeded = isTrue(compare);
      branches.push(succeeded ? 'then' : 'else');
      run(succeeded ? success : failure);
    }
    return latest();
  });
  return { revisions, gets, branches, watches: watches.map((watch) => (watch === 'compacted' ? watch : events.filter(watch))) };
}

/** Only the puts since the key's last delete count. */
function keyAt(events: readonly ModelEvent[], revision: number, key: string): ModelKey {
  const changes = events.filter((event) => event.key === key && event.revision <= revision);
  const puts = changes.slice(changes.map(({ value }) => value).lastIndexOf(undefined) + 1);
  return { key, value: puts.at(-1)?.value, version: puts.length, create: puts[0]?.revision ?? 0, mod: puts.at(-1)?.revision ?? 0 };
}

function keysAt(events: readonly ModelEvent[], revision: number): ModelKey[] {
  const keys = [...new Set(events.map(({ key }) => key))].sort();
  return keys.map((key) => keyAt(events, revision, key)).filter(({ version }) => version > 0);
}
