/** The questions and options of the exercises on the store, and their commands in etcdctl's syntax. Keys and values are ASCII. */

export interface KeySelector {
  readonly key: string;
  readonly isPrefix: boolean;
}

export type WriteCommand =
  { readonly type: 'put'; readonly key: string; readonly value: string } | ({ readonly type: 'del' } & KeySelector);

export interface ReadCommand extends KeySelector {
  readonly type: 'get' | 'watch';
  /** `--rev`; 0 = none. */
  readonly revision: number;
}

/** If `target(key) = operand`, it runs `success`. Otherwise it gets the key. */
export interface TxnCommand {
  readonly type: 'txn';
  readonly target: 'value' | 'version' | 'create' | 'mod';
  readonly key: string;
  readonly operand: string;
  readonly success: WriteCommand;
}

export type StoreCommand = WriteCommand | ReadCommand | TxnCommand | { readonly type: 'compaction'; readonly revision: number };

export interface StoreQuestion {
  /** Applied in this order to an empty store at revision 1. The question is about the watch, the two txns, or else the last get. */
  readonly commands: readonly StoreCommand[];
  /** The store's revision after each of the first commands, as far as the student is told. */
  readonly revisions: readonly number[];
}

export interface KeyMetadata {
  readonly version: number;
  readonly createRevision: number;
  readonly modRevision: number;
}

/** A key that a get returns, or an event of a watch. A DELETE event has no value. */
export interface KeyAndValue {
  readonly key: string;
  readonly value?: string | undefined;
}

export type StoreOutcome =
  | ({ readonly type: 'metadata' } & KeyMetadata)
  | { readonly type: 'keys' | 'events'; readonly items: readonly KeyAndValue[] }
  | { readonly type: 'compacted' }
  | { readonly type: 'branches'; readonly succeeded: readonly boolean[] };

/** The results of the commands. The engine and the misconceptions each fill one in. */
export interface StoreOutcomes {
  /** Of the first key that the last get returned. */
  keyMetadata?: StoreOutcome | undefined;
  get?: StoreOutcome;
  watch?: StoreOutcome;
  txn?: StoreOutcome;
}

export function getCommand(key: string): ReadCommand {
  return { type: 'get', key, isPrefix: false, revision: 0 };
}

/** etcdctl reads the rest of a txn from standard input: {@link txnLines}. */
export function commandLine(command: StoreCommand): string {
  if (command.type === 'txn') return 'txn';
  if (command.type === 'put') return `put ${command.key} ${command.value}`;
  if (command.type === 'compaction') return `compaction ${command.revision}`;
  const revision = command.type !== 'del' && command.revision > 0 ? ` --rev=${command.revision}` : '';
  return `${command.type} ${command.key}${command.isPrefix ? ' --prefix' : ''}${revision}`;
}

export function txnLines({
  target,
  key,
  operand,
  success,
}: TxnCommand): readonly [compare: string, success: string, failure: string] {
  return [`${target}("${key}") = "${operand}"`, commandLine(success), commandLine(getCommand(key))];
}
