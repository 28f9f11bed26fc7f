/** The views of a graceful shutdown, a wipe, the starts with a flag, and a restore. Trace rows record their outcomes. */

import { ordinalsUpTo } from '../../../sim/index.ts';
import { isPresent } from '../../frame/membership.ts';
import { changeMember } from './conditions.ts';
import type { FaultViews } from './faultView.ts';
import { foldStart, isRunning } from './process.ts';

export const LIFECYCLE_VIEWS: FaultViews<'shutdown' | 'wipe' | 'startExisting' | 'forceNewCluster' | 'restore'> = {
  shutdown: {
    describe: ({ member }) => ({ is: 'shutdown', members: [member] }),
    effect: (conditions, { member }) => changeMember(conditions, member, { process: 'exiting' }, 'running'),
    isHarmful: () => true,
    fold(fold, { member: ordinal }, time) {
      const member = fold.members[ordinal - 1];
      if (member === undefined || !isRunning(fold, ordinal, time)) return;
      member.ending = 'shuttingDown';
      member.version++;
    },
    // A process that has received SIGTERM cannot be kept alive, so one that has not exited yet is killed.
    undo: ({ member }) => [
      { type: 'crash', member },
      { type: 'restart', member },
    ],
  },
  wipe: {
    describe: ({ member }) => ({ is: 'wipe', members: [member] }),
    effect: (conditions, { member }) => changeMember(conditions, member, { data: 'wiped' }, 'stopped'),
    isHarmful: () => true,
    fold(fold, { member: ordinal, isDestroyed }, time) {
      const member = fold.members[ordinal - 1];
      if (!isDestroyed || !member?.hasStarted || isRunning(fold, ordinal, time)) return;
      member.isDestroyed = true;
      member.version++;
    },
    undo: () => [],
    active: ({ members }) =>
      members
        .filter((member) => member.isWiped === true && isPresent(member))
        .map(({ ordinal }) => ({ description: { is: 'wipe', members: [ordinal], text: '' }, undo: [] })),
  },
  startExisting: {
    describe: ({ member }) => ({ is: 'startExisting', members: [member] }),
    effect: (conditions, { member }) => changeMember(conditions, member, { process: 'running' }, 'stopped'),
    isHarmful: () => false,
    fold: foldStart,
    undo: ({ member }) => [{ type: 'crash', member }],
  },
  forceNewCluster: {
    describe: ({ member }) => ({ is: 'forceNewCluster', members: [member] }),
    effect: (conditions, { member }) => changeMember(conditions, member, { process: 'running', data: 'suspect' }, 'stopped'),
    isHarmful: () => true,
    fold: foldStart,
    undo: () => [],
  },
  restore: {
    describe: () => ({ is: 'restore', members: [] }),
    effect(conditions, { size, members = ordinalsUpTo(size) }) {
      for (const member of members) changeMember(conditions, member, { process: 'running', data: 'suspect' }, 'stopped');
    },
    isHarmful: () => false,
    fold(fold, { size, members = ordinalsUpTo(size) }, time) {
      if (fold.members.some(({ hasStarted, isWiped }) => hasStarted && isWiped !== true)) return;
      for (const member of members) foldStart(fold, { member }, time);
    },
    undo: () => [],
  },
};
