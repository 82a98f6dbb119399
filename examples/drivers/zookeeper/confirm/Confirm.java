import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * Shows the findings of docs/real-code/FINDINGS.md without dscheck or its driver, with stock servers and the stock client.
 * It needs `kill` and `mkfifo`. In the directory of a built driver, with the JDK that built it:
 *
 *   javac -cp 'lib/*' -d confirm confirm/*.java
 *   java -cp 'confirm:lib/*' Confirm STORY NEW_DIRECTORY
 *
 * control           Server 3 leads, logs /ghost alone, and later joins the next leader. All servers then agree.
 * first-entry       The same, but server 3 got /before in a snapshot, so /ghost is the first entry of its log.
 * dirty-snapshot    The same as control, but in between server 3 wins an election and gets no follower.
 * refuses-to-start  Server 3 is killed while it joins, just before it writes the leader's epoch.
 * higher-epoch      Server 3 wins two elections, and its follower never hears from it. It cannot join the next leader.
 *
 * Two stories are in LogGap.java:
 *
 * log-gap          Server 2 catches up by a snapshot, and then leads. Its follower loses the writes of that snapshot.
 * log-gap-control  The same, but server 2 has missed too little to need a snapshot. All servers then agree.
 *
 * Two stories have five servers, and are in CommittedTrunc.java:
 *
 * committed-trunc          Server 1 acknowledges /committed, rejoins, and gets no packet after TRUNC. The write is lost.
 * committed-trunc-control  The same, but server 1 gets the packets after TRUNC. The write survives.
 */
public final class Confirm {
  private static final List<String> STORIES = List.of(
      "control", "first-entry", "dirty-snapshot", "refuses-to-start", "higher-epoch",
      "log-gap", "log-gap-control", "committed-trunc", "committed-trunc-control");
  /** A server that could follow would need about a second. */
  private static final int JOINING_MILLIS = 30_000;

  private final Ensemble servers;

  private Confirm(Ensemble servers) {
    this.servers = servers;
  }

  public static void main(String[] arguments) {
    if (arguments.length != 2 || !STORIES.contains(arguments[0])) {
      System.err.println("give one of " + STORIES + ", and a new directory");
      System.exit(2);
    }
    // The clients' threads would keep this process alive, and with it the servers.
    try {
      run(arguments[0], Path.of(arguments[1]));
      System.exit(0);
    } catch (Exception failure) {
      failure.printStackTrace();
      System.exit(1);
    }
  }

  private static void run(String story, Path directory) throws Exception {
    if (story.startsWith("committed-trunc")) {
      new CommittedTrunc(new Ensemble(directory, CommittedTrunc.SERVER_COUNT)).show(story.endsWith("-control"));
    } else if (story.startsWith("log-gap")) {
      new LogGap(new Ensemble(directory, 3)).show(story.endsWith("-control"));
    } else {
      new Confirm(new Ensemble(directory, 3)).show(story);
    }
  }

  private void show(String story) throws Exception {
    if (story.equals("refuses-to-start")) {
      killWhileJoining();
      return;
    }
    if (story.equals("higher-epoch")) {
      outrunNextLeader();
      return;
    }
    logGhostAtThree(commitBefore(story.equals("first-entry")));
    if (story.equals("dirty-snapshot")) electThreeInVain();
    rejoinThree();
  }

  /** Commits /before under leader 2, and returns the client that wrote it. */
  private ZooKeeper commitBefore(boolean threeJoinsLate) throws Exception {
    startOneAndTwo();
    if (!threeJoinsLate) servers.join(3);
    ZooKeeper client = servers.client(2);
    Ensemble.create(client, "/before");
    if (threeJoinsLate) servers.join(3);
    servers.awaitStored(1, "log.", "/before");
    servers.awaitStored(3, threeJoinsLate ? "snapshot." : "log.", "/before");
    return client;
  }

