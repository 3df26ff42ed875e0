import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.server.ServerConfig;
import org.apache.zookeeper.server.SyncRequestProcessor;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.util.ServiceUtils;

/**
 * Starts Apache's server on one folder after another in one JVM, through the classes that its `main` uses.
 * Each line of input is `start`, `fill` or `hoard`, a zoo.cfg, and the compression of snapshots, separated by tabs.
 */
public class FolderStarts {
  private static final long START_MS = 240_000;
  private static final Random RANDOM = new Random(1);
  private static int fills = 0;

  public static void main(String[] args) throws Exception {
    ServiceUtils.setSystemExitProcedure(ServiceUtils.LOG_ONLY);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      String[] words = line.split("\t", -1);
      SnapStream.setStreamMode(SnapStream.StreamMode.fromString(words[2]));
      SyncRequestProcessor.setSnapCount(words[0].equals("fill") ? 100 : 100_000);
      System.out.println("RESULT " + serve(words[0], words[1]).replace('\n', ' ') + " END");
    }
    System.exit(0);
  }

  private static String serve(String task, String file) throws Exception {
    QuorumPeerConfig config = new QuorumPeerConfig();
    try {
      config.parse(file);
    } catch (QuorumPeerConfig.ConfigException | IllegalArgumentException refused) {
      return "refused " + rootOf(refused);
    }
    QuorumPeerMain member = new QuorumPeerMain();
    ZooKeeperServerMain standalone = new ZooKeeperServerMain();
    AtomicReference<Throwable> failure = new AtomicReference<>();
    Thread thread = new Thread(() -> {
      try {
        ServerConfig alone = new ServerConfig();
        alone.readFrom(config);
        if (config.isDistributed()) member.runFromConfig(config);
        else standalone.runFromConfig(alone);
      } catch (Throwable thrown) {
        failure.set(thrown);
      }
    });
    thread.start();
    int port = config.getClientPortAddress().getPort();
    String status = "";
    for (long end = System.currentTimeMillis() + START_MS; thread.isAlive() && !status.contains("Mode:"); ) {
      if (System.currentTimeMillis() > end) throw new IllegalStateException("neither serving nor ended: " + file);
      thread.join(40);
      status = statusOf(port);
    }
    if (!status.contains("Mode:")) return "refused " + rootOf(failure.get());
    if (!task.equals("start")) {
      ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 40_000, event -> {});
      if (task.equals("fill")) fill(client);
      else hoard(client);
      client.close();
    }
    if (config.isDistributed()) member.close();
    else standalone.close();
    thread.join(START_MS);
    return "serves " + status;
  }

  private static String statusOf(int port) {
    try {
      return FourLetterWordMain.send4LetterWord("127.0.0.1", port, "srvr", false, 200);
    } catch (Exception notYet) {
      return "";
    }
  }

  private static Throwable rootOf(Throwable thrown) {
    return thrown == null || thrown.getCause() == null ? thrown : rootOf(thrown.getCause());
  }

  /** Writes about 200 transactions of every usual type. */
  private static void fill(ZooKeeper client) throws Exception {
    String top = client.create("/fill-" + fills++, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    for (int at = 0; at < 30; at++) {
      byte[] data = new byte[RANDOM.nextInt(300)];
      RANDOM.nextBytes(data);
      String node = client.create(top + "/n-", data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
      client.setData(node, ("value " + at).getBytes(), -1);
      client.create(node + "/owner", data, Ids.READ_ACL_UNSAFE, CreateMode.EPHEMERAL);
      client.multi(Arrays.asList(
          Op.check(node, 1),
          Op.create(node + "/a", data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
          Op.create(node + "/b", null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER)));
      client.setACL(node + "/b", Ids.READ_ACL_UNSAFE, -1);
      client.delete(node + "/a", -1);
      try {
        client.delete(node, -1);
      } catch (KeeperException.NotEmptyException logged) {
        // A failed write is a transaction too.
      }
    }
  }

  /** Creates 2.3 MB of ephemeral paths, which the end of the session lists in one transaction. */
  private static void hoard(ZooKeeper client) throws Exception {
    for (int batch = 0; batch < 10; batch++) {
      List<Op> creates = new ArrayList<>();
      for (int at = 0; at < 23; at++) {
        String path = "/" + batch + "-" + at + "x".repeat(10_000);
        creates.add(Op.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
      }
      client.multi(creates);
    }
  }
}
