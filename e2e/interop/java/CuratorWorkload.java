import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.barriers.*;
import org.apache.curator.framework.recipes.cache.*;
import org.apache.curator.framework.recipes.leader.*;
import org.apache.curator.framework.recipes.locks.*;
import org.apache.curator.framework.recipes.nodes.*;
import org.apache.curator.framework.recipes.queue.*;
import org.apache.curator.framework.recipes.shared.SharedCount;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;

/** Runs each recipe of Curator in two sessions. Prints the finished rounds of each thread for a line of input. */
public class CuratorWorkload {
  static final Map<String, Integer> rounds = new ConcurrentSkipListMap<>();
  static final byte[] DATA = {1};

  interface Work {
    void run() throws Exception;
  }

  public static void main(String[] args) throws Exception {
    for (String name : new String[] {"one", "two"}) {
      CuratorFramework zk = CuratorFrameworkFactory.newClient(args[0], 30_000, 30_000, new RetryNTimes(10, 500));
      zk.start();
      elect(zk, name);
      lock(zk);
      queue(zk, name);
      share(zk, name);
    }
    System.out.println("ready");
    for (Scanner in = new Scanner(System.in); in.hasNextLine(); in.nextLine()) System.out.println("rounds " + rounds);
    System.exit(0);
  }

  static void repeat(Object recipe, Work work) {
    String name = recipe.getClass().getSimpleName() + "-" + rounds.size();
    rounds.put(name, 0);
    new Thread(() -> {
      try {
        for (; ; Thread.sleep(2_000)) {
          work.run();
          rounds.merge(name, 1, Integer::sum);
        }
      } catch (Exception error) {
        error.printStackTrace();
        System.exit(1);
      }
    }).start();
  }

  static void elect(CuratorFramework zk, String name) throws Exception {
    LeaderLatch latch = new LeaderLatch(zk, "/curator/latch", name);
    latch.start();
    repeat(latch, latch::hasLeadership);
    // Only the first of these paths shows that it is an election.
    for (String path : new String[] {"/curator/leader", "/curator/cron"}) {
      LeaderSelector selector = new LeaderSelector(zk, path, new LeaderSelectorListenerAdapter() {
        public void takeLeadership(CuratorFramework client) throws Exception {
          Thread.sleep(Long.MAX_VALUE);
        }
      });
      selector.start();
      repeat(selector, selector::hasLeadership);
    }
  }

  static void lock(CuratorFramework zk) {
    InterProcessReadWriteLock both = new InterProcessReadWriteLock(zk, "/curator/locks/prices");
    InterProcessLock[] locks = {
      new InterProcessMutex(zk, "/curator/locks/invoice"),
      new InterProcessSemaphoreMutex(zk, "/curator/locks/report"),
      new InterProcessMultiLock(zk, java.util.List.of("/curator/locks/a", "/curator/locks/b")),
      both.readLock(),
      both.writeLock(),
    };
    for (InterProcessLock lock : locks) {
      repeat(lock, () -> {
        lock.acquire();
        Thread.sleep(3_000);
        lock.release();
      });
    }
    InterProcessSemaphoreV2 pool = new InterProcessSemaphoreV2(zk, "/curator/pool", 2);
    repeat(pool, () -> {
      try (Lease lease = pool.acquire()) {
        Thread.sleep(3_000);
      }
    });
  }

  static QueueBuilder<byte[]> queueAt(CuratorFramework zk, String path) {
    QueueConsumer<byte[]> consumer = new QueueConsumer<>() {
      public void consumeMessage(byte[] item) throws Exception {
        Thread.sleep(300);
      }

      public void stateChanged(CuratorFramework client, ConnectionState state) {}
    };
    QueueSerializer<byte[]> bytes = new QueueSerializer<>() {
      public byte[] serialize(byte[] item) {
        return item;
      }

      public byte[] deserialize(byte[] item) {
        return item;
      }
    };
    return QueueBuilder.builder(zk, consumer, bytes, path);
  }

  static void queue(CuratorFramework zk, String name) throws Exception {
    var plain = queueAt(zk, "/curator/queue").lockPath("/curator/queue-locks").buildQueue();
    var byId = queueAt(zk, "/curator/ids").buildIdQueue();
    var byPriority = queueAt(zk, "/curator/priorities").buildPriorityQueue(0);
    var delayed = queueAt(zk, "/curator/delays").buildDelayQueue();
    for (QueueBase<byte[]> each : java.util.List.<QueueBase<byte[]>>of(plain, byId, byPriority, delayed)) each.start();
    repeat(plain, () -> plain.put(DATA));
    repeat(byId, () -> byId.put(DATA, name));
    repeat(byPriority, () -> byPriority.put(DATA, 1));
    repeat(delayed, () -> delayed.put(DATA, System.currentTimeMillis() + 10_000));
    var simple = new SimpleDistributedQueue(zk, "/curator/simple");
    repeat(simple, () -> {
      simple.offer(DATA);
      simple.poll();
    });
  }

  static void share(CuratorFramework zk, String name) throws Exception {
    var barrier = new DistributedBarrier(zk, "/curator/barrier");
    repeat(barrier, () -> {
      barrier.setBarrier();
      barrier.waitOnBarrier(1, TimeUnit.SECONDS);
      barrier.removeBarrier();
    });
    var meeting = new DistributedDoubleBarrier(zk, "/curator/double", 2);
    repeat(meeting, () -> {
      meeting.enter();
      Thread.sleep(2_000);
      meeting.leave();
    });
    var count = new SharedCount(zk, "/curator/values/count", 0);
    count.start();
    repeat(count, () -> count.setCount(count.getCount() + 1));
    var atomic = new DistributedAtomicLong(zk, "/curator/values/long", new RetryNTimes(10, 50));
    repeat(atomic, atomic::increment);
    var node = new PersistentNode(zk, CreateMode.EPHEMERAL, false, "/curator/nodes/" + name, DATA);
    node.start();
    repeat(node, node::getActualPath);
    var ttl = new PersistentTtlNode(zk, "/curator/ttl/" + name, 30_000, DATA);
    ttl.start();
    repeat(ttl, ttl::getData);
    var member = new GroupMember(zk, "/curator/group", name);
    member.start();
    repeat(member, member::getCurrentMembers);
    var cache = CuratorCache.build(zk, "/curator/values");
    cache.start();
    repeat(cache, cache::size);
    var tree = new TreeCache(zk, "/curator/values").start();
    repeat(tree, tree::size);
    var children = new PathChildrenCache(zk, "/curator/values", true);
    children.start();
    repeat(children, children::getCurrentData);
    var value = new NodeCache(zk, "/curator/values/count");
    value.start();
    repeat(value, value::getCurrentData);
  }
}
