// Package integration creates the clusters for etcd's own tests. This file replaces etcd's `framework/integration/cluster.go` and
// exports the same names: a cluster is an `etcdscope serve` process, and a member is one of its ports. etcd's tests, clients and
// bridges are unchanged.
package integration

import (
	"bufio"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand"
	"net"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"
	"google.golang.org/grpc"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/client/pkg/v3/testutil"
	"go.etcd.io/etcd/client/pkg/v3/transport"
	"go.etcd.io/etcd/client/pkg/v3/types"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/config"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc"
	framecfg "go.etcd.io/etcd/tests/v3/framework/config"
)

const (
	RequestWaitTimeout = 5 * time.Second
	RequestTimeout     = 20 * time.Second
	// Time limit for the cluster to reach a state that a test waits for.
	settleTimeout = 30 * time.Second
	pollEvery     = 20 * time.Millisecond
)

// ElectionTicks has the value of etcd's tests.
var ElectionTicks = 10

// Only used by tests that are skipped.
var TestTLSInfo, TestTLSInfoWithSpecificUsage, TestTLSInfoIP, TestTLSInfoExpired, TestTLSInfoExpiredIP transport.TLSInfo

// DefaultTokenJWT configures signed tokens with the same TTL as in etcd's tests.
const DefaultTokenJWT = "jwt,priv-key=hush,sign-method=HS256,ttl=2s"

// ClusterConfig has the fields of etcd's type that the client tests use.
type ClusterConfig struct {
	Size                        int
	PeerTLS                     *transport.TLSInfo
	ClientTLS                   *transport.TLSInfo
	AuthToken                   string
	QuotaBackendBytes           int64
	BackendBatchInterval        time.Duration
	MaxTxnOps                   uint
	MaxRequestBytes             uint
	SnapshotCount               uint64
	SnapshotCatchUpEntries      uint64
	GRPCKeepAliveMinTime        time.Duration
	GRPCKeepAliveInterval       time.Duration
	GRPCKeepAliveTimeout        time.Duration
	ClientMaxCallSendMsgSize    int
	ClientMaxCallRecvMsgSize    int
	UseIP                       bool
	UseBridge                   bool
	UseTCP                      bool
	WatchProgressNotifyInterval time.Duration
	MaxLearners                 int
	DisableStrictReconfigCheck  bool
	EnableLeaseCheckpoint       bool
	LeaseCheckpointPersist      bool
	LeaseCheckpointInterval     time.Duration
	GRPCAdditionalServerOptions []grpc.ServerOption
}

// Names a feature that serve lacks. A test that needs it is skipped with that reason.
func (cfg *ClusterConfig) missing() string {
	switch {
	case cfg.ClientTLS != nil:
		return "TLS"
	case cfg.MaxLearners != 0:
		return "--max-learners"
	case cfg.LeaseCheckpointInterval != 0:
		return "interval of lease checkpoints"
	case cfg.GRPCAdditionalServerOptions != nil:
		return "interceptors"
	}
	return ""
}

type Cluster struct {
	Cfg     *ClusterConfig
	Members []*Member

	serve *serve
	mu    sync.Mutex
	// Counts all members ever added.
	places int
}

type Member struct {
	// Names, addresses and timeouts. DataDir is empty, because the disk is simulated.
	config.ServerConfig
	// GRPCURL is the address for clients: a bridge, or the member's own port.
	GRPCURL    string
	GRPCBridge Bridge
	Client     *clientv3.Client
	// ServerClient is a second client, which a test may set.
	ServerClient  *clientv3.Client
	ClientTLSInfo *transport.TLSInfo
	DialOptions   []grpc.DialOption
	Server        *Server
	IsLearner     bool
	// No effect: the simulated disk is always kept.
	KeepDataDirTerminate bool

	cluster *Cluster
	ordinal int
	// The member's own port, as host:port.
	address string
}

// Server imitates the EtcdServer methods that tests call, through the member's own port.
type Server struct {
	id     types.ID
	direct *clientv3.Client
	member *Member
}

func (s *Server) MemberID() types.ID { return s.id }

// Lead returns the leader as this member knows it; 0 if there is none.
func (s *Server) Lead() uint64 {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	status, err := s.direct.Status(ctx, s.direct.Endpoints()[0])
	if err != nil {
		return 0
	}
	return status.Leader
}

// AppliedIndex returns 0 if the member does not respond.
func (s *Server) AppliedIndex() uint64 {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	status, err := s.direct.Status(ctx, s.direct.Endpoints()[0])
	if err != nil {
		return 0
	}
	return status.RaftAppliedIndex
}

