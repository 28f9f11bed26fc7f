/**
 * The text that primes the compression of links, after that of runs: the formats' keys and common words. Links of version 1 can be
 * decoded only with exactly these bytes.
 */
import { primedModelWith } from '../runs/index.ts';

export const primedDocumentModel = primedModelWith(
  [
    '{"format":"etcdscope assignment 1","title":"Homework 1","items":[{"type":"lesson","id":"L01","title":{"en":"How a write',
    ' is committed","zh":"一次写入如何提交"},"look":{"en":"Watch the log of each member.","zh":"注意看每个节点的日志。"},"scenes":[{"fo',
    'rmat":"etcdscope run 2","title":"","scenario":{"members":3,"jitter":0,"boot":"lean","electionTimeouts":{"1":[10],"2":[1',
    '3],"3":[17]}},"journal":[{"at":1.003,"put":["a","1"]}],"end":2.001001,"place":{"at":1.002},"marks":[{"at":1.002,"ask":{',
    '"en":"n1 is the leader of term 1, and n3 has crashed. What happens when a client writes a key?","zh":"n1 是任期 1 的 Lea',
    'der，n3 已经宕机。客户端写入一个 key，会怎样？"},"of":"log","show":{"view":"memberLog","member":1,"line":"became leader"},"ans',
    'wers":[{"text":{"en":"It succeeds: two of three are a quorum","zh":"成功：3 个节点中的 2 个构成多数派"},"isRight":true,"why":',
    '{"en":"The leader commits an entry once a majority has it on disk, then applies it to the store with a new revision.","',
    'zh":"多数节点把这条日志落盘之后，Leader 就提交并应用它，产生新的 revision。"}},{"text":{"en":"It waits until the request times out","z',
    'h":"一直等待，直到请求超时"},"why":{"en":"A follower that does not respond cannot block the others, so the cluster still work',
    's.","zh":"没有响应的 Follower 不会影响其他节点，所以集群仍然可以工作。"}}]},{"at":2.001,"say":{"en":"Without heartbeats for an ele',
    'ction timeout, n2 becomes a candidate and asks for votes. Only a member whose log is up to date can be elected. A read o',
    'r a watch after the partition sees the same value, and the lease expires.","zh":"一个选举超时内没有收到心跳，n2 就成为 Candidat',
    'e 并发起投票。只有日志足够新的节点才能当选。网络分区恢复后，读取和 watch 得到同样的结果，租约也会到期。"},"of":"needed"}],"digests":[{"at":2.0',
    '01001,"digest":"1:0c3d"}]}]},{"type":"question","text":"Which","answers":[{"text":"Yes","isRight":true},{"text":"No"}]}',
    ',{"type":"challenge","id":"L01","title":{"en":"Restart a member","zh":"重启节点"},"story":{"en":"Run `etcdctl endpoint st',
    'atus` and `member list`.","zh":"先执行命令，再查看服务端日志。"},"challenge":{"format":"etcdscope run 2","title":"","scenario":{',
    '"jitter":0,"boot":"lean","electionTimeouts":{"1":[10]}},"place":{"at":1.002001},"digests":[{"at":1.002001,"digest":"1:0',
    'e34"}],"challenge":{"at":1.002001,"text":{"en":"Make the put succeed.","zh":"让写入成功。"},"why":{"en":"That is why.","zh"',
    ':"因此不能提交。"},"goal":"count(n => true) == 3 && answered() > 0 && all(n => commit(n) >= 1)","always":"leader() == n1","i',
    'mpossibleAfter":"since() > 2s","allowed":["write","lease","maintenance","member","moveLeader","stop","start","pause","ti',
    'meout","cut","heal","slow"],"limit":120,"hints":[{"en":"Isolate the leader first.","zh":"先隔离 Leader。"}],"missed":[{"wh',
    'en":"did(stop) > 0 && role(n1) == follower && term(n2) > 1","text":{"en":"Try again.","zh":"再试一次。"}}]}}}]}\n',
    '{"format":"etcdscope submission 1","assignment":"0123456789abcdef","title":"作业","name":"","items":[{"answers":[0,1,nul',
    'l]},{},{"attempt":{"journal":[{"at":3.718293,"stop":4},{"at":5.034867,"put":["x","1"],"client":2}],"end":5.062868}},{"an',
    'swers":[2]},{"attempt":{"journal":[{"at":',
  ].join(''),
);
