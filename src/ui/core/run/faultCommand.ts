/** Carries out `fault LINE` in a run. The grammar is lazy-loaded. */

import { fail, memberName, ok } from '../../../base/index.ts';
import type { FaultResult } from '../../../console/index.ts';
import { formatAction, formatNetworkEffect, type Language, type Messages } from '../../../i18n/index.ts';
import {
  describeFault,
  type Frame,
  frameAfter,
  highestTermLeader,
  isCut,
  isCutOrHeal,
  isPresent,
  type ManualOperation,
  networkEffectOf,
  presentOrdinals,
  withNamedLinks,
} from '../../../view/index.ts';
import { type Fault, type FaultContext, loadRunFormat, type Run } from '../../../workers/index.ts';
import { isDrill } from './drill.ts';

/** In a drill, `heal` has the same answer for every link, so that it cannot be used to find the faulty one. */
const ANY_LINK_FAULTY: Partial<FaultContext> = { isCut: () => true, isSlowed: () => true };

export interface FaultPrompt {
  readonly messages: Messages;
  readonly language: Language;
  readonly manual?: ManualOperation | undefined;
  readonly hasClient: (client: number) => boolean;
  /** It is not called in a drill or a manual challenge, where the user makes every repair by hand. */
  readonly onInjected?: ((line: string, faults: readonly Fault[], before: Frame) => void) | undefined;
}

/** @param prompt read for each line */
export async function loadFaultCommand(run: Run, prompt: () => FaultPrompt): Promise<(line: string) => FaultResult> {
  const { readFaultCommand } = await loadRunFormat();
  return (line) => {
    const { messages, language, hasClient, manual, onInjected } = prompt();
    const frame = frameAfter(run.frame(), run.state().waiting);
    const context = faultContextOf(frame, manual);
    const running = frame.members.map(({ ordinal }) => ordinal).filter(context.isRunning);
    const nextWallId = Math.max(0, ...frame.walls.map(({ id }) => id)) + 1;
    const {
      faults: typed,
      output,
      exit,
    } = readFaultCommand(line, { ...context, ...(isDrill(run) && ANY_LINK_FAULTY), hasClient, freeWall: nextWallId }, language);
    // Only the cluster knows when a process exits after SIGTERM.
    if (exit !== 0) return { output, exit, isPending: () => run.pendingActions().some(({ type }) => type === 'shutdown') };
    const injected =
      manual?.inject(typed) ??
      (typed.length === 0 || run.actAll(typed, 'user') ? ok({ faults: typed, hint: undefined }) : fail(undefined));
    if (!injected.ok) {
      if (injected.error !== undefined)
        return { output: `fault: ${messages.console.faultNotStarted}\n`, exit: 1, hint: injected.error };
      const { faultInPast, faultForbidden, faultAtLimit } = messages.console;
      const { atLive, limit } = run.state();
      const reasonAtLive = limit === undefined ? faultForbidden : faultAtLimit;
      return { output: `fault: ${atLive ? reasonAtLive : faultInPast}\n`, exit: 1 };
    }
    const { faults, hint } = injected.value;
    if (manual === undefined && !isDrill(run) && faults.length > 0) onInjected?.(line, faults, frame);
    // While paused, the command exits at once, so that the next line lands at the same instant.
    const isHeld = !run.state().playing || run.state().isClockHeld === true;
    // In a drill, the network's shape would give away the faulty link.
    const network = isDrill(run) ? undefined : networkEffectOf(faults, frame.cut, frameAfter(frame, faults));
    const confirmations = faults.map((fault) => {
      if (network !== undefined && isCutOrHeal(fault))
        return fault === faults.find(isCutOrHeal) ? `${formatNetworkEffect(messages, network, false)}\n` : '';
      if (fault.type === 'crash' && !running.includes(fault.member))
        return `${messages.console.alreadyStopped(memberName(fault.member))}\n`;
      if (fault.type === 'restart' && running.includes(fault.member))
        return `${messages.console.alreadyRunning(memberName(fault.member))}\n`;
      const described = describeFault(fault, frame.faults.rules);
      const description = withNamedLinks(described, 'links' in fault ? fault.links : [], presentOrdinals(frame));
      return `${formatAction(messages, description).answer}\n`;
    });
    // A command that waited for the pause of its own client would be paused too, and block the line that resumes it.
    const awaited = faults.filter(({ type }) => !isHeld && type !== 'pauseClient');
    return {
      output: output + confirmations.join(''),
      exit,
      hint,
      // As a service manager does, wait for a process to exit, so that the next line can remove its data.
      isPending: () =>
        awaited.some((fault) => run.pendingActions().includes(fault) || (manual !== undefined && isExiting(run.frame(), fault))),
    };
  };
}

function isExiting({ members, faults }: Frame, fault: Fault): boolean {
  if (fault.type !== 'shutdown' || faults.paused.includes(fault.member)) return false;
  const member = members[fault.member - 1];
  return member?.health === 'up' && member.ending === 'shuttingDown';
}

/** The cluster state that fault lines and refusals refer to on the page. */
export function faultContextOf(frame: Frame, manual: ManualOperation | undefined): FaultContext {
  const removed = frame.members.filter((member) => member.hasStarted && !isPresent(member)).map(({ ordinal }) => ordinal);
  return {
    dialect: 'serve',
    members: presentOrdinals(frame),
    removed: [...removed, ...(manual?.restored() ?? [])],
    destroyed: frame.members.filter(({ isDestroyed }) => isDestroyed).map(({ ordinal }) => ordinal),
    leader: highestTermLeader(frame)?.ordinal ?? 0,
    isRunning: (member) => frame.members[member - 1]?.health === 'up' || manual?.isWaiting(member) === true,
    isCut: (from, to) => isCut(frame, from, to),
    rules: frame.faults.rules,
    isSlowed: (from, to) => `${from}>${to}` in frame.faults.latencies,
  };
}