// ReadyNotify is closed when the member serves clients.
func (s *Server) ReadyNotify() <-chan struct{} {
	return closedWhen(func() bool { return s.AppliedIndex() > 0 })
}

// StopNotify is closed when the member's process has ended.
func (s *Server) StopNotify() <-chan struct{} {
	return closedWhen(func() bool { return len(s.member.cluster.running([]*Member{s.member})) == 0 })
}

// Needed only to compile: the tests that call these are skipped.
func (*Server) TryTransferLeadershipOnShutdown() error   { panic("it stops at once") }
func (*Server) FirstCommitInTermNotify() <-chan struct{} { panic("it does not tell") }

func closedWhen(holds func() bool) <-chan struct{} {
	closed := make(chan struct{})
	go func() {
		defer close(closed)
		for end := time.Now().Add(settleTimeout); !holds() && time.Now().Before(end); {
			time.Sleep(pollEvery)
		}
	}()
	return closed
}

func (s *Server) Leader() types.ID { return types.ID(s.Lead()) }

// An `etcdscope serve` process. It answers each control line with one line.
type serve struct {
	process *exec.Cmd
	in      io.WriteCloser
	out     *bufio.Reader
	mu      sync.Mutex
}

type answer struct {
	Ok      bool
	Error   string
	Members []struct{ Name, Endpoint, State string }
}

var address = regexp.MustCompile(`^127\.0\.0\.1:[1-9]\d*$`)

func startServe(cfg *ClusterConfig) (*serve, []string, error) {
	words := strings.Fields(os.Getenv("ETCDSCOPE_SERVE"))
	if len(words) == 0 {
		return nil, nil, errors.New("set ETCDSCOPE_SERVE to the serve command")
	}
	run, err := os.CreateTemp("", "*.etcdscope.json")
	if err != nil {
		return nil, nil, err
	}
	defer os.Remove(run.Name())
	if err = json.NewEncoder(run).Encode(cfg.run()); err != nil {
		return nil, nil, err
	}
	run.Close()
	s := &serve{process: exec.Command(words[0], append(words[1:], "--port", "0", "--run", run.Name())...)}
	s.process.Stderr = os.Stderr
	if s.in, err = s.process.StdinPipe(); err != nil {
		return nil, nil, err
	}
	out, err := s.process.StdoutPipe()
	if err != nil {
		return nil, nil, err
	}
	s.out = bufio.NewReader(out)
	if err = s.process.Start(); err != nil {
		return nil, nil, err
	}
	first, _ := s.out.ReadString('\n')
	s.out.ReadString('\n') // skips the control URL: control lines go to standard input
	endpoints := strings.Split(strings.TrimPrefix(strings.TrimSpace(first), "ETCDCTL_ENDPOINTS="), ",")
	for _, each := range endpoints {
		if !address.MatchString(each) {
			s.end()
			return nil, nil, fmt.Errorf("not starting a client: the server printed %q, which is not a list of addresses", first)
		}
	}
	return s, endpoints, nil
}

// A run with single-machine latencies, shortly after its first election. Times are in seconds.
func (cfg *ClusterConfig) run() any {
	const age = 3
	options := map[string]any{
		"heartbeatInterval":   framecfg.TickDuration.Seconds(),
		"electionTimeout":     (time.Duration(ElectionTicks) * framecfg.TickDuration).Seconds(),
		"strictReconfigCheck": !cfg.DisableStrictReconfigCheck,
		// Some tests set it for all servers of their process.
		"watchProgressNotifyInterval": v3rpc.GetProgressReportInterval().Seconds(),
	}
	scenario := map[string]any{
		"members": cfg.Size, "latency": 0.00005, "jitter": 0.00001, "clientLatency": 0.000001, "diskSync": 0.00005,
		"epoch": time.Now().Unix() - age, "options": options,
	}
	if cfg.QuotaBackendBytes != 0 {
		scenario["quotaBytes"] = cfg.QuotaBackendBytes
	}
	if cfg.SnapshotCount != 0 {
		scenario["snapshotCount"] = cfg.SnapshotCount
	}
	if cfg.SnapshotCatchUpEntries != 0 {
		scenario["catchUpEntries"] = cfg.SnapshotCatchUpEntries
	}
	if cfg.WatchProgressNotifyInterval != 0 {
		options["watchProgressNotifyInterval"] = cfg.WatchProgressNotifyInterval.Seconds()
	}
	if cfg.MaxTxnOps != 0 {
		options["maxTxnOps"] = cfg.MaxTxnOps
	}
	if cfg.MaxRequestBytes != 0 {
		options["maxRequestBytes"] = cfg.MaxRequestBytes
	}
	if cfg.AuthToken != "" {
		// A symmetric key: the simulated members cannot read key files.
		options["authToken"] = strings.ReplaceAll(cfg.AuthToken, "RS256", "HS256")
	}
	return map[string]any{"format": "etcdscope run 1", "scenario": scenario, "place": map[string]any{"at": age}}
}

