/** Words the parts of a run's summary, for the chart and for screen readers. Of several forms, the longest comes first. */
import { memberName, roundedDurationText, truncate } from '../../../../base/index.ts';
import type { Messages } from '../../../../i18n/index.ts';
import type { LinkSpan, RequestSummary, StateSpan } from '../../../../view/index.ts';
import type { Span } from '../geometry.ts';

type Texts = Messages['timeline'];

const MAX_COMMAND_LENGTH = 28;
/** From this duration on, tenths of a second are left out, µs. */
const LONG_DURATION = 20_000_000;

/** The total length of some spans. A span that reaches the `end` of the summary has not ended yet. */
export function durationOf(texts: Texts, spans: readonly Span[], end: number): string {
  const total = spans.reduce((sum, { from, to }) => sum + to - from, 0);
  const text = roundedDurationText(total, total < LONG_DURATION ? 1 : 0);
  return spans.some(({ to }) => to >= end) ? texts.soFar(text) : text;
}

/** @param firstTerm differs from the span's own where the span stands for several campaigns in a row */
export function stateForms(texts: Texts, span: StateSpan, end: number, firstTerm = span.term): readonly string[] {
  const { state, term } = span;
  const name = state === 'stopped' && span.isNoCrash ? texts.notRunning : texts.states[state];
  if (state === 'removed') return [name];
  if (state === 'stopped' || state === 'paused' || state === 'blocked')
    return [texts.detailed(name, durationOf(texts, [span], end)), name];
  const terms = texts.terms(firstTerm, term);
  if (state === 'follower') return [texts.detailed(name, terms), terms];
  return [texts.detailed(name, terms), texts.detailed(name, texts.shortTerms(firstTerm, term)), name];
}

export function linkForms(texts: Texts, span: LinkSpan, end: number): readonly string[] {
  const { condition } = span;
  const name = 'peer' in condition ? texts.links[condition.type](memberName(condition.peer)) : texts.links[condition.type];
  const forms = span.isPartial ? [name] : [texts.detailed(name, durationOf(texts, [span], end)), name];
  return condition.type === 'cutOff' ? forms : [...forms, texts.links.short];
}

export function hasFailed({ outcome }: RequestSummary): boolean {
  return outcome === 'failed' || outcome === 'timedOut';
}

/** Always three forms: with the member of a failed request, with the command's arguments, and without them. */
export function requestForms(texts: Texts, request: RequestSummary): readonly string[] {
  const { text, outcome, effect, member } = request;
  const ending = effect === undefined ? texts.outcomes[outcome] : texts.detailed(texts.outcomes[outcome], texts.effects[effect]);
  const [withoutFlags = text] = text.split(' --');
  const command = truncate(withoutFlags, MAX_COMMAND_LENGTH);
  const [name = command] = command.split(' ');
  const longest = hasFailed(request) && member > 0 ? texts.via(command, memberName(member)) : command;
  return [longest, command, name].map((each) => texts.named(each, ending));
}

/** Always three forms, for requests that have all failed or all not. */
export function requestGroupForms(texts: Texts, requests: readonly RequestSummary[]): readonly string[] {
  const counts = new Map<string, number>();
  const count = (name: string) => counts.set(name, (counts.get(name) ?? 0) + 1);
  for (const { outcome } of requests) count(texts.outcomes[outcome]);
  const listOf = () => [...counts].map(([name, each]) => texts.outcomeCount(each, name)).reduce((a, b) => texts.detailed(a, b));
  const all = texts.requestCount(requests.length);
  const mixed = requests.some(hasFailed) ? texts.outcomeCount(requests.length, texts.notOk) : all;
  const short = counts.size === 1 ? listOf() : mixed;
  for (const { effect } of requests) if (effect === 'lost') count(texts.effects.lost);
  const [only = ''] = counts.keys();
  return [texts.named(all, counts.size === 1 ? only : listOf()), listOf(), short];
}
