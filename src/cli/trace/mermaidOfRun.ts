/** Replays a run into the page's sequence model, and writes a range of it as Mermaid text. */
import { ENGLISH, mermaidLabels } from '../../i18n/index.ts';
import type { SavedRun } from '../../runs/index.ts';
import {
  advanceInline,
  CallRow,
  createInlineRun,
  isAtRowBudget,
  MessageFaultRow,
  packRows,
  ROW_KIND,
  type Row,
  SECOND,
  SendRow,
} from '../../sim/index.ts';
import {
  createRecording,
  MERMAID_MAX_TEXT_SIZE,
  mermaidLines,
  record,
  sequenceIds,
  sequenceOf,
  type TimeRange,
} from '../../view/index.ts';
import { rowBudgetError } from '../shared/rowBudget.ts';

export function* mermaidOfRun(
  { scenario, journal, end }: SavedRun,
  range: TimeRange,
  maxRows: number,
  warn: (text: string) => void,
): Generator<string> {
  const run = createInlineRun(scenario, { journal, maxRows });
  const recording = createRecording(scenario.members, scenario);
  // Most rows are messages and timers. The model needs neither from before the range.
  const isNeeded = ({ kind, time }: Row) =>
    kind !== ROW_KIND.timer && ((kind !== ROW_KIND.send && kind !== ROW_KIND.copy) || time >= range.from);
  // The replay continues until the range's last message has arrived, because it may still be lost.
  let until = range.to;
  const held = new Set<number>();
  while (run.kernel.now <= (held.size > 0 ? end : Math.min(until, end)) && !isAtRowBudget(run.kernel)) {
    const released = advanceInline(run, Math.min(run.kernel.now + SECOND, end + 1));
    for (const row of released.rows) {
      const { kind, time, ref } = row;
      if (kind === ROW_KIND.lost) held.delete(ref);
      if (kind === ROW_KIND.send && time <= range.to && !SendRow.isLost(row)) until = Math.max(until, time + SendRow.latency(row));
      if (kind === ROW_KIND.call && time <= range.to) until = Math.max(until, CallRow.arrivesAt(row));
      if (kind !== ROW_KIND.messageFault || !(time <= range.to || held.delete(ref))) continue;
      if (MessageFaultRow.effect(row) === 'held') held.add(ref);
      else held.delete(ref);
      until = Math.max(until, MessageFaultRow.arrivesAt(row));
    }
    record(recording, { ...released, rows: packRows(released.rows.filter(isNeeded)) }, run.kernel.now);
  }
  if (run.kernel.now < range.to) throw rowBudgetError(maxRows, run.kernel.now);
  let length = 0;
  const index = sequenceOf(recording);
  for (const line of mermaidLines(index, sequenceIds(index, range, { hidden: [] }), mermaidLabels(ENGLISH))) {
    length += line.length + 1;
    yield line;
  }
  if (length > MERMAID_MAX_TEXT_SIZE) warn(ENGLISH.events.mermaidTooLarge(length, MERMAID_MAX_TEXT_SIZE));
}