func (s *serve) control(format string, values ...any) answer {
	s.mu.Lock()
	defer s.mu.Unlock()
	var reply answer
	if _, err := fmt.Fprintf(s.in, format+"\n", values...); err != nil {
		return answer{Error: err.Error()}
	}
	line, err := s.out.ReadBytes('\n')
	if err == nil {
		err = json.Unmarshal(line, &reply)
	}
	if err != nil {
		reply.Error = err.Error()
	}
	return reply
}

func (s *serve) end() {
	s.in.Close() // serve exits when its input ends
	s.process.Wait()
}

func NewCluster(t testutil.TB, cfg *ClusterConfig) *Cluster {
	t.Helper()
	assertInTestContext(t)
	if what := cfg.missing(); what != "" {
		t.Skip("serve has no " + what)
	}
	process, endpoints, err := startServe(cfg)
	if err != nil {
		t.Fatalf("serve: %v", err)
	}
	c := &Cluster{Cfg: cfg, serve: process, places: cfg.Size}
	for i, endpoint := range endpoints {
		m := c.newMember(i + 1)
		c.Members = append(c.Members, m)
		if err := m.open(endpoint); err != nil {
			c.Terminate(t)
			t.Fatalf("n%d: %v", m.ordinal, err)
		}
	}
	return c
}

func (c *Cluster) newMember(ordinal int) *Member {
	times := config.ServerConfig{ElectionTicks: ElectionTicks, TickMs: uint(framecfg.TickDuration / time.Millisecond)}
	return &Member{ServerConfig: times, cluster: c, ordinal: ordinal}
}

// Connects to a listening member: opens the bridge, if configured, and the clients.
func (m *Member) open(endpoint string) error {
	m.address = endpoint
	direct, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoint}, Logger: zap.NewNop()})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), settleTimeout)
	defer cancel()
	status, err := direct.Status(ctx, endpoint)
	for err == nil && status.Leader == 0 {
		time.Sleep(pollEvery)
		status, err = direct.Status(ctx, endpoint)
	}
	if err != nil {
		direct.Close()
		return err
	}
	m.Server = &Server{id: types.ID(status.Header.MemberId), direct: direct, member: m}
	list, err := m.cluster.running(m.cluster.Members)[0].Server.direct.MemberList(ctx) // the last member may be a learner, which refuses MemberList
	if err != nil {
		return err
	}
	for _, each := range list.Members {
		if each.ID == status.Header.MemberId {
			m.Name, m.PeerURLs, m.ClientURLs = each.Name, types.MustNewURLs(each.PeerURLs), types.MustNewURLs(each.ClientURLs)
		}
	}
	if m.GRPCURL == "" {
		m.GRPCURL = "http://" + endpoint
	}
	if m.cluster.Cfg.UseBridge {
		if err = m.openBridge(); err != nil {
			return err
		}
	}
	m.Client, err = NewClientV3(m)
	return err
}

// Reuses the previous address, if there was one.
func (m *Member) openBridge() error {
	at := "127.0.0.1:0"
	if m.GRPCURL != "http://"+m.address {
		at = strings.TrimPrefix(m.GRPCURL, "http://")
	}
	listener, err := net.Listen("tcp", at)
	if err != nil {
		return err
	}
	m.GRPCBridge = newBridge(dialer{m.address}, listener)
	m.GRPCURL = "http://" + listener.Addr().String()
	return nil
}

type dialer struct{ address string }

func (d dialer) Dial() (net.Conn, error) { return net.Dial("tcp", d.address) }

func (m *Member) Bridge() Bridge               { return m.GRPCBridge }
func (m *Member) ReadyNotify() <-chan struct{} { return m.Server.ReadyNotify() }
func (m *Member) StopNotify() <-chan struct{}  { return m.Server.StopNotify() }
func (m *Member) ID() types.ID                 { return m.Server.MemberID() }
func (m *Member) URL() string                  { return m.ClientURLs[0].String() }
func (m *Member) ElectionTimeout() time.Duration {
	return time.Duration(m.ElectionTicks) * framecfg.TickDuration
}

