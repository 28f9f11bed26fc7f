/** Faults of a member's process: crash, restart, pause, resume, and triggered and chosen election timeouts. */
import { memberName } from '../../../base/index.ts';
import { MEMBER_FIELD, MEMBERS_FIELD, requiredField } from '../row/fields.ts';
import { lineForm, MEMBER, MEMBERS, MEMBERS_OR_REMOVED } from '../row/operands.ts';
import { type FaultDefinitions, forEachMember } from '../row/row.ts';

export const PROCESS_FAULTS: FaultDefinitions<'crash' | 'restart' | 'pause' | 'resume' | 'electionTimeout' | 'timeoutFirst'> = {
  crash: {
    key: 'stop',
    version: 1,
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Crashes this member; only synced data survives') },
    lines: [
      { ...forEachMember('crash', 'stop 1,2', { en: 'crash members', zh: '让节点宕机' }, MEMBERS_OR_REMOVED), alias: 'crash' },
    ],
  },
  restart: {
    key: 'start',
    version: 1,
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Starts this member from its disk') },
    lines: [
      forEachMember('restart', 'start 1,2', { en: 'restart them from their disks', zh: '从磁盘重启节点' }, MEMBERS_OR_REMOVED),
    ],
  },
  pause: {
    key: 'pause',
    version: 1,
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Stops this member’s process as SIGSTOP does') },
    lines: [forEachMember('pause', 'pause 1,2', { en: 'freeze the processes of members', zh: '挂起节点的进程' })],
  },
  resume: {
    key: 'resume',
    version: 1,
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Resumes a paused member') },
    lines: [forEachMember('resume', 'resume 1,2', { en: 'resume them', zh: '让挂起的节点恢复运行' })],
  },
  electionTimeout: {
    key: 'electionTimeout',
    version: 1,
    target: 'members',
    fields: { members: requiredField(MEMBERS_FIELD, 'Members whose election timeouts are triggered') },
    lines: [
      lineForm({
        example: 'timeout 2,3',
        help: { en: 'trigger the election timeouts of members', zh: '触发节点的选举超时' },
        operands: [MEMBERS],
        faults: ([members]) => [{ type: 'electionTimeout', members }],
      }),
    ],
  },
  timeoutFirst: {
    key: 'first',
    version: 5,
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Gives this member a short election timeout, and the others the longest') },
    lines: [
      lineForm({
        example: 'first 2',
        help: { en: 'make a member time out first', zh: '让一个节点最先选举超时' },
        operands: [MEMBER],
        faults: ([member]) => [{ type: 'timeoutFirst', member }],
      }),
    ],
    refuse({ member }, { isRunning, leader }) {
      if (!isRunning(member)) return { en: `${memberName(member)} is not running`, zh: `${memberName(member)} 没有在运行` };
      if (member !== leader) return undefined;
      return {
        en: `${memberName(member)} is the leader, which has no election timer`,
        zh: `${memberName(member)} 是 Leader，没有选举定时器`,
      };
    },
  },
};
