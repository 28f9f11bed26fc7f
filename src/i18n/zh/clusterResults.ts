/** Chinese wording of the results of commands about the cluster. */
import { memberName } from '../../base/index.ts';
import { type ClusterResult, summarizeReports } from '../en/clusterResults.ts';
import type { ResultOfType, ResultWording } from '../en/results.ts';

export function describeCluster(result: ClusterResult, member: string): ResultWording {
  switch (result.type) {
    case 'running':
      return ['执行中', `${result.typed} 请求正在处理。`];
    case 'endpoints':
      return describeEndpoints(result);
    case 'members':
      return describeMembers(result, member);
    case 'leaderMoved':
      return ['OK', result.leader === undefined ? 'Leader 已转移。' : `${memberName(result.leader)} 成为 Leader。`];
    case 'alarms': {
      const alarms = result.alarms.join('、');
      if (alarms === '') return ['无告警', '查询时没有告警。'];
      return result.isCleared ? ['已解除', `${alarms} 告警已解除。`] : [alarms, `查询时有 ${alarms} 告警。`];
    }
    case 'ok':
      return ['OK', result.typed === undefined ? '请求成功。' : `“${result.typed}”执行成功。`];
  }
}

function describeEndpoints({ typed, reports }: ResultOfType<'endpoints'>): ResultWording {
  const { passed, all, areMembers, silent, refusing, reasons, leaders, knowsLeader, hashes } = summarizeReports(
    reports,
    '未知地址',
  );
  const only = reports.length === 1 && areMembers ? `${all[0]} ` : undefined;
  const some = `${reports.length} 个${areMembers ? '节点' : '地址'}中有 ${passed} 个`;
  const count = `${passed}/${reports.length} `;
  const detail = (note = '') =>
    (silent.length > 0 ? `${silent.join('、')} 没有响应。` : '') +
    (refusing.length > 0 ? `${refusing.join('、')} 报告：${reasons}。` : '') +
    note;
  const state = (yes: string, no: string, note: string): ResultWording => {
    const own = passed === 0 ? no : yes;
    return only === undefined ? [count + yes, `当时 ${some}${yes}。`, detail(note)] : [own, `${only}当时${own}。`, detail(note)];
  };
  if (typed === 'defrag')
    return state('完成碎片整理', '未完成碎片整理', passed > 0 ? '它只缩小节点自己的文件，不改变任何 key。' : '');
  if (typed === 'endpoint health') {
    const failureNote = silent.length > 0 ? '节点要连上获得多数派支持的 Leader，才能通过检查。' : '';
    return state('健康', '不健康', passed > 0 ? '有节点健康，说明多数派仍在工作。' : failureNote);
  }
  if (typed === 'move-leader') return ['失败', 'Leader 没有转移：move-leader 必须发给 Leader。', `这次发给了 ${all.join('、')}。`];
  const short = `${count}已响应`;
  if (passed === 0) return [short, `“${typed}”执行失败。`, detail()];
  const noneLeads = `${only ? '它' : '都'}${knowsLeader ? '不是' : '不知道谁是'} Leader`;
  const leading = leaders.length > 0 ? `${leaders.join('、')} 自称 Leader` : noneLeads;
  const finding = typed === 'endpoint status' ? leading : hashes && HASHES[hashes];
  return [short, `${only ?? some}已响应${finding ? `，${finding}` : ''}。`, detail('这条命令由节点在本地处理，不需要多数派。')];
}

const HASHES = { match: '哈希值一致', differ: '哈希值不一致', apart: '但 revision 不同，无法比较' };

function describeMembers(result: ResultOfType<'members'>, member: string): ResultWording {
  const { request, voters, learners, changed, isLearner, awaitsStart } = result;
  const name = changed === undefined ? '一个节点' : `${memberName(changed)} `;
  const majority = `${voters} 个节点中的 ${Math.floor(voters / 2) + 1} 个`;
  const note = `${awaitsStart ? `${name}当时还没有启动。` : ''}${learners > 0 && !isLearner ? 'Learner 没有投票权。' : ''}`;
  if (request === 'memberList') {
    const members = `${voters + learners} 个节点`;
    const rule = voters === 1 ? '只有 1 个投票节点，它自己就构成多数派' : `${majority}即构成多数派`;
    return [members, `${member} 列出了 ${members}（未运行的也算）。`, `${rule}。列表中的 false 表示“不是 Learner”。${note}`];
  }
  if (isLearner) return ['已添加', `${name}已添加为 Learner，没有投票权。`, `多数派仍需 ${majority}。${note}`];
  const verb = request === 'memberAdd' ? '已添加' : request === 'memberRemove' ? '已移除' : '已获得投票权';
  if (request === 'memberPromote' && changed === undefined) return [verb, `${name}${verb}。`];
  return [verb, `${name}${verb}：多数派变为 ${majority}。`, note];
}
