/** The submenu for the faults of a member's disk and clock. */
import { clockRateOf, type MemberFrame, syncTimeOf, wallClockErrorOf } from '../../../../view/index.ts';
import type { Fault } from '../../../../workers/index.ts';
import type { StageMenuItem } from './MenuPopover.tsx';
import type { MenuContext } from './menuContext.ts';

/** µs: long enough to delay heartbeats, but shorter than an election timeout. */
const SLOW_SYNC = 200_000;
const RATES = [1.5, 0.5];
const JUMP_SECONDS = [5, -5];

export function machineMenuItem(
  { ordinal: member }: MemberFrame,
  { frame, messages, actions, onDone }: MenuContext,
): StageMenuItem {
  const { machine: texts } = messages;
  const item = (id: string, text: string, fault: Fault, isRepair = false): StageMenuItem => ({
    id,
    text,
    icon: fault.type === 'disk' ? 'disk' : 'clock',
    fault: !isRepair,
    act() {
      actions.inject(fault);
      onDone();
    },
  });
  const syncTime = syncTimeOf(frame, member);
  const currentRate = clockRateOf(frame, member);
  const isClockWrong = currentRate !== 1 || wallClockErrorOf(frame, member) !== 0;
  const disk = [
    syncTime !== undefined && item('disk-ok', texts.repairDisk, { type: 'disk', member }, true),
    syncTime !== SLOW_SYNC &&
      item('disk-slow', texts.slowDownDisk(SLOW_SYNC / 1000), { type: 'disk', member, syncTime: SLOW_SYNC }),
    syncTime !== Number.POSITIVE_INFINITY && item('disk-stall', texts.stallDisk, { type: 'disk', member, syncTime: 'stall' }),
  ].filter((each) => each !== false);
  const clock = [
    ...(isClockWrong ? [item('clock-ok', texts.correctClock, { type: 'clock', member }, true)] : []),
    ...RATES.filter((rate) => rate !== currentRate).map((rate) =>
      item(`clock-x${rate}`, texts.setRate(rate), { type: 'clock', member, rate }),
    ),
    ...JUMP_SECONDS.map((seconds) =>
      item(`clock-jump${seconds}`, texts.jump(seconds), { type: 'clock', member, jump: seconds * 1_000_000 }),
    ),
  ];
  return { id: 'machine', text: texts.menu, icon: 'disk', fault: true, act: () => {}, submenu: [disk, clock] };
}
