/** Computes a run's state digest (defined in `runs`) at any replayed moment, for comparing a run across releases. */
import { type Answers, meaningOf, noteAnswers } from '../../runs/index.ts';
import { type ClientNews, copyAt, type History, type SimTime } from '../../sim/index.ts';

export interface Meaning {
  /** Records client notifications. They must arrive in order, from the start of the run. */
  take(news: readonly ClientNews[]): void;
  /** The digest just before `time`. */
  at(history: History, time: SimTime): string;
}

export function createMeaning(): Meaning {
  const events: ClientNews[] = [];
  const cache = new Map<SimTime, string>();
  /** Responses up to `upTo`. Queries in increasing time order process each event only once. */
  let responses: Answers = new Map();
  let processed = 0;
  let upTo = 0;

  function responsesBefore(time: SimTime): Answers {
    if (time < upTo) {
      responses = new Map();
      processed = 0;
    }
    upTo = time;
    const first = processed;
    while ((events[processed]?.time ?? time) < time) processed++;
    noteAnswers(responses, events.slice(first, processed));
    return responses;
  }

  return {
    take(news) {
      for (const each of news) events.push(each);
    },
    at(history, time) {
      const cached = cache.get(time);
      if (cached !== undefined) return cached;
      const run = time === history.run.kernel.now ? history.run : copyAt(history, time).run;
      const digest = meaningOf(run, responsesBefore(time));
      cache.set(time, digest);
      return digest;
    },
  };
}
