/** Chinese wording of the results of commands about the cluster. */
import { memberName } from '../../base/index.ts';
import { type ClusterResult, summarizeReports } from '../en/clusterResults.ts';
import type { ResultOfType, ResultWording } from '../en/results.ts';
import { spaced, whose } from './clientName.ts';

/** @param who the client, as the subject of the statement; may be '' */
export function describeCluster(result: ClusterResult, member: string, who: string): ResultWording {
  switch (result.type) {
    case 'running':
      return ['执行中', `${whose(who)}“${result.typed}”正在执行。`];
    case 'endpoints':
      return describeEndpoints(result, who);
    case 'members':
      return describeMembers(result, member, who);
    case 'leaderMoved':
      return ['OK', spaced`${who}已把 Leader 转移给${result.leader === undefined ? '其他节点' : memberName(result.leader)}。`];
    case 'alarms': {
      const alarms = result.alarms.join('、');
      if (alarms === '') return ['无告警', spaced`${who}没有查到告警。`];
      return result.isCleared ? ['已解除', spaced`${who}解除了 ${alarms} 告警。`] : [alarms, spaced`${who}查到 ${alarms} 告警。`];
    }
    case 'ok':
      return ['OK', `${whose(who)}${result.typed === undefined ? '请求' : `“${result.typed}”`}执行成功。`];
  }
}

function describeEndpoints({ typed, reports }: ResultOfType<'endpoints'>, who: string): ResultWording {
  const { passed, all, areMembers, silent, refusing, reasons, leaders, knowsLeader, hashes } = summarizeReports(
    reports,
    '未知地址',
  );
  const isSingle = reports.length === 1;
  const targets = isSingle && areMembers ? `${all[0]}` : `${reports.length} 个${areMembers ? '节点' : '地址'}`;
  const count = `${passed}/${reports.length} `;
  const detail = (note = '') =>
    (silent.length > 0 ? spaced`${silent.join('、')}没有响应。` : '') +
    (refusing.length > 0 ? spaced`${refusing.join('、')}报告了“${reasons}”。` : '') +
    note;
  function share(yes: string, no: string): string {
    if (passed === 0) return isSingle ? no : `全都${no}`;
    if (passed < reports.length) return `其中 ${passed} 个${yes}`;
    return isSingle ? yes : `全都${yes}`;
  }
  const label = (yes: string, no: string) => (isSingle && areMembers ? share(yes, no) : count + yes);
  if (typed === 'defrag')
    return [
      label('完成碎片整理', '未完成碎片整理'),
      spaced`${who}对 ${targets}做碎片整理，${share('成功了', '没有成功')}。`,
      detail(passed > 0 ? '碎片整理只缩小节点自己的文件，不改变任何 key。' : ''),
    ];
  if (typed === 'endpoint health') {
    const failureNote = silent.length > 0 ? '节点要连上获得多数派支持的 Leader，才能通过检查。' : '';
    return [
      label('健康', '不健康'),
      spaced`${who}对 ${targets}做健康检查，${share('通过了', '没有通过')}。`,
      detail(passed > 0 ? '只要有节点通过检查，就说明多数派仍在工作。' : failureNote),
    ];
  }
  if (typed === 'move-leader')
    return ['失败', spaced`${who}没能转移 Leader，因为 move-leader 必须发给 Leader。`, spaced`这次发给了${all.join('、')}。`];
  const short = `${count}已响应`;
  if (passed === 0) return [short, `${whose(who)}“${typed}”执行失败。`, detail()];
  const noneLeads = `${passed === 1 ? '该节点' : '但都'}${knowsLeader ? '不是' : '不知道谁是'} Leader`;
  const leading = leaders.length > 0 ? `${leaders.join('、')} ${leaders.length > 1 ? '都' : ''}自称是 Leader` : noneLeads;
  const finding = typed === 'endpoint status' ? leading : hashes && HASHES[hashes];
  const responders = passed < reports.length ? `${targets}中 ${passed} 个` : targets;
  return [
    short,
    spaced`${who}收到了 ${responders}的响应${finding ? `，${finding}` : ''}。`,
    detail('这条命令由节点在本地处理，不需要多数派。'),
  ];
}

const HASHES = { match: '哈希值一致', differ: '哈希值不一致', apart: '但 revision 不同，哈希值无法比较' };

function describeMembers(result: ResultOfType<'members'>, member: string, who: string): ResultWording {
  const { request, voters, learners, changed, isLearner, awaitsStart } = result;
  const name = changed === undefined ? '一个节点' : memberName(changed);
  const majority = `${voters} 个节点中的 ${Math.floor(voters / 2) + 1} 个`;
  const note = `${awaitsStart ? spaced`${name}还未启动。` : ''}${learners > 0 && !isLearner ? 'Learner 没有投票权。' : ''}`;
  if (request === 'memberList') {
    const members = `${voters + learners} 个节点`;
    const rule = voters === 1 ? '唯一的投票节点自己就是多数派' : `多数派是 ${majority}`;
    return [
      members,
      spaced`${who}从 ${member} 查到集群有 ${members}，没有在运行的也算。`,
      `${rule}。列表中的 false 表示“不是 Learner”。${note}`,
    ];
  }
  if (result.isUnplaced) {
    const added = isLearner ? '已添加一个没有投票权的 Learner。' : `已添加一个节点，多数派变为 ${majority}。`;
    return ['已添加', spaced`${who}${added}`, '该节点永远无法启动，因为 peer URL 不属于任何机器。'];
  }
  if (isLearner) return ['已添加', spaced`${who}已把${name}添加为没有投票权的 Learner。`, `多数派仍是 ${majority}。${note}`];
  const changedMajority = `，多数派变为 ${majority}`;
  if (request === 'memberAdd') return ['已添加', spaced`${who}已把${name}加入集群${changedMajority}。`, note];
  if (request === 'memberRemove') return ['已移除', spaced`${who}已把${name}移出集群${changedMajority}。`, note];
  if (changed === undefined) return ['已提升', spaced`${who}已把一个 Learner 提升为投票节点。`];
  return ['已提升', spaced`${who}已把${name}提升为投票节点${changedMajority}。`, note];
}
