/** The historian worker: replays the run inline and answers queries about past states (`sim/history.ts`). */
import { expose, transfer } from 'comlink';
import { type Bytes, formatHex, utf8Decode, utf8Encode, ZERO_ID } from '../../base/index.ts';
import type { WatchRequest } from '../../engine/server/index.ts';
import {
  batchBuffers,
  type ClientNotification,
  debugLevelHistory,
  digestsAt,
  type History,
  leasesAt,
  linesAt,
  memberAt,
  memberNames,
  namesAt,
  packRows,
  type Row,
  replayHistory,
  storeAt,
  watchesAt,
} from '../../sim/index.ts';
import { type PastVersion, type PastWatch, passesFilter } from '../../view/index.ts';
import type { HistorianControl, WorkerInit } from '../shared/protocol.ts';
import { validateTime } from '../shared/validateMessages.ts';
import { type CheckpointWriter, createCheckpointWriter, prependEarlierHistory } from './checkpointWriter.ts';
import { createDigestTracker, type DigestTracker } from './digestTracker.ts';

/** Limit on the keys in a response; the user finds others by prefix. */
const MAX_KEYS = 400;
const MAX_VERSIONS = 400;
/** Values are truncated to this length; a `get` returns the whole value. */
const MAX_VALUE_LENGTH = 400;

const MAX_LEASE_KEYS = 20;
const MAX_LINES = 300;

