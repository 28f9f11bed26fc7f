/** Predicts what commands return according to a student with some misconceptions. With none, it agrees with the engine. */
import type { StoreMisconception } from './misconceptions.ts';
import type {
  KeyAndValue,
  KeyMetadata,
  KeySelector,
  ReadCommand,
  StoreCommand,
  StoreOutcome,
  StoreOutcomes,
  TxnCommand,
  WriteCommand,
} from './storeQuestion.ts';

type KeyChange = KeyAndValue & KeyMetadata;

interface MistakenStore {
  readonly believes: (misconception: StoreMisconception) => boolean;
  readonly changes: KeyChange[];
  revision: number;
  /** 0 = none. */
  compactRevision: number;
}

export function predictOutcomes(commands: readonly StoreCommand[], misconceptions: readonly StoreMisconception[]): StoreOutcomes {
  const store: MistakenStore = { believes: (each) => misconceptions.includes(each), changes: [], revision: 1, compactRevision: 0 };
  const outcomes: StoreOutcomes = {};
  let watch: { readonly command: ReadCommand; readonly openedAt: number } | undefined;
  for (const command of commands) {
    if (command.type === 'put' || command.type === 'del') write(store, command);
    else if (command.type === 'compaction') store.compactRevision = command.revision;
    else if (command.type === 'watch') watch = { command, openedAt: store.revision };
    else if (command.type === 'get') {
      const found = get(store, command);
      outcomes.get = listOutcome('keys', found);
      outcomes.keyMetadata = found?.[0] && metadataOf(store, found[0]);
      if (store.believes('getAddsRevision')) store.revision++;
    }
  }
  if (watch !== undefined) outcomes.watch = listOutcome('events', eventsOf(store, watch.command, watch.openedAt));
  // The txns are the last commands.
  const txns = commands.filter((command) => command.type === 'txn');
  return { ...outcomes, txn: { type: 'branches', succeeded: race(store, txns) } };
}

function listOutcome(type: 'keys' | 'events', changes: readonly KeyChange[] | undefined): StoreOutcome {
  return changes === undefined ? { type: 'compacted' } : { type, items: changes.map(({ key, value }) => ({ key, value })) };
}

function metadataOf({ believes }: MistakenStore, { version, createRevision, modRevision }: KeyChange): StoreOutcome {
  const counted = believes('versionCountsUpdates') ? version - 1 : version;
  return { type: 'metadata', version: believes('versionIsRevision') ? modRevision : counted, createRevision, modRevision };
}

function write(store: MistakenStore, command: WriteCommand): void {
  const { believes, changes } = store;
  if (command.type === 'put') {
    const { key, value } = command;
    const own = changes.filter((change) => change.key === key);
    if (believes('sameValueIsIgnored') && own.at(-1)?.value === value) return;
    store.revision++;
    const modRevision = believes('revisionPerKey') ? own.length + 2 : store.revision;
    const previous = believes('deleteKeepsMetadata') ? own.findLast(isPut) : existing(own)[0];
    const createRevision = previous === undefined || believes('putResetsCreate') ? modRevision : previous.createRevision;
    changes.push({ key, value, version: (previous?.version ?? 0) + 1, createRevision, modRevision });
    return;
  }
  const keys = existing(changesIn(store, command)).map(({ key }) => key);
  if (keys.length === 0 && believes('emptyDeleteCounts') && !command.isPrefix) keys.push(command.key);
  for (const [i, key] of keys.entries()) {
    if (!believes('deleteAddsNoRevision') && (i === 0 || believes('revisionPerDeletedKey'))) store.revision++;
    changes.push({ key, version: 0, createRevision: 0, modRevision: store.revision });
  }
}

/** Undefined: the revision is compacted. */
function get(store: MistakenStore, command: ReadCommand): readonly KeyChange[] | undefined {
  const { believes, compactRevision } = store;
  const revision = readableRevision(store, command.revision, store.revision);
  if (revision === undefined) return undefined;
  const all = changesIn(store, command);
  const visible = all.filter((change) => {
    const { key, modRevision } = change;
    const isDeletedLater = all.some((each) => each.key === key && !isPut(each) && each.modRevision > modRevision);
    if (believes('deleteErasesHistory') && isDeletedLater) return false;
    if (believes('deleteAwaitsCompaction') && !isPut(change) && modRevision > compactRevision) return false;
    if (believes('compactionDropsOldKeys') && modRevision < compactRevision) return false;
    if (revision === 0) return true;
    if (believes('getIsOnlyRevision')) return modRevision === revision;
    if (believes('getIsSinceRevision')) return modRevision >= revision;
    return believes('getIsBeforeRevision') ? modRevision < revision : modRevision <= revision;
  });
  const found = existing(visible);
  return believes('getListsVersions')
    ? found.flatMap(({ key }) => visible.filter((each) => each.key === key && isPut(each)))
    : found;
}

