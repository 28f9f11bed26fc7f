import type { Messages } from '../../../../i18n/index.ts';
import type { Drawn } from '../../../core/views/drawnParts.ts';
import { memberPairs } from '../geometry/layout.ts';
import type { StageMessages } from '../menus/menuItems.ts';
import { type LinkFacts, type LinkFaults, linkFaults } from './linkView.ts';
import type { FaultLabel } from './placeFaultLabels.ts';
import { rulesOf, sharedLabels } from './sharedLabels.ts';

/** In order of priority. */
export function faultLabelsOf(frame: LinkFacts, ordinals: readonly number[], all: Messages, drawn: Drawn): readonly FaultLabel[] {
  const links = memberPairs(drawn.links ? ordinals : []).map(([a, b]) => linkFaults(frame, a, b, all));
  const held = frame.faults.rules
    .flatMap((rule) => (rule.type === 'hold' ? rule.links : []))
    .filter((link) => link.every((member) => ordinals.includes(member)));
  return [
    ...linkLabels(links, ordinals.length, all.stage).map((label) => ({ ...label, held })),
    ...(drawn.latencies ? latencyLabels(frame, links, all.stage) : []),
  ];
}

/** The scenario's latencies, on the links that no fault has cut or slowed. Many links with the default share a label. */
function latencyLabels({ environment }: LinkFacts, links: readonly LinkFaults[], messages: StageMessages): readonly FaultLabel[] {
  const textOf = (time = environment.latency) => messages.latency(time / 1_000);
  const labels = links
    .filter(({ cut, latency }) => cut !== 'both' && latency === undefined)
    .map(({ a, b }): FaultLabel => {
      const directions = new Set([`${a}>${b}`, `${b}>${a}`].map((key) => textOf(environment.uneven[key])));
      return { forms: [[...directions].join(' / ')], link: [a, b], isSetting: true };
    });
  const unequal = labels.filter(({ forms }) => forms[0] !== textOf());
  const rest = labels.length - unequal.length;
  if (rest <= 3) return labels;
  return [
    ...unequal,
    { forms: [`${rest === links.length ? messages.onLinks(rest, rest) : messages.otherLinks}\n${textOf()}`], isSetting: true },
  ];
}

function linkLabels(views: readonly LinkFaults[], members: number, messages: StageMessages): readonly FaultLabel[] {
  const { rules, latency } = sharedLabels(views, members);
  const shared = latency === undefined ? [...rules] : [...rules, [messages.latency(latency.time / 1_000), latency.links] as const];
  return [
    ...shared.map(([label, count]) => ({ forms: [`${messages.onLinks(count, views.length)}\n${label}`, label] })),
    ...views.flatMap((view): readonly FaultLabel[] => {
      const own = rulesOf(view).filter((rule) => !rules.has(rule));
      const more = own.length > 1 ? ` +${own.length - 1}` : '';
      const rule = own.slice(-1).map((text) => [text, text.replace(' ', '\n'), text.split(' ')[0]].map((form) => form + more));
      const delay = view.latency === undefined || latency !== undefined ? [] : [[messages.latency(view.latency / 1_000)]];
      return [...rule, ...delay].map((forms) => ({ forms, link: [view.a, view.b] }));
    }),
  ];
}