func (m *Member) control(t testutil.TB, format string, values ...any) {
	if reply := m.cluster.serve.control(format, values...); !reply.Ok {
		t.Fatalf("%s: %s", fmt.Sprintf(format, values...), reply.Error)
	}
}

// Stop ends the member's process; its disk stays.
func (m *Member) Stop(t testutil.TB) {
	m.closeBridge()
	m.control(t, "stop %d", m.ordinal)
}

// Terminate is the same as Stop here.
func (m *Member) Terminate(t testutil.TB) { m.Stop(t) }

func (m *Member) Restart(t testutil.TB) error {
	m.control(t, "start %d", m.ordinal)
	if m.cluster.Cfg.UseBridge {
		return m.openBridge()
	}
	return nil
}

func (m *Member) closeBridge() {
	if m.GRPCBridge != nil {
		m.GRPCBridge.Close()
		m.GRPCBridge = nil
	}
}

func (m *Member) WaitOK(t testutil.TB) {
	m.WaitStarted(t)
	for m.Server.Lead() == 0 {
		time.Sleep(pollEvery)
	}
}

func (m *Member) WaitStarted(testutil.TB) {
	for {
		ctx, cancel := context.WithTimeout(context.Background(), RequestTimeout)
		_, err := m.Client.Get(ctx, "/", clientv3.WithSerializable())
		cancel()
		if err == nil {
			return
		}
		time.Sleep(pollEvery)
	}
}

// Pause isolates the member from its peers; clients still reach it.
func (m *Member) Pause()  { m.cluster.serve.control("cut %d", m.ordinal) }
func (m *Member) Resume() { m.cluster.serve.control("heal %d", m.ordinal) }

func (m *Member) InjectPartition(t testutil.TB, others ...*Member) {
	for _, other := range others {
		m.control(t, "cut %d-%d", m.ordinal, other.ordinal)
	}
}

func (m *Member) RecoverPartition(t testutil.TB, others ...*Member) {
	for _, other := range others {
		m.control(t, "heal %d-%d", m.ordinal, other.ordinal)
	}
}

// Metric returns the value of the first line with this prefix and these labels; empty if there is none.
func (m *Member) Metric(name string, labels ...string) (string, error) {
	client := http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: 5 * time.Second}
	response, err := client.Get("http://" + m.address + "/metrics")
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return "", err
	}
next:
	for _, line := range strings.Split(string(body), "\n") {
		if !strings.HasPrefix(line, name) {
			continue
		}
		for _, label := range labels {
			if !strings.Contains(line, label) {
				continue next
			}
		}
		return strings.Split(line, " ")[1], nil
	}
	return "", nil
}

func (c *Cluster) Terminate(testutil.TB) {
	for _, m := range c.Members {
		m.Close()
	}
	c.serve.end()
}

// Close closes the member's clients; the member keeps running.
func (m *Member) Close() {
	if m.Client != nil {
		m.Client.Close()
	}
	if m.ServerClient != nil {
		m.ServerClient.Close()
	}
	if m.Server != nil {
		m.Server.direct.Close()
	}
	m.closeBridge()
}

func (c *Cluster) TakeClient(i int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.Members[i].Client = nil
}

func (c *Cluster) Client(i int) *clientv3.Client { return c.Members[i].Client }

func (c *Cluster) RandClient() *clientv3.Client { return c.Members[rand.Intn(len(c.Members))].Client }

func (c *Cluster) Endpoints() (endpoints []string) {
	for _, m := range c.Members {
		endpoints = append(endpoints, m.GRPCURL)
	}
	return endpoints
}

func (c *Cluster) ClusterClient(t testing.TB, opts ...framecfg.ClientOption) (*clientv3.Client, error) {
	cfg := c.clientConfig(c.Endpoints())
	for _, opt := range opts {
		opt(&cfg)
	}
	client, err := newClientV3(cfg)
	if err == nil {
		t.Cleanup(func() { client.Close() })
	}
	return client, err
}

func (c *Cluster) clientConfig(endpoints []string) clientv3.Config {
	return clientv3.Config{
		Endpoints:          endpoints,
		DialTimeout:        5 * time.Second,
		DialOptions:        []grpc.DialOption{grpc.WithBlock()},
		MaxCallSendMsgSize: c.Cfg.ClientMaxCallSendMsgSize,
		MaxCallRecvMsgSize: c.Cfg.ClientMaxCallRecvMsgSize,
		Logger:             zap.NewNop(),
	}
}