  /** The client keeps its session, because a new session would be a transaction before /ghost. */
  private void logGhostAtThree(ZooKeeper client) throws Exception {
    servers.kill(2);
    Ensemble.await("server 3 leads", () -> servers.mode(3).equals("leader"));
    client.updateServerList(servers.address(3));
    Ensemble.await("the client has moved", () -> isConnected(client));
    servers.freeze(1);
    Ensemble.createInBackground(client, "/ghost").thenAccept(code -> System.out.println("create /ghost: " + code));
    servers.awaitStored(3, "log.", "/ghost");
    servers.kill(1, 2, 3);
    client.close();
  }

  /** A winner first takes a snapshot. Its follower then connects to a port that never answers. */
  private void electThreeInVain() throws Exception {
    try (ServerSocket silent = Ensemble.listen()) {
      servers.start(3);
      servers.startWithQuorumPort(2, 3, silent.getLocalPort());
      servers.awaitStored(3, "snapshot.", "/ghost");
      // Let the server finish the file.
      Thread.sleep(1000);
      servers.kill(2, 3);
    }
  }

  /** Server 3 must join before the new epoch's first commit. Later it would get SNAP, not TRUNC. */
  private void rejoinThree() throws Exception {
    startOneAndTwo();
    servers.join(3);
    Ensemble.create(servers.client(2), "/after");
    for (int id = 1; id <= 3; id++) servers.printZnodes("server " + id, id);
    servers.kill(3);
    servers.start(3);
    servers.printZnodes("server 3 after a restart", 3);
  }

  /** A named pipe in place of the temporary epoch file blocks the server just before it creates that file. */
  private void killWhileJoining() throws Exception {
    servers.start(3);
    Ensemble.await("server 3 has its files", () -> Files.exists(servers.file(3, "acceptedEpoch")));
    Path pipe = servers.file(3, "currentEpoch.tmp");
    new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
    servers.kill(3);
    startOneAndTwo();
    Ensemble.create(servers.client(2), "/before");
    servers.start(3);
    servers.awaitStored(3, "snapshot.", "/before");
    Thread.sleep(1000);
    servers.kill(3);
    Files.delete(pipe);
    printStart("after the kill");
    Files.copy(servers.file(2, "currentEpoch"), servers.file(3, "currentEpoch"), REPLACE_EXISTING);
    printStart("with the leader's epoch file");
  }

  /** A leader stores its new epoch before any follower knows it. The others then establish a lower epoch. */
  private void outrunNextLeader() throws Exception {
    Relay relay = new Relay(servers.quorumPort(3));
    relay.holdLaterConnectionsAfter(0);
    for (String epoch : List.of("1", "2")) {
      servers.start(3);
      servers.startWithQuorumPort(2, 3, relay.port());
      Ensemble.await("server 3 accepts epoch " + epoch, () -> acceptedEpoch(3).equals(epoch));
      servers.kill(2, 3);
    }
    startOneAndTwo();
    servers.start(3);
    Thread.sleep(JOINING_MILLIS);
    printThree("while server 2 leads epoch " + acceptedEpoch(2));
    servers.kill(2);
    Ensemble.await("server 3 serves", () -> !servers.mode(3).isEmpty());
    printThree("after the next election");
  }

  private String acceptedEpoch(int id) throws Exception {
    Path file = servers.file(id, "acceptedEpoch");
    return Files.exists(file) ? Files.readString(file) : "";
  }

  private void printThree(String when) {
    String state = !servers.process(3).isAlive() ? "has exited" : servers.mode(3).isEmpty() ? "does not serve" : "serves";
    System.out.println("server 3 " + when + ": " + state);
  }

  private void printStart(String when) throws Exception {
    servers.start(3);
    Process three = servers.process(3);
    Ensemble.await("server 3 serves or exits", () -> !three.isAlive() || !servers.mode(3).isEmpty());
    System.out.println("server 3 " + when + ": " + (three.isAlive() ? "serves" : "exit code " + three.exitValue()));
  }

  /** Server 2 leads if the logs are equal. */
  private void startOneAndTwo() throws Exception {
    servers.start(1, 2);
    Ensemble.await("server 2 serves", () -> !servers.mode(2).isEmpty());
  }

  private static boolean isConnected(ZooKeeper client) throws Exception {
    try {
      return client.exists("/before", false) != null;
    } catch (KeeperException.ConnectionLossException moving) {
      return false;
    }
  }
}
