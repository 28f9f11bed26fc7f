/** The items of a link's menu that drop, hold, lose, duplicate or reorder its messages, and those that end such faults. */
import type { Messages } from '../../../../i18n/index.ts';
import { type Frame, repairOf, rulesBetween } from '../../../../view/index.ts';
import type { Fault } from '../../../../workers/index.ts';
import type { AppActions } from '../../../core/actions/appActions.ts';
import { bothWays } from '../../../core/run/linkLists.ts';
import type { StageMenuItem } from './MenuPopover.tsx';
import { MessageTypePicker } from './MessageTypePicker.tsx';

interface Context {
  readonly frame: Frame;
  readonly messages: Messages['stage'];
  readonly actions: Pick<AppActions, 'inject'>;
  readonly onDone: () => void;
}

const LOSS_PERCENT = 20;
const DUPLICATE_PERCENT = 10;
/** µs: several times the usual latency, and less than the heartbeat interval. */
const REORDER_DELAY = 50_000;

export function messageFaultItems(a: number, b: number, { frame, messages, actions, onDone }: Context): readonly StageMenuItem[] {
  const texts = messages.messageFaults;
  const links = bothWays([[a, b]]);
  const rules = rulesBetween(frame.faults.rules, a, b);
  const inject = (fault: Fault) => {
    actions.inject(fault);
    onDone();
  };
  const isLeader = frame.members[b - 1]?.role === 'leader';
  const picker = <MessageTypePicker ends={isLeader ? [b, a] : [a, b]} onChoose={inject} />;
  const byType: StageMenuItem[] = [{ id: 'by-type', text: texts.byType, icon: 'message', fault: true, act: () => {}, picker }];
  if (rules.some((rule) => 'message' in rule))
    byType.push({ id: 'release', text: texts.release, icon: 'heal', fault: false, act: () => inject({ type: 'release', links }) });
  const random = [
    [{ type: 'loss', links, percent: LOSS_PERCENT }, texts.loss(LOSS_PERCENT)],
    [{ type: 'duplicate', links, percent: DUPLICATE_PERCENT }, texts.duplicate(DUPLICATE_PERCENT)],
    [{ type: 'reorder', links, delay: REORDER_DELAY }, texts.reorder(REORDER_DELAY / 1_000)],
  ] as const;
  return [
    ...byType,
    ...random.map(
      ([rule, text]): StageMenuItem =>
        rules.some(({ type }) => type === rule.type)
          ? { id: `end-${rule.type}`, text: texts.end[rule.type], icon: 'heal', fault: false, act: () => inject(repairOf(rule)) }
          : { id: rule.type, text, icon: rule.type, fault: true, act: () => inject(rule) },
    ),
  ];
}
