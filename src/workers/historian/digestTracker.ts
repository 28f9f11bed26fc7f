/** Computes a run's state digest (defined in `runs`) at any replayed moment, for comparing a run across releases. */
import { hashResponses, isResult, type ResponseHashes, resultDigest } from '../../runs/index.ts';
import { type ClientNotification, copyAt, type History, type SimTime } from '../../sim/index.ts';

export interface DigestTracker {
  /** Records client notifications. They must arrive in order, from the start of the run. */
  record(notifications: readonly ClientNotification[]): void;
  /** The digest just before `time`. */
  at(history: History, time: SimTime): string;
}

export function createDigestTracker(): DigestTracker {
  const events: ClientNotification[] = [];
  const cache = new Map<SimTime, string>();
  /** Responses up to `upTo`. Queries in increasing time order process each event only once. */
  let responses: ResponseHashes = new Map();
  let processed = 0;
  let upTo = 0;

  function responsesBefore(time: SimTime): ResponseHashes {
    if (time < upTo) {
      responses = new Map();
      processed = 0;
    }
    upTo = time;
    const first = processed;
    while ((events[processed]?.time ?? time) < time) processed++;
    hashResponses(responses, events.slice(first, processed));
    return responses;
  }

  return {
    record(notifications) {
      for (const each of notifications) if (isResult(each)) events.push(each);
    },
    at(history, time) {
      const cached = cache.get(time);
      if (cached !== undefined) return cached;
      const run = time === history.run.kernel.now ? history.run : copyAt(history, time).run;
      const digest = resultDigest(run, responsesBefore(time));
      cache.set(time, digest);
      return digest;
    },
  };
}
