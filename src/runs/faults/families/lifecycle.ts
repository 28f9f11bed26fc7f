/** Member lifecycle faults: a graceful shutdown, deleting its data directory, a start with one of etcd's flags, and a restore. */
import { memberName } from '../../../base/index.ts';
import { BYTES } from '../../notation/sharedShapes.ts';
import { flag, integer, pattern } from '../../validation/scalars.ts';
import { defaultField, MEMBER_FIELD, MEMBERS_FIELD, optionalField, requiredField, UNLIMITED } from '../row/fields.ts';
import { type FaultContext, type FaultText, type LineForm, lineForm, MEMBERS_OR_REMOVED, type Operand } from '../row/operands.ts';
import { type FaultDefinitions, forEachMember } from '../row/row.ts';

const BUMP = integer(0, UNLIMITED);
const SNAPSHOT = { file: BYTES, memory: pattern<string>('bytes', /^[^\u0100-\uffff]*$/) };

export const LIFECYCLE_FAULTS: FaultDefinitions<'shutdown' | 'wipe' | 'startExisting' | 'forceNewCluster' | 'restore'> = {
  shutdown: {
    key: 'shutdown',
    version: 2,
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Sends SIGTERM to this member') },
    lines: [
      forEachMember(
        'shutdown',
        'shutdown 2',
        { en: 'send SIGTERM: a leader tries to transfer leadership', zh: '发送 SIGTERM：Leader 会先尝试转移 Leader 身份' },
        MEMBERS_OR_REMOVED,
      ),
    ],
    refuse: ({ member }, { isRunning }) =>
      isRunning(member) ? undefined : { en: `${memberName(member)} is not running`, zh: `${memberName(member)} 没有在运行` },
  },
  wipe: {
    key: 'wipe',
    version: 2,
    target: 'member',
    fields: {
      member: requiredField(MEMBER_FIELD, 'Deletes the data directory of this stopped member'),
      isDestroyed: optionalField({ file: flag, memory: flag }, 'The machine is gone too, and never starts again'),
    },
    lines: [
      forEachMember(
        'wipe',
        'wipe 2',
        { en: 'delete the data directory of a stopped member', zh: '删除宕机节点的数据目录' },
        MEMBERS_OR_REMOVED,
      ),
    ],
    refuse: refuseIfRunning,
  },
  startExisting: {
    key: 'startExisting',
    version: 2,
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Starts this member with --initial-cluster-state existing') },
    lines: [
      startWith('startExisting', '--initial-cluster-state existing', {
        en: 'start it to join the cluster; ignored if it has data',
        zh: '启动节点并加入现有集群；节点已有数据时忽略此参数',
      }),
    ],
    refuse: refuseIfRunning,
  },
  forceNewCluster: {
    key: 'forceNewCluster',
    version: 2,
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Starts this member with --force-new-cluster') },
    lines: [
      startWith('forceNewCluster', '--force-new-cluster', {
        en: 'start it as the only member, with the entries that it knows to be committed',
        zh: '以单节点集群启动，保留它已知已提交的条目',
      }),
    ],
    refuse: refuseIfRunning,
  },
  restore: {
    key: 'restore',
    version: 2,
    target: 'size',
    fields: {
      size: requiredField(MEMBER_FIELD, 'Restores the wiped cluster from a snapshot: the number of its members'),
      bumpRevision: defaultField({ file: BUMP, memory: BUMP }, 0, 'As --bump-revision with --mark-compacted; default: 0'),
      members: optionalField(MEMBERS_FIELD, 'As --initial-cluster; default: the scenario’s initial members'),
      snapshot: optionalField(SNAPSHOT, 'A file from snapshot save; default: the scenario’s'),
    },
    lines: [], // `etcdutl snapshot restore`
  },
};

function startWith(type: 'startExisting' | 'forceNewCluster', flag: string, help: FaultText): LineForm {
  const flagOperand: Operand<string> = { pattern: flag.replace(' ', '[ =]'), read: (text) => text };
  return lineForm({
    example: `start 2 ${flag}`,
    help,
    operands: [MEMBERS_OR_REMOVED, flagOperand],
    faults: ([members]) => members.map((member) => ({ type, member })),
  });
}

function refuseIfRunning({ member }: { readonly member: number }, { isRunning }: FaultContext): FaultText | undefined {
  return isRunning(member)
    ? { en: `${memberName(member)} is running; stop it first`, zh: `${memberName(member)} 正在运行，请先关闭它或让它宕机` }
    : undefined;
}
