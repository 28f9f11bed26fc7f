/** Converts between the journal and its compact entries in a file, omitting defaults. */
import { deepEqual } from '../../base/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';
import { type Action, callText, isFault, type JournalEntry, SECOND } from '../../sim/index.ts';
import { FAULTS } from '../faults/table.ts';
import { MAX_JOURNAL_ENTRIES } from '../model/limits.ts';
import { type FormatVersion, LATEST_FORMAT_VERSION } from '../model/savedRun.ts';
import { list } from '../validation/containers.ts';
import { type CheckContext, childContextOf, errorAt, type Json, type Shape, type ShapeError } from '../validation/shape.ts';
import { type CompactEntry, compactEntryShape } from './journalEntry.ts';
import { shorthandKeyOf } from './shorthand.ts';

type Call = Extract<Action, { type: 'call' }>;

/** The oldest version of the format that has all of these actions. */
export function journalVersionOf(journal: readonly JournalEntry[]): FormatVersion {
  const versions = journal.map(({ action }) => (isFault(action) ? FAULTS[action.type].version : 1));
  return newestVersion(versions);
}

export function newestVersion(versions: readonly FormatVersion[]): FormatVersion {
  // biome-ignore lint/complexity/useMathMinMax: Math.max would widen the type to number
  return versions.reduce((newest, version) => (version > newest ? version : newest), 1);
}

export function journalShape(version: FormatVersion): Shape<readonly JournalEntry[]> {
  const entries = list(compactEntryShape(version), { most: MAX_JOURNAL_ENTRIES });
  const read = (json: Json) => expand(entries.read(json));
  return {
    // The first check ensures that the JSON is a list.
    check: (json, context) => entries.check(json, context) ?? checkOrder(read(json), json as readonly Json[], context),
    read,
    write: (journal) => entries.write(compact(journal)),
    schema: entries.schema,
  };
}

const LATEST_ENTRY = compactEntryShape(LATEST_FORMAT_VERSION);

/** The number of leading entries that two journals share. They are compared as a file has them, so saving one changes nothing. */
export function commonPrefixLength(a: readonly JournalEntry[], b: readonly JournalEntry[]): number {
  const written = ({ at, action }: JournalEntry) => LATEST_ENTRY.write({ at, ...entryOf(action, 0) });
  const first = a.findIndex((entry, i) => b[i] === undefined || (entry !== b[i] && !deepEqual(written(entry), written(b[i]))));
  return first < 0 ? a.length : first;
}

function compact(journal: readonly JournalEntry[]): readonly CompactEntry[] {
  let lastCall = 0;
  return journal.map(({ at, action }) => {
    const entry = entryOf(action, lastCall + 1);
    if (action.type === 'call') lastCall = action.call;
    return { at, ...entry };
  });
}

function expand(entries: readonly CompactEntry[]): readonly JournalEntry[] {
  let lastCall = 0;
  return entries.map((entry, order) => {
    const action = actionOf(entry, lastCall + 1);
    if (action.type === 'call') lastCall = action.call;
    return { at: entry.at, order, action };
  });
}

/** Checks that entries are in time order and that call numbers are unique. */
function checkOrder(journal: readonly JournalEntry[], json: readonly Json[], context: CheckContext): ShapeError | undefined {
  const calls = new Set<number>();
  let previousTime = 0;
  for (const { at, order, action } of journal) {
    const entryContext = childContextOf(context, order);
    if (at < previousTime) return errorAt(childContextOf(entryContext, 'at'), { code: 'order' });
    previousTime = at;
    if (action.type !== 'call') continue;
    if (calls.has(action.call))
      return errorAt(hasCallNumber(json[order]) ? childContextOf(entryContext, 'call') : entryContext, {
        code: 'twice',
        value: action.call,
      });
    calls.add(action.call);
  }
  return undefined;
}

function hasCallNumber(entry: Json | undefined): boolean {
  return typeof entry === 'object' && entry !== null && 'call' in entry;
}

/** @param nextCall the default call number */
function actionOf(entry: CompactEntry, nextCall: number): Action {
  if (entry.fault !== undefined) return entry.fault;
  const request = entry.ask ?? entry.put ?? entry.get ?? entry.del ?? entry.watch;
  return request === undefined ? { type: 'cancel', call: entry.cancel ?? 0 } : callOf(entry, request, nextCall);
}

function callOf(entry: CompactEntry, request: ApiRequest, nextCall: number): Call {
  const { client = 1, to = [1], call = nextCall, timeout = defaultTimeout(request), token, login, once } = entry;
  return {
    type: 'call',
    client,
    call,
    endpoints: to,
    request,
    timeout: timeout === 'never' ? undefined : timeout,
    requireLeader: entry.requireLeader ?? request.type === 'watch',
    ...(token !== undefined && { token }),
    ...(login !== undefined && { login }),
    ...(once !== undefined && { once }),
    text: entry.text ?? callText(request),
  };
}

function entryOf(action: Action, nextCall: number): Omit<CompactEntry, 'at'> {
  if (isFault(action)) return { fault: action };
  return action.type === 'cancel' ? { cancel: action.call } : callEntryOf(action, nextCall);
}

function callEntryOf(call: Call, nextCall: number): Omit<CompactEntry, 'at'> {
  const { request, endpoints, token, login, once } = call;
  return {
    [shorthandKeyOf(request) ?? 'ask']: request,
    client: omitDefault(call.client, 1),
    to: endpoints.length === 1 && endpoints[0] === 1 ? undefined : endpoints,
    call: omitDefault(call.call, nextCall),
    timeout: omitDefault(call.timeout ?? 'never', defaultTimeout(request)),
    requireLeader: omitDefault(call.requireLeader, request.type === 'watch'),
    token,
    login,
    once,
    text: omitDefault(call.text, callText(request)),
  };
}

/** etcdctl's default timeout; streams have none. */
function defaultTimeout({ type }: ApiRequest): number | 'never' {
  return type === 'watch' || type === 'snapshot' ? 'never' : 5 * SECOND;
}

function omitDefault<T>(value: T, defaultValue: T): T | undefined {
  return value === defaultValue ? undefined : value;
}