func WithAuth(name, password string) framecfg.ClientOption {
	return func(c any) {
		cfg := c.(*clientv3.Config)
		cfg.Username, cfg.Password = name, password
	}
}

func WithEndpoints(endpoints []string) framecfg.ClientOption {
	return func(c any) { c.(*clientv3.Config).Endpoints = endpoints }
}

func NewClientV3(m *Member) (*clientv3.Client, error) {
	cfg := m.cluster.clientConfig([]string{m.GRPCURL})
	cfg.DialOptions = append(cfg.DialOptions, m.DialOptions...)
	if m.ClientTLSInfo != nil {
		cfg.TLS = &tls.Config{InsecureSkipVerify: true}
	}
	return newClientV3(cfg)
}

func (c *Cluster) NewClientV3(i int) (*clientv3.Client, error) { return NewClientV3(c.Members[i]) }

// WaitLeader returns the leader's index once all members agree on it.
func (c *Cluster) WaitLeader(t testing.TB) int { return c.WaitMembersForLeader(t, c.Members) }

func (c *Cluster) WaitMembersForLeader(t testutil.TB, members []*Member) int {
	t.Helper()
	for end := time.Now().Add(settleTimeout); time.Now().Before(end); time.Sleep(pollEvery) {
		running := c.running(members)
		leads := map[uint64]bool{}
		for _, m := range running {
			leads[m.Server.Lead()] = true
		}
		for i, m := range members {
			// The others may still name a leader that was just stopped.
			if len(leads) == 1 && leads[uint64(m.ID())] && slices.Contains(running, m) {
				return i
			}
		}
	}
	t.Fatal("no leader was elected")
	return -1
}

func (c *Cluster) WaitMembersNoLeader(members []*Member) {
	for _, m := range c.running(members) {
		for m.Server.Lead() != 0 {
			time.Sleep(pollEvery)
		}
	}
}

func (c *Cluster) WaitNoLeader() { c.WaitMembersNoLeader(c.Members) }

func (c *Cluster) running(members []*Member) (up []*Member) {
	states := map[string]string{}
	for _, each := range c.serve.control("status").Members {
		states[each.Endpoint] = each.State
	}
	for _, m := range members {
		if states[m.address] == "running" {
			up = append(up, m)
		}
	}
	return up
}

// MustNewMember returns a member that is not added yet. Once it is, serve starts it in the slot that its peer URL names.
func (c *Cluster) MustNewMember(testutil.TB) *Member {
	c.places++
	m := c.newMember(c.places)
	m.PeerURLs = types.MustNewURLs([]string{fmt.Sprintf("http://n%d:2380", m.ordinal)})
	return m
}

func (c *Cluster) InitializeMemberWithResponse(_ testutil.TB, m *Member, response *clientv3.MemberAddResponse) {
	m.IsLearner = response.Member.IsLearner
	c.Members = append(c.Members, m)
}

// Launch waits until the member listens.
func (m *Member) Launch() error {
	for end := time.Now().Add(settleTimeout); time.Now().Before(end); time.Sleep(pollEvery) {
		for _, each := range m.cluster.serve.control("status").Members {
			if each.Name == fmt.Sprintf("n%d", m.ordinal) && each.State == "running" && address.MatchString(each.Endpoint) {
				return m.open(each.Endpoint)
			}
		}
	}
	return fmt.Errorf("n%d is not running", m.ordinal)
}

func (c *Cluster) AddMember(t testutil.TB) types.URLs { return c.add(t, clientv3.Cluster.MemberAdd) }

func (c *Cluster) AddAndLaunchLearnerMember(t testutil.TB) {
	c.add(t, clientv3.Cluster.MemberAddAsLearner)
}

type adding func(clientv3.Cluster, context.Context, []string) (*clientv3.MemberAddResponse, error)

func (c *Cluster) add(t testutil.TB, how adding) types.URLs {
	m := c.MustNewMember(t)
	ctx, cancel := context.WithTimeout(context.Background(), RequestTimeout)
	defer cancel()
	running := c.running(c.Members)
	leader := c.WaitMembersForLeader(t, running)
	response, err := how(running[leader].Client, ctx, m.PeerURLs.StringSlice())
	if err != nil {
		t.Fatalf("no member was added: %v", err)
	}
	c.InitializeMemberWithResponse(t, m, response)
	if err = m.Launch(); err != nil {
		t.Fatal(err)
	}
	return m.PeerURLs
}

