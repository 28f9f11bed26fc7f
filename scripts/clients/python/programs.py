"""Tests a served cluster with etcd3gw; each test loses the leader at its `yield`.

Prints a line per test, and exits with 1 if any failed. Reads ETCDCTL_ENDPOINTS and ETCDSCOPE_CONTROL.
"""

import json
import os
import sys
import time
import urllib.request

from etcd3gw.client import Etcd3Client

ENDPOINTS = os.environ.get("ETCDCTL_ENDPOINTS", "")
CONTROL = os.environ.get("ETCDSCOPE_CONTROL", "")
if not ENDPOINTS or not CONTROL:
    sys.exit("ETCDCTL_ENDPOINTS or ETCDSCOPE_CONTROL is not set")


def control(line):
    return json.load(urllib.request.urlopen(CONTROL, line.encode()))


def retry(request):
    """Retries, as an application would: a request may fail while a member stops or restarts."""
    end = time.monotonic() + 60
    while True:
        try:
            return request()
        except Exception:
            if time.monotonic() > end:
                raise
            time.sleep(0.2)


def keys(client):
    retry(lambda: client.put("greeting", "hello, Zürich 你好".encode()))
    yield
    retry(lambda: client.put("after", "x"))
    assert retry(lambda: client.get("greeting"))[0].decode() == "hello, Zürich 你好"


def watch(client):
    retry(client.status)
    events, cancel = client.watch_prefix("watched/")
    retry(lambda: client.put("watched/1", "x"))
    assert next(events)["kv"]["key"] == b"watched/1"
    yield
    retry(lambda: client.put("watched/2", "x"))
    assert next(events)["kv"]["key"] == b"watched/2"
    cancel()


def lease(client):
    lease = retry(lambda: client.lease(ttl=60))
    retry(lambda: client.put("leased", "x", lease))
    yield
    assert retry(lease.refresh) == 60
    assert retry(lease.keys) == [b"leased"]
    retry(lease.revoke)
    assert retry(lambda: client.get("leased")) == []


failed = False
for program in (keys, watch, lease):
    leader = control("status")["leader"][1:]
    # Connects to a member that will not be stopped.
    address = ENDPOINTS.split(",")[int(leader) % len(ENDPOINTS.split(","))]
    host, port = address.split(":")
    started_at = time.monotonic()
    try:
        steps = program(Etcd3Client(host=host, port=int(port), api_path="/v3/", timeout=10))
        next(steps)
        control("stop " + leader)
        next(steps, None)
        print(f"ok   {program.__name__}, across a leader failure: {time.monotonic() - started_at:.1f} s", flush=True)
    except Exception as error:  # report any failure and run the remaining tests
        failed = True
        print(f"FAIL {program.__name__}: {error!r}", flush=True)
    control("start " + leader)
sys.exit(failed)
