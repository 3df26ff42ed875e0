"""Runs each recipe of kazoo in two sessions, beside private znodes. Prints the finished rounds of each for a line of input."""
import collections
import datetime
import functools
import json
import os
import sys
import threading
import time
import traceback

from kazoo.client import KazooClient
from kazoo.recipe.cache import TreeCache
from kazoo.security import make_digest_acl

rounds = collections.Counter()
asking = threading.Lock()


def repeat_as(session, recipe, work):
    name = recipe + "-" + session
    rounds[name] = 0

    def loop():
        try:
            while True:
                work()
                rounds[name] += 1
                time.sleep(2)
        except Exception:
            traceback.print_exc()
            os._exit(1)

    threading.Thread(target=loop, daemon=True).start()


def hold(lock):
    with lock:
        time.sleep(3)


def hold_in_turn(lock):
    # In kazoo 2.8 a waiting reader also waits for writers that asked after it, which wait for the reader: a deadlock.
    # So nobody asks while another one waits.
    with asking:
        lock.acquire()
    time.sleep(3)
    lock.release()


def lead(path):
    while True:
        rounds["Election-" + path] += 1
        time.sleep(2)


def run(name):
    repeat = functools.partial(repeat_as, name)
    zk = KazooClient(sys.argv[1], timeout=30, auth_data=[("digest", "app:secret")])
    zk.start(120)
    private = [make_digest_acl("app", "secret", all=True)]
    zk.ensure_path("/kazoo/config")
    for path in ("/billing/cards", "/kazoo/private"):
        zk.ensure_path(path, acl=private)

    # Only the first of these paths shows that it is an election.
    for path in ("/scheduler/leader", "/kazoo/cron"):
        rounds["Election-" + path] += 0
        threading.Thread(target=zk.Election(path, name).run, args=(lead, path), daemon=True).start()
    repeat("Lock", lambda: hold(zk.Lock("/kazoo/locks/invoice", name)))
    repeat("ReadLock", lambda: hold_in_turn(zk.ReadLock("/kazoo/locks/prices")))
    repeat("WriteLock", lambda: hold_in_turn(zk.WriteLock("/kazoo/locks/prices")))
    repeat("Semaphore", lambda: hold(zk.Semaphore("/kazoo/pool")))
    repeat("Counter", lambda: zk.Counter("/kazoo/counter-" + name) + 1)
    minute = datetime.timedelta(minutes=1)
    repeat("Lease", lambda: zk.MultiNonBlockingLease(2, "/kazoo/leases", minute, name))
    queue, locking = zk.Queue("/kazoo/queue"), zk.LockingQueue("/kazoo/jobs")
    repeat("Queue", lambda: (queue.put(b"job"), time.sleep(1), queue.get()))
    repeat("LockingQueue", lambda: (locking.put(b"job"), locking.get(5), time.sleep(1), locking.consume()))
    barrier, double = zk.Barrier("/kazoo/barrier-" + name), zk.DoubleBarrier("/kazoo/double", 2)
    repeat("Barrier", lambda: (barrier.create(), barrier.wait(1), barrier.remove()))
    repeat("DoubleBarrier", lambda: (double.enter(), time.sleep(2), double.leave()))
    for party in (zk.Party("/kazoo/workers", name), zk.ShallowParty("/kazoo/members", name)):
        party.join()
        repeat(type(party).__name__, party.__len__)
    partitioner = zk.SetPartitioner("/kazoo/partitions", ("a", "b", "c"), identifier=name, time_boundary=5)
    repeat("SetPartitioner", lambda: partitioner.release and partitioner.release_set())
    zk.DataWatch("/kazoo/config", lambda *_: rounds.update(["DataWatch-" + name]))
    zk.ChildrenWatch("/kazoo", lambda *_: rounds.update(["ChildrenWatch-" + name]))
    cache = TreeCache(zk, "/kazoo/config")
    cache.start()
    repeat("TreeCache", lambda: zk.set("/kazoo/config", str(cache.get_data("/kazoo/config") is None).encode()))


run("one")
run("two")
print("ready", flush=True)
for _ in sys.stdin:
    print("rounds", json.dumps(rounds), flush=True)
