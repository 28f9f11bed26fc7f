/** Faults of a member's process: crash, restart, pause, resume, and a triggered election timeout. */
import { MEMBER_FIELD, MEMBERS_FIELD, requiredField } from '../row/fields.ts';
import { lineForm, MEMBERS, MEMBERS_OR_REMOVED } from '../row/operands.ts';
import { type FaultDefinitions, forEachMember } from '../row/row.ts';

export const PROCESS_FAULTS: FaultDefinitions<'crash' | 'restart' | 'pause' | 'resume' | 'electionTimeout'> = {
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
    lines: [forEachMember('pause', 'pause 1,2', { en: 'freeze the processes of members', zh: '暂停节点的进程' })],
  },
  resume: {
    key: 'resume',
    version: 1,
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Resumes a paused member') },
    lines: [forEachMember('resume', 'resume 1,2', { en: 'resume them', zh: '恢复已暂停的节点' })],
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
};