/** Exposes the historian's RPC interface on the control port. */
export function startHistorian(init: WorkerInit): void {
  let writer: CheckpointWriter | undefined;
  /** Replays the part before the starting checkpoint; undefined once that is complete, or without a checkpoint. */
  let earlier: CheckpointWriter | undefined;
  let backfilledRows: Row[] = [];
  /** Client notifications after the checkpoint, buffered until the earlier ones have been replayed. */
  let bufferedEvents: (readonly ClientNotification[])[] = [];
  /** A second history with debug-level log lines, created on the first request for them. */
  let detailed: History | undefined;
  let digests: DigestTracker = createDigestTracker();
  const startedHistory = (): History => {
    if (writer === undefined) throw new Error('a historian is started before it is asked for anything');
    return writer.history;
  };
  const namesById = () => new Map([...memberNames(startedHistory())].map(([id, name]) => [formatHex(id), name]));
  const control: HistorianControl = {
    start(scenario, from) {
      const tracker = createDigestTracker();
      digests = tracker;
      bufferedEvents = [];
      writer = createCheckpointWriter(scenario, from, ({ news }) =>
        earlier === undefined ? tracker.record(news) : bufferedEvents.push(news),
      );
      earlier =
        from &&
        createCheckpointWriter(scenario, undefined, ({ rows, news }) => {
          backfilledRows = backfilledRows.concat(rows);
          tracker.record(news);
        });
      detailed = undefined;
    },
    replay(entries, until) {
      const problem = validateTime(until, startedHistory().run.kernel.now);
      if (problem !== undefined) throw new Error(problem);
      return replayHistory(startedHistory(), entries, until);
    },
    backfill(entries, until) {
      if (writer === undefined || earlier === undefined) throw new Error('only what was left out is repeated');
      const hash = replayHistory(earlier.history, entries, until);
      const rows = packRows(backfilledRows);
      backfilledRows = [];
      if (until === writer.history.checkpoints[0]?.kernel.now) {
        prependEarlierHistory(writer, earlier);
        earlier = undefined;
        for (const news of bufferedEvents.splice(0)) digests.record(news);
      }
      return transfer({ rows, hash }, batchBuffers(rows));
    },
    checkpointAt(time, calls) {
      startedHistory();
      const checkpoint = (writer as CheckpointWriter).checkpointAt(time, calls); // `startedHistory` has checked it
      const { bytes, ends } = checkpoint.parts;
      return transfer(checkpoint, [bytes.buffer, ends.buffer]);
    },
    memberAt(member, time) {
      const { isUp, revision, pairs, digest } = memberAt(startedHistory(), member, time);
      return {
        isUp,
        revision,
        digest,
        pairs: pairs.map(({ key, value, modRevision, version }) => ({
          key: utf8Decode(key),
          value: utf8Decode(value),
          modRevision,
          version,
        })),
      };
    },
    storeAt(member, time, prefix) {
      const limits = { prefix: utf8Encode(prefix), maxKeys: MAX_KEYS, maxVersions: MAX_VERSIONS };
      const { histories, ...store } = storeAt(startedHistory(), member, time, limits);
      const keys = histories.map(({ key, versions, isCut }) => ({
        key: utf8Decode(key),
        versions: versions.map(
          ({ createRevision, modRevision, version, value, lease }): PastVersion => ({
            createRevision,
            modRevision,
            version,
            value: utf8Decode(value.slice(0, MAX_VALUE_LENGTH)),
            lease: lease === ZERO_ID ? '' : formatHex(lease),
          }),
        ),
        isCut,
      }));
      return { ...store, keys };
    },
    watchesAt(time) {
      const { open, away, ended } = watchesAt(startedHistory(), time);
      return { open: open.map(displayWatch), away: away.map(displayWatch), ended: ended.map(displayWatch) };
    },
    leasesAt(time) {
      const { clock, leases } = leasesAt(startedHistory(), time);
      return {
        clock,
        leases: leases.map(({ id, ttl, endsAt, isExtended, keys }) => ({
          id: formatHex(id),
          ttl,
          endsAt,
          isExtended,
          keys: keys.slice(0, MAX_LEASE_KEYS).map(utf8Decode),
          keyCount: keys.length,
        })),
      };
    },
    namesAt(member, time, prefix) {
      const { keys, leases, members, users, roles } = namesAt(startedHistory(), member, time, utf8Encode(prefix), MAX_KEYS);
      return {
        keys: keys.map(utf8Decode),
        // Formatted as etcdctl prints them: lease ids keep their leading zeros.
        leases: [...leases],
        members: members.map(formatHex),
        memberNames: namesById(),
        users: users.map(utf8Decode),
        roles: roles.map(utf8Decode),
      };
    },
    linesAt(member, time, filter) {
      let from = startedHistory();
      if (filter.level === 'debug') {
        detailed = debugLevelHistory(from, detailed);
        from = detailed;
      }
      const names = namesById();
      const passing = linesAt(from, member, time).filter((line) => passesFilter(line, filter, names));
      return { lines: passing.slice(-MAX_LINES), earlier: Math.max(0, passing.length - MAX_LINES), names };
    },
    digestsAt: (time) => digestsAt(startedHistory(), time),
    meaningAt: (time) => digests.at(startedHistory(), time),
  };
  expose(control, init.control);
}

/** Replaces a watch's request with display fields. */
function displayWatch<W extends { readonly request: WatchRequest }>({
  request,
  ...watch
}: W): Omit<W, 'request'> & WatchDisplayFields {
  const { key, rangeEnd, startRevision, noPut, noDelete, prevKv } = request;
  return {
    ...watch,
    key: utf8Decode(key),
    range: rangeKind(key, rangeEnd),
    rangeEnd: utf8Decode(rangeEnd),
    startRevision,
    noPut,
    noDelete,
    prevKv,
  };
}

type WatchDisplayFields = Pick<PastWatch, 'key' | 'range' | 'rangeEnd' | 'startRevision' | 'noPut' | 'noDelete' | 'prevKv'>;

/** Classifies a range as etcdctl's flags express it; etcd itself only has a key and a range end. */
function rangeKind(key: Bytes, rangeEnd: Bytes): PastWatch['range'] {
  if (rangeEnd === '') return 'key';
  if (rangeEnd === '\0') return key === '\0' || key === '' ? 'all' : 'from';
  const last = key.length - 1;
  const isPrefix = key !== '' && rangeEnd === key.slice(0, last) + String.fromCharCode(key.charCodeAt(last) + 1);
  return isPrefix ? 'prefix' : 'range';
}
