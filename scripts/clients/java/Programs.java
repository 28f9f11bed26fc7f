// Tests a served cluster with jetcd; each test loses the leader halfway. Prints a line per test, and exits with 1 if any failed.
// Reads ETCDCTL_ENDPOINTS and ETCDSCOPE_CONTROL.

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;

interface Program {
  void run(Client client, Runnable loseLeader) throws Exception;
}

boolean hasFailed = false;

void main() throws Exception {
  checkAddresses();
  runTest("put and get", this::keysAndValues);
  runTest("watch", this::watch);
  runTest("lease and lock", this::leaseAndLock);
  System.exit(hasFailed ? 1 : 0);
}

void checkAddresses() {
  for (var name : new String[] {"ETCDCTL_ENDPOINTS", "ETCDSCOPE_CONTROL"}) {
    if (System.getenv(name) != null && !System.getenv(name).isEmpty()) continue;
    System.err.println(name + " is not set");
    System.exit(2);
  }
}

void keysAndValues(Client client, Runnable loseLeader) throws Exception {
  var kv = client.getKVClient();
  retry(() -> kv.put(bytes("greeting"), bytes("hello, Zürich 你好")));
  loseLeader.run();
  retry(() -> kv.put(bytes("after"), bytes("x")));
  check(retry(() -> kv.get(bytes("greeting"))).getKvs().get(0).getValue().toString(UTF_8).equals("hello, Zürich 你好"));
}

void watch(Client client, Runnable loseLeader) throws Exception {
  BlockingQueue<String> seen = new LinkedBlockingQueue<>();
  var listener = Watch.listener(response -> response.getEvents().forEach(event -> seen.add(event.getKeyValue().getValue().toString(UTF_8))));
  try (var watcher = client.getWatchClient().watch(bytes("watched"), listener)) {
    retry(() -> client.getKVClient().put(bytes("watched"), bytes("1")));
    check("1".equals(seen.poll(30, TimeUnit.SECONDS)));
    loseLeader.run();
    retry(() -> client.getKVClient().put(bytes("watched"), bytes("2")));
    check("2".equals(seen.poll(30, TimeUnit.SECONDS)));
  }
}

void leaseAndLock(Client client, Runnable loseLeader) throws Exception {
  long lease = retry(() -> client.getLeaseClient().grant(60)).getID();
  var lock = retry(() -> client.getLockClient().lock(bytes("door"), lease)).getKey();
  loseLeader.run();
  check(retry(() -> client.getLeaseClient().keepAliveOnce(lease)).getTTL() == 60);
  retry(() -> client.getLockClient().unlock(lock));
  retry(() -> client.getLeaseClient().revoke(lease));
}

void runTest(String name, Program program) throws Exception {
  long startedAt = System.nanoTime();
  var leader = new String[1];
  try (var client = Client.builder().endpoints(endpoints()).build()) {
    program.run(client, () -> {
      var found = Pattern.compile("\"leader\":\"n(\\d)\"").matcher(control("status"));
      check(found.find());
      leader[0] = found.group(1);
      control("stop " + leader[0]);
    });
    System.out.printf("ok   %s, across a leader failure: %.1f s%n", name, (System.nanoTime() - startedAt) / 1e9);
  } catch (Exception | AssertionError failure) {
    hasFailed = true;
    System.out.printf("FAIL %s: %s%n", name, failure);
  }
  if (leader[0] != null) control("start " + leader[0]);
}

URI[] endpoints() {
  return Pattern.compile(",").splitAsStream(System.getenv("ETCDCTL_ENDPOINTS")).map(each -> URI.create("http://" + each)).toArray(URI[]::new);
}

/** Retries, as an application would: a request in flight may fail when the leader is lost. */
<T> T retry(Supplier<CompletableFuture<T>> request) throws Exception {
  for (int tries = 20; ; tries--) {
    try {
      return request.get().get(10, TimeUnit.SECONDS);
    } catch (Exception error) {
      if (tries == 0) throw error;
    }
  }
}

String control(String line) {
  try {
    var request = HttpRequest.newBuilder(URI.create(System.getenv("ETCDSCOPE_CONTROL"))).POST(HttpRequest.BodyPublishers.ofString(line)).build();
    return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
  } catch (Exception error) {
    throw new IllegalStateException(error);
  }
}

ByteSequence bytes(String text) {
  return ByteSequence.from(text, UTF_8);
}

void check(boolean holds) {
  if (!holds) throw new AssertionError("check failed");
}
