/**
 * The solutions of the lessons' challenges, in words. Each describes the `solution` in the lesson's source, which the compiler has
 * played. They are kept apart from the lessons, so that they never get into a link or an assignment.
 */
import type { BilingualText } from './types.ts';

/** By the lesson's id. */
export const SOLUTIONS: Readonly<Record<string, BilingualText>> = {
  L01: {
    en: 'Send the put to n3, so that it must be forwarded to the leader and answered by n3: `put name etcd --endpoints=n3:2379`.',
    zh: '把 put 发给 n3，这样请求要先转发给 Leader，再由 n3 响应：`put name etcd --endpoints=n3:2379`。',
  },
  L02: {
    en: 'Crash n4 and n5. Then run `put x 1` on n1.',
    zh: '让 n4 和 n5 宕机，再在 n1 上执行 `put x 1`。',
  },
  L03: {
    en: 'Crash n6 and n7. Write ten entries on n1: `for i in $(seq 10); do etcdctl put k $i; done`. When the last is committed, pause, crash n1, and start n6 and n7. Play on until there is a leader.',
    zh: '让 n6 和 n7 宕机，在 n1 上写入 10 个条目：`for i in $(seq 10); do etcdctl put k $i; done`。等最后一个提交后，暂停播放，让 n1 宕机，启动 n6 和 n7，再继续播放，直到选出 Leader。',
  },
  L04: {
    en: 'Start n1 and n2, and wait for a leader. The first entry of its term is at index 4, so run `put noop 4`.',
    zh: '启动 n1 和 n2，等它们选出 Leader。它任期内的第一个条目在索引 4，所以执行 `put noop 4`。',
  },
  L05: {
    en: 'Find n3’s ID with `member list`. Then run `move-leader ID` on the leader n1.',
    zh: '用 `member list` 查到 n3 的 ID，再在 Leader n1 上执行 `move-leader ID`。',
  },
  L06: {
    en: 'Pause, crash n1, and make the other four time out together. Play until all four are candidates, pause, and make all four time out together again. Then play on.',
    zh: '暂停播放，让 n1 宕机，再让其余 4 个节点同时超时。播放到这 4 个节点都成为 Candidate 时再次暂停，让这 4 个节点再同时超时一次，然后继续播放。',
  },
  L07: {
    en: 'Isolate n1, and wait until n2 is elected. Heal the network, and wait until n1 is a follower in n2’s term. Then isolate n2, and wait for the next election.',
    zh: '隔离 n1，等 n2 当选。恢复网络，等 n1 成为 n2 任期内的 Follower，再隔离 n2，等待下一次选举。',
  },
  L08: {
    en: 'Pause, crash n3, and run `put d 1` on n2. Play until n2 has written the new entry to its disk. Pause, crash n2, start n3 and reconnect n1. Play on until n3 is elected.',
    zh: '暂停播放，让 n3 宕机，在 n2 上执行 `put d 1`。等 n2 把新条目写入磁盘后再次暂停，让 n2 宕机，启动 n3，并恢复 n1 的连接。继续播放，直到 n3 当选。',
  },
  L10: {
    en: 'Pause, isolate n3, and reconnect n4. Then play on until n1 commits entry 3.',
    zh: '暂停播放，隔离 n3，恢复 n4 的连接，再继续播放，直到 n1 提交条目 3。',
  },
  L11: {
    en: 'Pause, cut the directions n1 → n3 and n2 → n1, and run `put x 1` on n1. Once n2 has the entry, crash n1 and heal all links. Pause as soon as n2 is elected, isolate it, crash it, and start n1. Play on until n1 is elected and commits the put.',
    zh: '暂停播放，切断 n1 → n3 和 n2 → n1 这两个方向，在 n1 上执行 `put x 1`。等 n2 收到这个条目，让 n1 宕机，并恢复所有链路。n2 一当选就暂停播放，隔离它并让它宕机，再启动 n1。继续播放，直到 n1 当选并提交这次写入。',
  },
  L12: {
    en: 'Isolate n5, and play on.',
    zh: '隔离 n5，然后继续播放。',
  },
  L13: {
    en: 'Crash n1 and n2, and start n3. Alone, it cannot be elected. Start n2 too: n2 is elected, and still has x=1.',
    zh: '让 n1 和 n2 宕机，启动 n3：只有它一个节点，无法当选。再启动 n2：n2 当选，x=1 仍然在。',
  },
  L14: {
    en: 'Run `put x 1` on n1, and wait until every member has it. Isolate n3, run `put x 2`, and wait until n2 has it. Run `put x 3`, and pause at its OK, before n2 has applied it. Enter `get x --consistency=s` in one console for each member, and play on.',
    zh: '在 n1 上执行 `put x 1`，等所有节点都应用它。隔离 n3，执行 `put x 2`，等 n2 应用它。再执行 `put x 3`，一收到 OK 就暂停播放，此时 n2 还没有应用。为每个节点各开一个控制台，分别输入 `get x --consistency=s`，然后继续播放。',
  },
  L16: {
    en: 'Send a txn with the comparison `create("/req/42") = "0"`. If it holds, the txn runs `put order paid` and `put /req/42 done`. Then send the same txn again.',
    zh: '发送一个事务，比较条件是 `create("/req/42") = "0"`，条件成立时执行 `put order paid` 和 `put /req/42 done`。然后原样再发送一次。',
  },
  L17: {
    en: 'Put another key five times, which brings the store to revision 9. Then run `put k tea`, `put k milk` and `put k juice`.',
    zh: '先把另一个 key 写 5 次，让存储的 revision 到 9，再依次执行 `put k tea`、`put k milk` 和 `put k juice`。',
  },
  L18: {
    en: 'Run `put /cron/jobs2 report`.',
    zh: '执行 `put /cron/jobs2 report`。',
  },
  L20: {
    en: 'Crash n1, and start it again after three seconds. After three more seconds, crash the new leader, and wait.',
    zh: '让 n1 宕机，3 秒后重新启动它。再过 3 秒，让新 Leader 宕机，然后等待。',
  },
  L21: {
    en: 'Run `put size small`, `put size big` and `compaction 4`.',
    zh: '依次执行 `put size small`、`put size big` 和 `compaction 4`。',
  },
  L22: {
    en: 'Run `member add n4 --peer-urls=http://n4:2380 --learner`, and start n4. When it has caught up, run `member promote ID` with its ID. Then do the same for n5.',
    zh: '执行 `member add n4 --peer-urls=http://n4:2380 --learner`，并启动 n4。等它追上日志，用它的 ID 执行 `member promote ID`。再对 n5 重复一遍。',
  },
  L23: {
    en: 'Find n2’s ID with `member list`, and run `move-leader ID` on n1. Once n2 is the leader, start n3.',
    zh: '用 `member list` 查到 n2 的 ID，在 n1 上执行 `move-leader ID`。等 n2 成为 Leader，再启动 n3。',
  },
  L24: {
    en: 'Send a txn that runs `put report fresh` if `create("job/bob") = "3"`. Then send one that runs `put report stale` if `create("job/alice") = "2"`.',
    zh: '先发送一个事务：若 `create("job/bob") = "3"`，则执行 `put report fresh`。再发送一个事务：若 `create("job/alice") = "2"`，则执行 `put report stale`。',
  },
  L25: {
    en: 'Run `lease grant 300`. Then run `put /services/shop/web1 10.0.0.1 --lease=ID` with the ID of that lease.',
    zh: '先执行 `lease grant 300`，再用这个租约的 ID 执行 `put /services/shop/web1 10.0.0.1 --lease=ID`。',
  },
  L26: {
    en: 'Send a txn that runs `put /registry/deployments/default/web replicas=8` if `mod("/registry/deployments/default/web") = "3"`.',
    zh: '发送一个事务：若 `mod("/registry/deployments/default/web") = "3"`，则执行 `put /registry/deployments/default/web replicas=8`。',
  },
};