// AddMemberByURL adds a member without starting it.
func (c *Cluster) AddMemberByURL(_ testutil.TB, client *clientv3.Client, url string) error {
	ctx, cancel := context.WithTimeout(context.Background(), RequestTimeout)
	defer cancel()
	_, err := client.MemberAdd(ctx, []string{url})
	return err
}

// RemoveMember waits until the member's process has ended by itself.
func (c *Cluster) RemoveMember(t testutil.TB, client *clientv3.Client, id uint64) error {
	ctx, cancel := context.WithTimeout(context.Background(), RequestTimeout)
	defer cancel()
	if _, err := client.MemberRemove(ctx, id); err != nil {
		return err
	}
	var left []*Member
	for _, m := range c.Members {
		if uint64(m.ID()) != id {
			left = append(left, m)
			continue
		}
		<-m.StopNotify()
		if len(c.running([]*Member{m})) > 0 {
			t.Fatalf("%s was removed but is still running", m.Name)
		}
		m.Close()
	}
	c.Members = left
	return nil
}

// ProtoMembers returns the expected member list.
func (c *Cluster) ProtoMembers() (members []*pb.Member) {
	for _, m := range c.Members {
		members = append(members, &pb.Member{ID: uint64(m.ID())})
	}
	return members
}

func (c *Cluster) WaitMembersMatch(t testutil.TB, members []*pb.Member) {
	for end := time.Now().Add(settleTimeout); time.Now().Before(end); time.Sleep(pollEvery) {
		response, err := c.Members[0].Client.MemberList(context.Background())
		if err == nil && len(response.Members) == len(members) {
			return
		}
	}
	t.Fatal("the member list does not match")
}

// CheckLeaderTransition waits for a different leader and returns it.
func CheckLeaderTransition(m *Member, old uint64) uint64 {
	for {
		if lead := m.Server.Lead(); lead != 0 && lead != old {
			return lead
		}
		time.Sleep(pollEvery)
	}
}

func (c *Cluster) GetLearnerMembers() (learners []*pb.Member, err error) {
	response, err := c.Client(0).MemberList(context.Background())
	if err != nil {
		return nil, err
	}
	for _, m := range response.Members {
		if m.IsLearner {
			learners = append(learners, m)
		}
	}
	return learners, nil
}

func WaitClientV3(t testutil.TB, kv clientv3.KV) { WaitClientV3WithKey(t, kv, "/") }

func WaitClientV3WithKey(t testutil.TB, kv clientv3.KV, key string) {
	var err error
	for end := time.Now().Add(RequestTimeout); time.Now().Before(end); time.Sleep(pollEvery) {
		ctx, cancel := context.WithTimeout(context.Background(), RequestTimeout)
		_, err = kv.Get(ctx, key)
		cancel()
		if err == nil {
			return
		}
	}
	t.Fatalf("timed out waiting for client: %v", err)
}

func makeClients(t testutil.TB, c *Cluster, clients *[]*clientv3.Client, choose func() int) func() *clientv3.Client {
	var mu sync.Mutex
	*clients = nil
	return func() *clientv3.Client {
		client, err := c.NewClientV3(choose())
		if err != nil {
			t.Fatalf("cannot create client: %v", err)
		}
		mu.Lock()
		defer mu.Unlock()
		*clients = append(*clients, client)
		return client
	}
}

func MakeSingleNodeClients(t testutil.TB, c *Cluster, clients *[]*clientv3.Client) func() *clientv3.Client {
	return makeClients(t, c, clients, func() int { return 0 })
}

func MakeMultiNodeClients(t testutil.TB, c *Cluster, clients *[]*clientv3.Client) func() *clientv3.Client {
	return makeClients(t, c, clients, func() int { return rand.Intn(len(c.Members)) })
}

func CloseClients(t testutil.TB, clients []*clientv3.Client) {
	for _, client := range clients {
		if err := client.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// GRPCAPI exposes etcd's raw gRPC services.
type GRPCAPI struct {
	Cluster     pb.ClusterClient
	KV          pb.KVClient
	Lease       pb.LeaseClient
	Watch       pb.WatchClient
	Maintenance pb.MaintenanceClient
	Auth        pb.AuthClient
	Lock        v3lockpb.LockClient
	Election    v3electionpb.ElectionClient
}
