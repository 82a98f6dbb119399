import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/**
 * Five servers lose a write for which the client got OK. The only faults are delays, closed connections and two crashes.
 *
 * A follower that rejoins with an uncommitted proposal gets TRUNC, and cuts its log at once. It logs the proposal again
 * only later. The leader still counts the follower's earlier ACK, so it commits a write that only two servers have.
 */
final class CommittedTrunc {
  static final int SERVER_COUNT = 5;

  private static final int REJOINER = 1;
  private static final int[] UNINFORMED = {2, 3};
  private static final int LATE_VOTER = 4;
  private static final int LEADER = 5;
  private static final String ZNODE = "/committed";

  // A packet has a type (4 bytes), a zxid (8), the length of its data (4), the data, and the length of a list (4).
  private static final int EMPTY_PACKET_BYTES = 20;
  private static final int LEADERINFO_BYTES = EMPTY_PACKET_BYTES + 4;
  private static final int TRUNC_BYTES = EMPTY_PACKET_BYTES;
  private static final int ACK_TYPE = 3;

  private final Ensemble servers;
  /** The key is a follower's id. */
  private final Map<Integer, Relay> relays = new HashMap<>();

  CommittedTrunc(Ensemble servers) {
    this.servers = servers;
  }

  /** In the control, the leader's packets after TRUNC reach the follower before the commit. */
  void show(boolean isControl) throws Exception {
    startBehindRelays();
    ZooKeeper client = servers.client(LEADER);
    long zxid = commitBefore(client) + 1;

    // The delays must end within syncLimit. Otherwise the leader gives up, and the client does not get OK.
    relays.get(LATE_VOTER).hold();
    for (int id : UNINFORMED) relays.get(id).hold();
    CompletableFuture<Code> answer = Ensemble.createInBackground(client, ZNODE);
    awaitAckOfRejoiner(zxid);
    rejoinUntilTrunc();
    if (isControl) finishRejoining();
    relays.get(LATE_VOTER).release();
    Ensemble.await("the client has an answer", answer::isDone);
    System.out.println("servers that have logged " + ZNODE + " when the client gets " + answer.get() + ": " + loggers());

    crashMinority();
    for (int id = 1; id <= SERVER_COUNT; id++) servers.printZnodes("server " + id, id);
  }

  /** The first three servers need all their votes, so the highest id wins. */
  private void startBehindRelays() throws Exception {
    servers.start(LEADER);
    startBehindRelay(3);
    startBehindRelay(4);
    Ensemble.await("server " + LEADER + " leads", () -> servers.mode(LEADER).equals("leader"));
    startBehindRelay(1);
    startBehindRelay(2);
    for (int id : relays.keySet()) servers.awaitFollower(id);
  }

  private void startBehindRelay(int id) throws Exception {
    Relay relay = new Relay(servers.quorumPort(LEADER));
    relays.put(id, relay);
    servers.startWithQuorumPort(id, LEADER, relay.port());
  }

  /** Returns the zxid of /before, once all servers have logged it. */
  private long commitBefore(ZooKeeper client) throws Exception {
    Ensemble.create(client, "/before");
    for (int id = 1; id <= SERVER_COUNT; id++) servers.awaitStored(id, "log.", "/before");
    return client.exists("/before", false).getCzxid();
  }

  private void awaitAckOfRejoiner(long zxid) throws Exception {
    servers.awaitStored(LEADER, "log.", ZNODE);
    servers.awaitStored(REJOINER, "log.", ZNODE);
    byte[] ack = ByteBuffer.allocate(Integer.BYTES + Long.BYTES).putInt(ACK_TYPE).putLong(zxid).array();
    Ensemble.await("the leader gets the ACK", () -> relays.get(REJOINER).hasDeliveredToLeader(ack));
  }

  /** The follower reconnects by itself. The leader's first two packets are LEADERINFO and TRUNC. */
  private void rejoinUntilTrunc() throws Exception {
    Relay relay = relays.get(REJOINER);
    relay.holdLaterConnectionsAfter(LEADERINFO_BYTES + TRUNC_BYTES);
    relay.cut();
    Ensemble.await("server " + REJOINER + " cuts its log", () -> !servers.stores(REJOINER, "log.", ZNODE));
  }

  private void finishRejoining() throws Exception {
    relays.get(REJOINER).release();
    servers.awaitFollower(REJOINER);
    servers.awaitStored(REJOINER, "log.", ZNODE);
  }

  private List<Integer> loggers() throws Exception {
    List<Integer> ids = new ArrayList<>();
    for (int id = 1; id <= SERVER_COUNT; id++) {
      if (servers.stores(id, "log.", ZNODE)) ids.add(id);
    }
    return ids;
  }

  /** The two servers return with their disks, after the other three have elected a leader. */
  private void crashMinority() throws Exception {
    servers.kill(LEADER, LATE_VOTER);
    for (Relay relay : relays.values()) relay.cut();
    Ensemble.await("a survivor leads", servers::hasLeader);
    servers.start(LEADER, LATE_VOTER);
  }
}
