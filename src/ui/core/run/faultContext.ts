/** The cluster state that fault lines and refusals refer to on the page. */

import { type Frame, isCut, isPresent, presentOrdinals, topLeader } from '../../../view/index.ts';
import type { FaultContext } from '../../../workers/index.ts';

export function faultContextOf(frame: Frame): FaultContext {
  return {
    dialect: 'serve',
    members: presentOrdinals(frame),
    removed: frame.members.filter((member) => member.hasStarted && !isPresent(member)).map(({ ordinal }) => ordinal),
    leader: topLeader(frame)?.ordinal ?? 0,
    isRunning: (member) => frame.members[member - 1]?.health === 'up',
    isCut: (from, to) => isCut(frame, from, to),
    rules: frame.faults.rules,
    isSlowed: (from, to) => `${from}>${to}` in frame.faults.latencies,
  };
}
