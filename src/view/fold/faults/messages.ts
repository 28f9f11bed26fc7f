/** The views of the faults that act on messages. What they do to each message is in the trace, and folded by `../flights.ts`. */

import {
  endsRule,
  hasLink,
  isMessageRule,
  type MessageFault,
  type MessageRepair,
  type MessageRule,
  rulesAfter,
  type SingleMessageFault,
} from '../../../sim/index.ts';
import { presentOrdinals } from '../../frame/membership.ts';
import { describeActiveRule, describeMessageFault } from '../../frame/messageRules.ts';
import { noEffect } from './conditions.ts';
import type { FaultView, FaultViews } from './faultView.ts';

const SINGLE_MESSAGE_VIEW: FaultView<SingleMessageFault> = {
  describe: describeMessageFault,
  effect: noEffect,
  isHarmful: () => true,
  undo: () => [],
};

const RULE_VIEW: FaultView<MessageRule | MessageRepair> = {
  describe: describeMessageFault,
  effect(conditions, fault) {
    conditions.rules = rulesAfter<unknown>(conditions.rules, fault);
  },
  isHarmful: isMessageRule,
  fold(fold, fault) {
    fold.faults = { ...fold.faults, rules: rulesAfter<unknown>(fold.faults.rules, fault) };
  },
  undo(fault, { faults: { rules } }) {
    const repair = isMessageRule(fault) ? repairOf(fault) : undefined;
    const restored = rules
      .filter((rule) => endsRule(repair ?? fault, rule))
      .map((rule) => ({ ...rule, links: rule.links.filter((link) => hasLink(fault.links, ...link)) }))
      .filter(({ links }) => links.length > 0);
    return repair === undefined ? restored : [repair, ...restored];
  },
};

export const MESSAGE_VIEWS: FaultViews<MessageFault['type']> = {
  dropMessage: SINGLE_MESSAGE_VIEW,
  delayMessage: SINGLE_MESSAGE_VIEW,
  duplicateMessage: SINGLE_MESSAGE_VIEW,
  dropNext: RULE_VIEW,
  drop: RULE_VIEW,
  hold: RULE_VIEW,
  release: RULE_VIEW,
  loss: RULE_VIEW,
  duplicate: RULE_VIEW,
  reorder: RULE_VIEW,
  healMessages: {
    ...RULE_VIEW,
    active: (frame) =>
      frame.faults.rules.map((rule) => ({ description: describeActiveRule(rule, presentOrdinals(frame)), undo: [repairOf(rule)] })),
  },
};

/** The action that ends a rule on all of its links. */
export function repairOf(rule: MessageRule): MessageRule | MessageRepair {
  const { links } = rule;
  if ('message' in rule) return { type: 'release', links, message: rule.message };
  return rule.type === 'reorder' ? { type: 'reorder', links, delay: 0 } : { type: rule.type, links, percent: 0 };
}
