import java.util.List;
import org.apache.zookeeper.ZooKeeper;

/**
 * A follower loses committed writes. The only faults are one pause and some restarts.
 *
 * A server that catches up by a snapshot continues its old log file, which then has a gap. As a leader, it takes that file
 * for the whole history. A follower whose last transaction is in the gap gets TRUNC to the start of the gap.
 */
final class LogGap {
  /** A leader keeps 500 transactions in memory. A follower that has missed more may need a snapshot. */
  private static final int MISSED_COUNT = 600;

  private final Ensemble servers;

  LogGap(Ensemble servers) {
    this.servers = servers;
  }

  /** In the control, server 2 misses only one write, and so needs no snapshot. */
  void show(boolean isControl) throws Exception {
    commitBefore();
    ZooKeeper client = commitWithoutTwo(isControl ? 1 : MISSED_COUNT);
    servers.thaw(2);
    servers.awaitFollower(2);
    servers.awaitStored(2, isControl ? "log." : "snapshot.", "/missed");
    servers.kill(1);
    Ensemble.create(client, "/later");
    servers.awaitStored(2, "log.", "/later");
    servers.kill(3);
    client.close();
    servers.join(1);
    servers.start(3);
    for (int id : List.of(1, 2, 3)) servers.printZnodes("server " + id, id);
  }

  private void commitBefore() throws Exception {
    servers.start(2, 3);
    servers.awaitFollower(2);
    servers.join(1);
    ZooKeeper client = servers.client(3);
    Ensemble.create(client, "/before");
    client.close();
    for (int id : List.of(1, 2)) servers.awaitStored(id, "log.", "/before");
  }

  /** The restart gives the leader a second log file. It then prefers a snapshot to its files, which are larger. */
  private ZooKeeper commitWithoutTwo(int count) throws Exception {
    servers.freeze(2);
    servers.kill(1, 3);
    servers.start(1, 3);
    ZooKeeper client = servers.client(3);
    Ensemble.create(client, "/missed");
    for (int number = 1; number < count; number++) Ensemble.create(client, "/missed/" + number);
    servers.awaitStored(1, "log.", count == 1 ? "/missed" : "/missed/" + (count - 1));
    return client;
  }
}
