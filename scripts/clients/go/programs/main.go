// Tests a served cluster with etcd's Go client; each test loses the leader halfway. Prints a line per test, and exits with 1 if any
// failed. Reads ETCDCTL_ENDPOINTS and ETCDSCOPE_CONTROL.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.etcd.io/etcd/client/v3/mirror"
	"go.etcd.io/etcd/client/v3/namespace"
)

type status struct {
	Ok      bool
	Error   string
	Leader  string
	Members []struct{ Name, State string }
}

func control(line string) status {
	answer, err := http.Post(os.Getenv("ETCDSCOPE_CONTROL"), "text/plain", strings.NewReader(line))
	must(err)
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	must(err)
	var reply status
	must(json.Unmarshal(body, &reply))
	if !reply.Ok {
		panic(line + ": " + reply.Error)
	}
	return reply
}

// Stops the leader, and returns a function that restarts it.
func loseLeader() func() {
	leader := control("status").Leader[1:]
	control("stop " + leader)
	return func() { control("start " + leader) }
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func check(holds bool, what string, values ...any) {
	if !holds {
		panic(fmt.Sprintf(what, values...))
	}
}

func open() *clientv3.Client {
	c, err := clientv3.New(clientv3.Config{Endpoints: strings.Split(os.Getenv("ETCDCTL_ENDPOINTS"), ","), DialTimeout: 10 * time.Second})
	must(err)
	return c
}

// Retries until the put succeeds: as in etcd, a request in flight may fail when the leader is lost.
func put(ctx context.Context, c clientv3.KV, key, value string) int64 {
	for {
		r, err := c.Put(ctx, key, value)
		if err == nil {
			return r.Header.Revision
		}
		if ctx.Err() != nil {
			panic(err)
		}
	}
}

func keysAndTxn(ctx context.Context, c *clientv3.Client) {
	put(ctx, c, "greeting", "hello, Zürich 你好")
	defer loseLeader()()
	put(ctx, c, "after", "x")
	g, err := c.Get(ctx, "greeting")
	must(err)
	check(string(g.Kvs[0].Value) == "hello, Zürich 你好", "got %q", g.Kvs[0].Value)
	t, err := c.Txn(ctx).If(clientv3.Compare(clientv3.Value("greeting"), "=", "no")).
		Then(clientv3.OpPut("x", "1")).Else(clientv3.OpGet("greeting"), clientv3.OpPut("y", "2")).Commit()
	must(err)
	check(!t.Succeeded && len(t.Responses) == 2, "txn: %v", t)
}

func watchOverLeaderChange(ctx context.Context, c *clientv3.Client) {
	events := c.Watch(clientv3.WithRequireLeader(ctx), "w/", clientv3.WithPrefix(), clientv3.WithCreatedNotify())
	<-events
	second := c.Watch(ctx, "w/9", clientv3.WithRev(1))
	next := 0
	read := func(until int) {
		for next < until {
			r, isOpen := <-events
			check(isOpen, "the watch ended at %d", next)
			must(r.Err())
			for _, event := range r.Events {
				check(event.Type == mvccpb.PUT && string(event.Kv.Key) == fmt.Sprintf("w/%d", next), "event %d is %s", next, event.Kv.Key)
				next++
			}
		}
	}
	for i := range 5 {
		put(ctx, c, fmt.Sprintf("w/%d", i), "x")
	}
	read(5)
	defer loseLeader()()
	for i := 5; i < 10; i++ {
		// Create only: a put that is retried after a lost response would produce a second event.
		_, err := c.Txn(ctx).If(clientv3.Compare(clientv3.CreateRevision(fmt.Sprintf("w/%d", i)), "=", 0)).Then(clientv3.OpPut(fmt.Sprintf("w/%d", i), "x")).Commit()
		if err != nil {
			i--
			check(ctx.Err() == nil, "%v", err)
		}
	}
	read(10)
	check(string((<-second).Events[0].Kv.Key) == "w/9", "a second watch on the same stream")
}

func leaseKeptAlive(ctx context.Context, c *clientv3.Client) {
	l, err := c.Grant(ctx, 4)
	must(err)
	_, err = c.Put(ctx, "leased", "x", clientv3.WithLease(l.ID))
	must(err)
	alive, err := c.KeepAlive(ctx, l.ID)
	must(err)
	check(<-alive != nil, "keep-alive ended")
	start := loseLeader()
	for end := time.Now().Add(6 * time.Second); time.Now().Before(end); {
		check(<-alive != nil, "keep-alive ended")
	}
	start()
	g, err := c.Get(ctx, "leased")
	must(err)
	check(g.Count == 1, "a lease of 4 s that is kept alive must exist after 6 s")
	_, err = c.Revoke(ctx, l.ID)
	must(err)
}

func mutex(ctx context.Context, c *clientv3.Client) {
	one, err := concurrency.NewSession(c, concurrency.WithTTL(20))
	must(err)
	two, err := concurrency.NewSession(c, concurrency.WithTTL(20))
	must(err)
	first, second := concurrency.NewMutex(one, "/door"), concurrency.NewMutex(two, "/door")
	must(first.Lock(ctx))
	check(second.TryLock(ctx) == concurrency.ErrLocked, "TryLock must fail while the lock is held")
	entered := make(chan error)
	go func() { entered <- second.Lock(ctx) }()
	time.Sleep(500 * time.Millisecond) // until the waiter is queued; from then on the library retries by itself
	defer loseLeader()()
	select {
	case err := <-entered:
		panic(fmt.Sprintf("two sessions hold the lock: %v", err))
	case <-time.After(500 * time.Millisecond):
	}
	for first.Unlock(ctx) != nil {
		check(ctx.Err() == nil, "unlock timed out")
	}
	must(<-entered)
	must(two.Close())
	must(one.Close())
}

func election(ctx context.Context, c *clientv3.Client) {
	session, err := concurrency.NewSession(c, concurrency.WithTTL(20))
	must(err)
	e := concurrency.NewElection(session, "/chair")
	must(e.Campaign(ctx, "me"))
	seen := e.Observe(ctx)
	check(string((<-seen).Kvs[0].Value) == "me", "the campaign must win")
	defer loseLeader()()
	for e.Proclaim(ctx, "still me") != nil {
		check(ctx.Err() == nil, "proclaim timed out")
	}
	check(string((<-seen).Kvs[0].Value) == "still me", "the proclaimed value must be observed")
	must(e.Resign(ctx))
	must(session.Close())
}

func namespaceAndMirror(ctx context.Context, c *clientv3.Client) {
	kv := namespace.NewKV(c.KV, "tenant/")
	put(ctx, kv, "a", "1")
	g, err := c.Get(ctx, "tenant/a")
	must(err)
	check(g.Count == 1, "a namespace is a prefix")
	syncer := mirror.NewSyncer(c, "tenant/", 0)
	got, errs := syncer.SyncBase(ctx)
	check(string((<-got).Kvs[0].Key) == "tenant/a", "the base must be mirrored")
	for range got {
	}
	must(<-errs)
	updates := syncer.SyncUpdates(ctx)
	defer loseLeader()()
	put(ctx, kv, "b", "2")
	check(string((<-updates).Events[0].Kv.Key) == "tenant/b", "the update must be mirrored")
}

func main() {
	for _, name := range []string{"ETCDCTL_ENDPOINTS", "ETCDSCOPE_CONTROL"} {
		if os.Getenv(name) == "" {
			fmt.Fprintln(os.Stderr, name+" is not set")
			os.Exit(2)
		}
	}
	failed := false
	for _, program := range []struct {
		name string
		run  func(context.Context, *clientv3.Client)
	}{
		{"put, get and txn", keysAndTxn},
		{"watch", watchOverLeaderChange},
		{"lease", leaseKeptAlive},
		{"mutex", mutex},
		{"election", election},
		{"namespace and mirror", namespaceAndMirror},
	} {
		func() {
			ctx, cancel := context.WithTimeout(context.Background(), 60*time.Second)
			defer cancel()
			defer func() {
				if failure := recover(); failure != nil {
					failed = true
					fmt.Printf("FAIL %s: %v\n", program.name, failure)
				}
			}()
			c := open()
			defer c.Close()
			startedAt := time.Now()
			program.run(ctx, c)
			fmt.Printf("ok   %s, across a leader failure: %.1f s\n", program.name, time.Since(startedAt).Seconds())
		}()
	}
	if failed {
		os.Exit(1)
	}
}
