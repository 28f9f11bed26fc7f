/**
 * The text that primes the compression model: the format's keys and the tutorial's values, with the most common last. Links of
 * version 1 can be decoded only with exactly these bytes.
 */
import { utf8Encode } from '../../base/index.ts';
import { type CompressionModel, cloneModel, trainModel } from './model.ts';

let trainedModel: CompressionModel | undefined;

/** A fresh copy of the primed model. */
export function primedModel(): CompressionModel {
  trainedModel ??= trainModel(SAMPLE);
  return cloneModel(trainedModel);
}

/** Like {@link primedModel}, for a format that embeds runs and has a text of its own. */
export function primedModelWith(text: string): () => CompressionModel {
  let model: CompressionModel | undefined;
  return () => {
    model ??= trainModel(SAMPLE + utf8Encode(text));
    return cloneModel(model);
  };
}

const SAMPLE = utf8Encode(
  [
    '{"format":"etcdscope run 1","title":"Two leaders, one term","scenario":{"seed":7,"members":3,"latency":0.02,"jitter":0',
    ',"uneven":{"1-3":0.08,"2>4":0.005},"clientLatency":0.005,"diskSync":0.01,"preVote":false,"checkQuorum":false,"boot":"l',
    'ean","snapshotCount":100,"catchUpEntries":10,"electionTimeouts":{"1":[10],"2":[15,15,12],"3":[19]},"quotaBytes":167772',
    '16},"journal":[{"at":2.5,"stop":1},{"at":8.25,"pause":5},{"at":9.5,"resume":5},{"at":10.125,"electionTimeout":[2,3]},{',
    '"at":11.5,"ask":{"type":"leaseGrant","ttl":60},"client":2},{"at":12.75,"ask":{"type":"leaseKeepAlive","id":"694d8a3c5e',
    '71f201"},"client":2},{"at":13.5,"ask":{"type":"put","key":"lock","value":"held","lease":"694d8a3c5e71f201"},"client":2',
    '},{"at":14,"ask":{"type":"txn","compare":[{"target":"value","key":"user1","value":"bad"},{"target":"mod","key":"name",',
    '"modRevision":3},{"target":"create","key":"name","createRevision":0}],"success":[{"type":"deleteRange","key":"user1"}]',
    ',"failure":[{"type":"put","key":"user1","value":"good"}]},"client":3,"to":2},{"at":15,"ask":{"type":"memberAdd","peerU',
    'rls":["http://n4:2380"],"isLearner":true},"client":3,"to":2},{"at":16,"ask":{"type":"memberList"},"client":3,"to":2},{',
    '"at":17,"ask":{"type":"memberRemove","id":"8e9e05c52164694d"},"client":3,"to":2},{"at":18,"ask":{"type":"status"},"cli',
    'ent":3,"to":2},{"at":19,"ask":{"type":"moveLeader","targetId":"8e9e05c52164694d"},"client":3,"to":2},{"at":20,"ask":{"',
    'type":"compaction","revision":5},"client":3,"to":2},{"at":21,"ask":{"type":"watch","key":"/cron/jobs/","rangeEnd":"/cr',
    'on/jobs0","startRevision":2,"prevKv":true},"client":3,"to":3},{"at":21.5,"ask":{"type":"authUserAdd","name":"root","pa',
    'ssword":"secret"},"client":4,"timeout":"never"},{"at":21.75,"get":"name","client":5,"token":"simple.1","login":{"name"',
    ':"root","password":"secret"}},{"at":22,"cancel":12},{"at":23,"watch":"name","client":4,"to":3},{"at":25,"cut":"1-3"},{',
    '"at":26,"cut":"3>1"},{"at":27,"heal":"1-3"},{"at":28.5,"cut":"2-1,3,4,5","cause":"isolate:2"},{"at":29,"heal":"1,2-3,4',
    ',5","cause":"wall:1"},{"at":30.5,"cut":"1-2,3,4,5","cause":"wall:2","wall":[0.5,0,0.25,1]}],"end":40,"place":{"at":31.',
    '5,"isPlaying":true},"consoles":{"tabs":[{"client":2,"history":["etcdctl put name etcd","watch /cron/jobs/ --prefix","l',
    'ease grant 60","member list","endpoint status --cluster -w table","get --prefix \\"\\"","txn -i","compact 5","del name"]',
    ',"running":{"line":"watch name","calls":[13]}}]},"marks":[{"at":4.5,"say":{"en":"The leader has the entry.","zh":"日志已提',
    '交。"}},{"at":5,"ask":{"en":"What happens next?","zh":"接下来会怎样？"},"answers":[{"text":{"en":"Nothing","zh":"没事"},"isRight"',
    ':true,"why":{"en":"A majority is two.","zh":"多数派是两个。"}},{"text":{"en":"An election","zh":"开始选举"},"why":"n1"}]}],"diges',
    'ts":[{"at":31.5,"digest":"1:0a2f"}]}\n{"format":"etcdscope run 1","title":"Raft, etcd and the majority","scenario":{"se',
    'ed":42},"journal":[{"at":3,"put":["name","etcd"]},{"at":3.4,"put":["color","red"]},{"at":4.15,"put":["color","green"]}',
    ',{"at":6.718293,"put":["name","raft"],"client":2},{"at":9.034867,"get":"name","client":2},{"at":12.497105,"put":["/cro',
    'n/jobs/job1","hello"],"client":3,"to":2},{"at":15.620431,"get":"/cron/jobs/job1","client":3,"to":2},{"at":18.385926,"a',
    'sk":{"type":"range","key":"/cron/jobs/","rangeEnd":"/cron/jobs0"},"client":2},{"at":21.904318,"ask":{"type":"range","k',
    'ey":"name","serializable":true},"client":3,"to":2},{"at":24.273649,"del":"name","client":3,"to":2},{"at":27.851072,"st',
    'op":1},{"at":31.146583,"put":["stock","10"],"client":2,"to":3},{"at":34.529716,"start":1},{"at":39.962804,"stop":5},{"',
    'at":43.317258,"start":5},{"at":48.740631,"cut":"1,2-3,4,5","cause":"wall:1","wall":[0.4321,0,0.5678,1]},{"at":53.18594',
    '7,"put":["color","blue"],"client":3,"to":4},{"at":59.603172,"heal":"1,2,3,4,5"},{"at":64.27185,"cut":"2-3"},{"at":68.9',
    '35486,"stop":3}],"place":{"at":70.408293},"consoles":{"tabs":[{"client":2,"history":["put name raft","get name","get /',
    'cron/jobs/ --prefix","put stock 10"]},{"client":3,"member":2,"history":["put /cron/jobs/job1 hello","get /cron/jobs/jo',
    'b1","get name --consistency=s","del name","put color blue"]}],"front":1}}',
  ].join(''),
);
