/** The headline's small line for disk and clock faults, in Chinese. */
import { durationText } from '../../base/index.ts';
import type { machineReason as english } from '../en/headlineMachines.ts';
import { faultClause } from './activeFaults.ts';

export const machineReason: typeof english = (reason, term) => {
  const fsync = term(' fsync', '落盘');
  switch (reason.type) {
    case 'noHeartbeats':
      return `落盘完成之前，${reason.leader} 发不出心跳，也不应用日志。${reason.first === undefined ? '' : `${reason.first} 将最先超时。`}`;
    case 'waitsForSync': {
      const { members, syncTime, others } = reason;
      const kind = syncTime === undefined ? '' : Number.isFinite(syncTime) ? `耗时 ${durationText(syncTime)} 的` : '卡住的';
      if (others.length > 0) return `${members.join('、')} 在等${kind}${fsync}；${faultClause(others)}。`;
      return `${members.join('、')} 在等${kind}${fsync}。返回之前，etcd 既不发送 Raft 消息，也不应用日志。`;
    }
    case 'disk':
      if (Number.isFinite(reason.syncTime))
        return `每次${term(' fsync ', '落盘')}耗时 ${durationText(reason.syncTime)}，${reason.member} 落盘之后才计入多数派。`;
      return reason.isIdle
        ? `${reason.member} 暂时一切正常，到下一次写入时才会卡住。`
        : `${reason.member} 的${term(' fsync ', '落盘操作')}不返回，提交日志时不计入多数派。`;
    case 'clockRate':
      return reason.isLeader
        ? `Leader 每 ${durationText(reason.heartbeat)} 发一次心跳，租约会${reason.isFast ? '提前' : '推迟'}过期。`
        : `${reason.member} 的${term('选举超时', '倒计时')}变为 ${durationText(reason.electionTimeout)} 到 ${durationText(2 * reason.electionTimeout)}。Raft 的安全性不依赖时钟。`;
    case 'wallClock':
      return '计时器和租约用的是单调时钟，不受影响；服务日志的时间戳会不准。';
  }
};
