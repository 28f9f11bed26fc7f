/** The views of crash, restart, pause, resume, and of triggered and chosen election timeouts. */

import { isPaused } from '../../frame/faultSelectors.ts';
import { isPresent } from '../../frame/membership.ts';
import type { Fold } from '../state.ts';
import { changeMember, noEffect } from './conditions.ts';
import type { FaultViews } from './faultView.ts';

export const PROCESS_VIEWS: FaultViews<'crash' | 'restart' | 'pause' | 'resume' | 'electionTimeout' | 'timeoutFirst'> = {
  crash: {
    describe: ({ member }) => ({ is: 'stop', members: [member] }),
    effect: (conditions, { member }) => changeMember(conditions, member, { process: 'stopped' }),
    isHarmful: () => true,
    fold(fold, { member }) {
      setPaused(fold, member, false);
      setStartedAt(fold, member, undefined);
    },
    undo: ({ member }) => [{ type: 'restart', member }],
    active: ({ members }) =>
      members
        .filter((member) => member.health !== 'up' && member.hasStarted && member.isWiped !== true && isPresent(member))
        .map(({ ordinal: member, ending }) => ({
          description: { is: ending === 'shutdown' ? 'shutdown' : 'stop', members: [member], text: '' },
          undo: [{ type: 'restart', member }],
        })),
  },
  restart: {
    describe: ({ member }) => ({ is: 'start', members: [member] }),
    effect: (conditions, { member }) => changeMember(conditions, member, { process: 'running' }, 'stopped'),
    isHarmful: () => false,
    fold: foldStart,
    undo: ({ member }) => [{ type: 'crash', member }],
  },
  pause: {
    describe: ({ member }) => ({ is: 'pause', members: [member] }),
    effect: (conditions, { member }) => changeMember(conditions, member, { process: 'paused' }, 'running'),
    isHarmful: () => true,
    fold: (fold, { member }, time) => setPaused(fold, member, isRunning(fold, member, time)),
    undo: ({ member }) => [{ type: 'resume', member }],
    active: (frame) =>
      frame.faults.paused
        .filter((member) => isPaused(frame, member))
        .map((member) => ({ description: { is: 'pause', members: [member], text: '' }, undo: [{ type: 'resume', member }] })),
  },
  resume: {
    describe: ({ member }) => ({ is: 'resume', members: [member] }),
    effect(conditions, { member }) {
      const process = conditions.frame.members[member - 1]?.ending === 'shuttingDown' ? 'exiting' : 'running';
      changeMember(conditions, member, { process }, 'paused');
    },
    isHarmful: () => false,
    fold: (fold, { member }) => setPaused(fold, member, false),
    undo: ({ member }) => [{ type: 'pause', member }],
  },
  electionTimeout: {
    describe: ({ members }) => ({ is: 'timeout', members }),
    effect: noEffect,
    isHarmful: () => false,
    undo: () => [],
  },
  timeoutFirst: {
    describe: ({ member }) => ({ is: 'first', members: [member] }),
    effect: noEffect,
    isHarmful: () => false,
    undo: () => [],
  },
};

export function foldStart(fold: Fold, { member: ordinal }: { readonly member: number }, time: number): void {
  const member = fold.members[ordinal - 1];
  if (member === undefined || member.isDestroyed || isRunning(fold, ordinal, time)) return;
  setPaused(fold, ordinal, false);
  Object.assign(member, { startedAt: time, ending: undefined, isWiped: false });
}

/** A boot row follows all action rows of its instant, so `health` alone misses a member that has just been started. */
export function isRunning({ members }: Fold, ordinal: number, time: number): boolean {
  const member = members[ordinal - 1];
  return member?.startedAt !== undefined && (member.health === 'up' || member.startedAt === time);
}

function setStartedAt({ members }: Fold, ordinal: number, time: number | undefined): void {
  const member = members[ordinal - 1];
  if (member !== undefined) member.startedAt = time;
}

function setPaused(fold: Fold, ordinal: number, paused: boolean): void {
  if (fold.faults.paused.includes(ordinal) === paused) return;
  const others = fold.faults.paused.filter((other) => other !== ordinal);
  fold.faults = { ...fold.faults, paused: paused ? [...others, ordinal] : others };
}
