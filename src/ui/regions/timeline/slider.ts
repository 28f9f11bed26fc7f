/** The ARIA attributes that make the scrubber and the timeline chart sliders of the playhead. */
import type { Messages } from '../../../i18n/index.ts';
import { bandLeaderAt } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import type { Disclosure } from '../../core/arrangement/disclose.ts';
import { disclosedTimeline } from '../../core/disclosureContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';

export function sliderProps(label: string) {
  return {
    role: 'slider',
    tabIndex: 0,
    'aria-label': label,
    'aria-orientation': 'horizontal',
    'aria-valuemin': 0,
    'aria-valuenow': 0,
  } as const;
}

/** Writes the values directly to the DOM, and only when they may have changed. */
export function updateSliderValues(element: HTMLElement | null, run: Run, disclosure: Disclosure, { chrome }: Messages): void {
  if (element === null) return;
  const { revision, playing, missing, atLive } = run.state();
  const playhead = run.playhead();
  const stamp = `${revision} ${disclosure.future} ${missing?.percent} ${playing ? '' : playhead} ${chrome.timeline}`;
  if (element.dataset.stamp === stamp) return;
  element.dataset.stamp = stamp;
  const band = disclosedTimeline(run, disclosure).bands.findLast((candidate) => candidate.from <= playhead);
  const leader = band && run.frame().members[bandLeaderAt(band, playhead) - 1];
  const text = band === undefined ? '' : chrome.band(band.term, leader?.name ?? '');
  const clock = formatClock(playhead);
  const time = atLive || !disclosure.future ? clock : chrome.timelineValue(clock, chrome.ago(run.live() - playhead));
  element.setAttribute('aria-valuemin', String(Math.round((missing?.until ?? 0) / 1000)));
  element.setAttribute('aria-valuemax', String(Math.round(run.timeline().live / 1000)));
  element.setAttribute('aria-valuenow', String(Math.round(playhead / 1000)));
  element.setAttribute('aria-valuetext', chrome.timelineValue(time, text));
}