/** Undefined: the start revision is compacted. No compaction follows a watch. */
function eventsOf(store: MistakenStore, command: ReadCommand, openedAt: number): readonly KeyChange[] | undefined {
  const { believes } = store;
  const revision = believes('watchSkipsHistory') ? 0 : readableRevision(store, command.revision, openedAt);
  if (revision === undefined) return undefined;
  const defaultStart = believes('watchReplaysAll') ? store.compactRevision : openedAt + 1;
  const start = revision === 0 ? defaultStart : revision + Number(believes('watchIsAfterRevision'));
  const all = changesIn(store, command);
  const initial = believes('watchSendsCurrent') ? existing(all.filter(({ modRevision }) => modRevision < start)) : [];
  const later = all.filter((change) => change.modRevision >= start && (isPut(change) || !believes('watchSkipsDeletes')));
  const events = [...initial, ...(believes('watchSendsLatest') ? latestOfEachKey(later) : later)];
  return believes('watchFiresOnce') ? events.slice(0, 1) : events;
}

/** The revision that `--rev` leads to; 0 without the flag, and undefined if it is refused. */
function readableRevision({ believes, compactRevision }: MistakenStore, asked: number, current: number): number | undefined {
  if (asked === 0 || compactRevision === 0 || believes('compactedIsReadable')) return asked;
  const oldest = believes('compactionDropsAllHistory') ? current : compactRevision + Number(believes('compactionIsInclusive'));
  if (asked >= oldest) return asked;
  return believes('compactedIsSkipped') ? oldest : undefined;
}

function race(store: MistakenStore, txns: readonly TxnCommand[]): readonly boolean[] {
  const { believes, changes } = store;
  const before = [...changes];
  return txns.map((txn, i) => {
    if (believes('raceFailsBoth')) return false;
    if (believes('firstTxnWins')) return i === 0;
    if (believes('lastTxnWins')) return i > 0;
    const own = (believes('sharedSnapshot') ? before : changes).filter(({ key }) => key === txn.key);
    const succeeded = holds(store, txn, own);
    if (succeeded) write(store, txn.success);
    return succeeded;
  });
}

/** @param history the changes of the compared key */
function holds({ believes }: MistakenStore, { target, operand }: TxnCommand, history: readonly KeyChange[]): boolean {
  const matches = (change: KeyChange | undefined) => comparedField(target, change) === operand;
  if (believes('oldStateMatches')) return [undefined, ...history].some(matches);
  if (believes('absentKeyFails') && existing(history).length === 0) return false;
  if (believes('valueDetectsWrites') && target === 'value' && history.slice(0, -1).some(matches)) return false;
  return matches(believes('deleteKeepsMetadata') && target !== 'value' ? history.findLast(isPut) : history.at(-1));
}

/** An absent key has no value, and its numbers are 0. */
export function comparedField(target: TxnCommand['target'], state: KeyChange | undefined): string | undefined {
  if (target === 'value') return state?.value;
  if (state === undefined || !isPut(state)) return '0';
  return String({ version: state.version, create: state.createRevision, mod: state.modRevision }[target]);
}

function changesIn({ believes, changes }: MistakenStore, { key, isPrefix }: KeySelector): readonly KeyChange[] {
  if (!isPrefix && !believes('keyIsPrefix')) return changes.filter((change) => change.key === key);
  const prefix = believes('prefixIsDirectory') && !key.endsWith('/') ? `${key}/` : key;
  return changes.filter((change) => change.key === key || change.key.startsWith(prefix));
}

/** The keys that exist after these changes, in key order. */
function existing(changes: readonly KeyChange[]): readonly KeyChange[] {
  return latestOfEachKey(changes)
    .filter(isPut)
    .sort((a, b) => (a.key < b.key ? -1 : 1));
}

function latestOfEachKey(changes: readonly KeyChange[]): readonly KeyChange[] {
  return changes.filter((change) => change === changes.findLast(({ key }) => key === change.key));
}

function isPut({ value }: KeyChange): boolean {
  return value !== undefined;
}
