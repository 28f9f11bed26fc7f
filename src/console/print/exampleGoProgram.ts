/** A commented Go program that uses put, get, watch, a transaction and a lease. */
import { exitOnError, goMain } from './generateGoCode.ts';

/** The program's comments, one line each, in the reader's language. */
export type GoExampleComments = Readonly<
  Record<'connect' | 'deadline' | 'put' | 'get' | 'watch' | 'txn' | 'txnTwice' | 'lease' | 'renew' | 'events' | 'expired', string>
>;

/** @param endpoints `host:port` of each member */
export function exampleGoProgram(comments: GoExampleComments, endpoints: readonly string[]): string {
  const body = `// ${comments.deadline}
ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
defer cancel()

// ${comments.put}
put, err := cli.Put(ctx, "/demo/name", "etcd")
${exitOnError('')}
fmt.Println("put: revision", put.Header.Revision)

// ${comments.get}
get, err := cli.Get(ctx, "/demo/name")
${exitOnError('')}
for _, kv := range get.Kvs {
	fmt.Printf("get: %s = %s\\n", kv.Key, kv.Value)
}

// ${comments.watch}
changes := cli.Watch(ctx, "/demo/", clientv3.WithPrefix(), clientv3.WithRev(put.Header.Revision+1))

// ${comments.txn}
// ${comments.txnTwice}
for range 2 {
	txn, err := cli.Txn(ctx).
		If(clientv3.Compare(clientv3.Value("/demo/name"), "=", "etcd")).
		Then(clientv3.OpPut("/demo/name", "raft")).
		Else(clientv3.OpGet("/demo/name")).
		Commit()
${exitOnError('\t')}
	fmt.Println("txn: succeeded =", txn.Succeeded)
}

// ${comments.lease}
lease, err := cli.Grant(ctx, 3)
${exitOnError('')}
_, err = cli.Put(ctx, "/demo/online", "yes", clientv3.WithLease(lease.ID))
${exitOnError('')}
// ${comments.renew}
renewed, err := cli.KeepAliveOnce(ctx, lease.ID)
${exitOnError('')}
fmt.Println("lease: TTL =", renewed.TTL)

// ${comments.events}
for resp := range changes {
	for _, event := range resp.Events {
		fmt.Printf("watch: %s %s %q\\n", event.Type, event.Kv.Key, event.Kv.Value)
		if event.Type == clientv3.EventTypeDelete {
			return // ${comments.expired}
		}
	}
}
log.Fatal("the watch ended before the lease expired")`;
  return goMain(body.split('\n'), endpoints, comments.connect);
}
