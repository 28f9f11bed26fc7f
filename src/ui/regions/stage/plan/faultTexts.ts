/** Words the labels of link faults and latencies. A message rule has one label, however many links it covers. */
import { formatAction, type Messages, nameLinks } from '../../../../i18n/index.ts';
import {
  areTogether,
  type CutState,
  cutState,
  describeMessageFault,
  type Frame,
  linkDelayOf,
  rulesBetween,
} from '../../../../view/index.ts';
import type { Drawn } from '../../../core/views/drawnParts.ts';
import { memberPairs } from '../geometry/layout.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import type { FaultLabel } from './placeFaultLabels.ts';

/** A longer list of links is replaced by their number; characters. */
const MAX_LINK_LIST_LENGTH = 20;

export interface LinkFacts extends Pick<Frame, 'cut' | 'environment'> {
  readonly faults: Pick<Frame['faults'], 'rules' | 'latencies'>;
}

export interface LinkFaults {
  /** a < b, ordinals. */
  readonly a: number;
  readonly b: number;
  readonly cut: CutState;
  /** Latency in µs, if the link has been slowed. */
  readonly latency: number | undefined;
  /** The scenario's latencies from a to b and back, µs. Undefined unless they are drawn, and no fault has cut or slowed it. */
  readonly scenarioLatencies: readonly [forward: number, backward: number] | undefined;
  /** Short labels of its message rules, oldest first. */
  readonly rules: readonly string[];
}

/** A fully cut link carries nothing, so its other faults are not shown. */
export function linkFaults(frame: LinkFacts, a: number, b: number, messages: Messages, drawn: Drawn): LinkFaults {
  const cut = cutState(frame, a, b);
  if (cut === 'both') return { a, b, cut, latency: undefined, scenarioLatencies: undefined, rules: [] };
  const rules = rulesBetween(frame.faults.rules, a, b).map((rule) => ruleLabel(rule, messages));
  const latency = linkDelayOf(frame, a, b);
  const scenarioLatencies = drawn.latencies && latency === undefined ? scenarioLatenciesOf(frame, a, b) : undefined;
  return { a, b, cut, latency, scenarioLatencies, rules };
}

function scenarioLatenciesOf({ environment: { uneven, latency } }: LinkFacts, a: number, b: number): readonly [number, number] {
  return [uneven[`${a}>${b}`] ?? latency, uneven[`${b}>${a}`] ?? latency];
}

function ruleLabel(rule: Frame['faults']['rules'][number], messages: Messages): string {
  return formatAction(messages, describeMessageFault(rule), String).label[0] ?? '';
}

/** In order of priority. */
export function faultLabelsOf(frame: LinkFacts, ordinals: readonly number[], all: Messages, drawn: Drawn): readonly FaultLabel[] {
  const links = memberPairs(drawn.links ? ordinals : []).map(([a, b]) => linkFaults(frame, a, b, all, drawn));
  const held = frame.faults.rules
    .flatMap((rule) => (rule.type === 'hold' ? rule.links : []))
    .filter((link) => link.every((member) => ordinals.includes(member)));
  return [
    ...[...ruleLabels(frame, links, all), ...delayLabels(links, ordinals.length, all.stage)].map((label) => ({ ...label, held })),
    ...latencyLabels(frame, links, all.stage),
  ];
}

/** The scenario's latencies, on the links that no fault has cut or slowed. Many links with the default share a label. */
function latencyLabels({ environment }: LinkFacts, links: readonly LinkFaults[], messages: StageMessages): readonly FaultLabel[] {
  const textOf = (time = environment.latency) => messages.latency(time / 1_000);
  const labels = links.flatMap(({ a, b, scenarioLatencies }): readonly FaultLabel[] => {
    if (scenarioLatencies === undefined) return [];
    const directions = new Set(scenarioLatencies.map(textOf));
    return [{ forms: [[...directions].join(' / ')], link: [a, b], isSetting: true }];
  });
  const unequal = labels.filter(({ forms }) => forms[0] !== textOf());
  const rest = labels.length - unequal.length;
  if (rest <= 3) return labels;
  return [
    ...unequal,
    { forms: [`${rest === links.length ? messages.onLinks(rest, rest) : messages.otherLinks}\n${textOf()}`], isSetting: true },
  ];
}

function ruleLabels({ faults }: LinkFacts, links: readonly LinkFaults[], messages: Messages): readonly FaultLabel[] {
  return [...new Set(links.flatMap(({ rules }) => rules))].map((text): FaultLabel => {
    const pairs = links.filter((link) => link.rules.includes(text)).map(({ a, b }) => [a, b] as const);
    const [link] = pairs;
    if (link && pairs.length === 1) return { forms: [text, text.replace(' ', '\n'), ...text.split(' ', 1)], link };
    const directed = faults.rules.flatMap((rule) => (ruleLabel(rule, messages) === text ? rule.links : []));
    const list = nameLinks(directed.filter((each) => areTogether(pairs, ...each)));
    const isCounted = pairs.length === links.length || list.length > MAX_LINK_LIST_LENGTH;
    return { forms: [`${isCounted ? messages.stage.onLinks(pairs.length, links.length) : list}\n${text}`, text] };
  });
}

/** No line style marks a slow link, so slow links share a label only if all that are not cut have the same latency. */
function delayLabels(links: readonly LinkFaults[], members: number, messages: StageMessages): readonly FaultLabel[] {
  const open = links.filter(({ cut }) => cut !== 'both');
  const labels = open.flatMap(({ a, b, latency }): readonly FaultLabel[] =>
    latency === undefined ? [] : [{ forms: [messages.latency(latency / 1_000)], link: [a, b] }],
  );
  const text = labels[0]?.forms[0];
  const isShared = text !== undefined && open.length >= members && open.every(({ latency }) => latency === open[0]?.latency);
  return isShared ? [{ forms: [`${messages.onLinks(open.length, links.length)}\n${text}`, text] }] : labels;
}
