/** The timeline chart as text for screen readers: a list for each row, with its latest entries. */
import { memo, useDeferredValue, useRef, useState } from 'react';
import type { Messages } from '../../../../i18n/index.ts';
import type { RunSummary } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { usePainter, useRun } from '../../../core/hooks.ts';
import type { Span } from '../geometry.ts';
import { disclosedFrame, disclosedSummary } from './disclosedSummary.ts';
import { durationOf, linkForms, requestForms, stateForms } from './wording.ts';

const MAX_ENTRIES = 20;
/** During playback the lists are renewed no more often than this. */
const PLAYBACK_INTERVAL_MS = 1_000;

export const ChartA11y = memo(function ChartA11y() {
  const messages = useMessages();
  const run = useRun();
  const disclosure = useDisclosure();
  const [, setDescribedUntil] = useState(0);
  const describedAtMs = useRef(Number.NEGATIVE_INFINITY);
  usePainter((shown, nowMs) => {
    const { playing, isScrubbing } = shown.state();
    if (isScrubbing || (playing && nowMs - describedAtMs.current < PLAYBACK_INTERVAL_MS)) return;
    describedAtMs.current = nowMs;
    setDescribedUntil(disclosedFrame(shown, disclosure).time);
  });
  // The chart is painted first.
  const isShown = useDeferredValue(true, false);
  if (!isShown) return undefined;
  return (
    <div className="visually-hidden" data-twin="chart">
      {rowsOf(messages, disclosedSummary(run, disclosure)).map(({ name, entries }) => (
        <ol key={name} aria-label={messages.timeline.named(messages.chrome.timeline, name)}>
          {entries.map((entry, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two entries may have the same text
            <li key={i}>{entry}</li>
          ))}
        </ol>
      ))}
    </div>
  );
});

function rowsOf({ timeline: texts }: Messages, { requests, outages, lanes, end }: RunSummary) {
  function rowOf<Item extends Span>(name: string, items: readonly Item[], describe: (item: Item) => string | undefined) {
    const entries = items
      .slice(-MAX_ENTRIES)
      .map((item) => texts.interval(formatClock(item.from), formatClock(item.to), describe(item) ?? ''));
    return { name, entries: items.length > MAX_ENTRIES ? [texts.earlier(items.length - MAX_ENTRIES), ...entries] : entries };
  }
  return [
    rowOf(texts.requests, requests, (request) => requestForms(texts, request)[0]),
    rowOf(texts.cluster, outages, ({ splitTerm, ...span }) => {
      const outage = texts.detailed(texts.outage, durationOf(texts, [span], end));
      return splitTerm === undefined ? outage : texts.named(outage, texts.splitVote(splitTerm));
    }),
    ...lanes.map(({ name, states, links }) =>
      rowOf(
        name,
        [...states, ...links].sort((a, b) => a.from - b.from),
        (span) => ('state' in span ? stateForms(texts, span, end) : linkForms(texts, span, end))[0],
      ),
    ),
  ].filter(({ entries }) => entries.length > 0);
}
