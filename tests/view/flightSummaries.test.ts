/**
 * The trace's rows do not carry the contents of messages, so the view derives them. Compares them with the real messages of random
 * runs.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { eventLogOf } from '../../src/sim/index.ts';
import { summarizeFlights } from '../../src/view/index.ts';
import { seedsOf } from '../scale.ts';
import { openInlineRun } from '../ui/inlineRun.ts';
import { rulesRun } from './rules/rulesRun.ts';

test('messages in flight have the entries, preceding entry, commit index and refusals of the real ones', () => {
  const problems: string[] = [];
  const checked = new Set<string>();
  // In seeds 8 and 9, senders change their logs and terms while their messages wait for an fsync.
  for (const seed of seedsOf(1, [8, 9])) {
    const history = rulesRun(seed);
    const { scenario, journal, now } = history.run.kernel;
    const run = openInlineRun(scenario, journal, now);
    const sent = [...eventLogOf(history).between(0, now - 1)].flatMap((event) =>
      event.kind === 'message' && !event.isCopy && !event.message.type.startsWith('MsgHeartbeat') ? event : [],
    );
    for (const event of sent) {
      run.seek(event.at);
      const frame = run.frame();
      const [summary] = summarizeFlights(
        frame,
        frame.flights.filter(({ id }) => id === event.flight),
      );
      if (summary === undefined) {
        problems.push(`seed ${seed}: no summary of ${JSON.stringify(event)}`);
        continue;
      }
      const { kind, entryTerm, prevTerm, commitIndex = 0, index, count } = summary.flight;
      const check = (isRight: boolean) => {
        checked.add(kind);
        if (!isRight) problems.push(`seed ${seed}: ${JSON.stringify(summary)}, commit ${event.message.commit}`);
      };
      if (kind === 'append') check(entryTerm === event.message.entries.at(-1)?.term);
      if (kind === 'append' || kind === 'commit')
        check(index - count === event.message.index && prevTerm === event.message.logTerm);
      if (kind === 'commit' && commitIndex <= index) {
        const together = sent.filter(({ at, message }) => at === event.at && message.to === event.message.to);
        check(together.some(({ message }) => message.commit === commitIndex));
      }
      if (kind === 'reject' || kind.endsWith('oteRefused')) check(summary.refusal !== undefined);
      if (kind.endsWith('oteRefused')) check(summary.flight.refusal?.at === event.origin.at);
    }
    run.dispose();
  }
  expect(problems).toEqual([]);
  expect([...checked]).toEqual(expect.arrayContaining(['append', 'commit', 'reject', 'voteRefused']));
});
