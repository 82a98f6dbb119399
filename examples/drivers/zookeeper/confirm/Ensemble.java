import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Stock servers with their own election, each in a process. They use only free ports of 127.0.0.1. */
final class Ensemble {
  private static final String HOST = "127.0.0.1";
  private static final int SESSION_MILLIS = 40_000;
  private static final int PATIENCE_MILLIS = 180_000;
  private static final int POLL_MILLIS = 300;

  private record Ports(int client, int quorum, int election) {}

  private final Path root;
  private final int size;
  // Both arrays are indexed by the servers' ids, from 1.
  private final Process[] processes;
  private final Ports[] ports;

  /** Creates the directory `root`. */
  Ensemble(Path root, int size) throws IOException {
    this.size = size;
    processes = new Process[size + 1];
    ports = new Ports[size + 1];
    this.root = Files.createDirectory(root).toAbsolutePath();
    // With this file, no JVM asks a name server.
    Path hosts = Files.writeString(this.root.resolve("hosts"), HOST + " localhost\n");
    System.setProperty("jdk.net.hosts.file", hosts.toString());
    List<ServerSocket> taken = new ArrayList<>();
    for (int id = 1; id <= size; id++) ports[id] = new Ports(reserve(taken), reserve(taken), reserve(taken));
    for (ServerSocket socket : taken) socket.close();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> kill(IntStream.rangeClosed(1, size).toArray())));
  }

  static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 5, InetAddress.getByName(HOST));
  }

  private static int reserve(List<ServerSocket> taken) throws IOException {
    taken.add(listen());
    return taken.getLast().getLocalPort();
  }

  void start(int... ids) throws IOException {
    for (int id : ids) startWithQuorumPort(id, id, quorumPort(id));
  }

  /** If `leader` leads, the server `id` connects to the given port. Their election is not affected. */
  void startWithQuorumPort(int id, int leader, int port) throws IOException {
    Path home = Files.createDirectories(root.resolve("" + id));
    Files.writeString(home.resolve("myid"), "" + id);
    List<String> settings = new ArrayList<>(List.of(
        "tickTime=2000", "initLimit=10", "syncLimit=10", "admin.enableServer=false", "preAllocSize=64",
        "clientPortAddress=" + HOST, "clientPort=" + ports[id].client, "dataDir=" + home));
    for (int peer = 1; peer <= size; peer++) {
      int quorum = peer == leader ? port : ports[peer].quorum;
      settings.add("server." + peer + "=" + HOST + ":" + quorum + ":" + ports[peer].election);
    }
    processes[id] = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-Djdk.net.hosts.file=" + root.resolve("hosts"),
            "-Dzookeeper.jmx.log4j.disable=true",
            "-cp", System.getProperty("java.class.path"),
            "org.apache.zookeeper.server.quorum.QuorumPeerMain",
            Files.write(home.resolve("zoo.cfg"), settings).toString())
        .inheritIO()
        .start();
  }

  /** Starts a server, and waits until it follows the leader. */
  void join(int id) throws Exception {
    start(id);
    awaitFollower(id);
  }

  void awaitFollower(int id) throws Exception {
    await("server " + id + " follows", () -> mode(id).equals("follower"));
  }

  void kill(int... ids) {
    for (int id : ids) {
      if (processes[id] != null) processes[id].destroyForcibly().onExit().join();
    }
  }

  /** Stops a process without closing its connections. */
  void freeze(int id) throws Exception {
    signal("STOP", id);
  }

  void thaw(int id) throws Exception {
    signal("CONT", id);
  }

  private void signal(String name, int id) throws Exception {
    new ProcessBuilder("sh", "-c", "kill -" + name + " " + processes[id].pid()).start().waitFor();
  }

  Process process(int id) {
    return processes[id];
  }

  int quorumPort(int id) {
    return ports[id].quorum;
  }

  String address(int id) {
    return HOST + ":" + ports[id].client;
  }

  ZooKeeper client(int id) throws Exception {
    await("server " + id + " serves", () -> !mode(id).isEmpty());
    return new ZooKeeper(address(id), SESSION_MILLIS, event -> {});
  }

  static void create(ZooKeeper client, String znode) throws Exception {
    client.create(znode, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  static CompletableFuture<Code> createInBackground(ZooKeeper client, String znode) {
    CompletableFuture<Code> answer = new CompletableFuture<>();
    client.create(znode, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT,
        (code, path, context, name) -> answer.complete(Code.get(code)), null);
    return answer;
  }

  /** A new session is a transaction, so the server has applied all earlier commits. */
  void printZnodes(String label, int id) throws Exception {
    System.out.println(label + ": " + new TreeSet<>(client(id).getChildren("/", false)));
  }

  boolean hasLeader() {
    return IntStream.rangeClosed(1, size).anyMatch(id -> mode(id).equals("leader"));
  }

  /** Returns "leader" or "follower"; "" if the server does not serve. */
  String mode(int id) {
    try (Socket socket = new Socket(HOST, ports[id].client)) {
      socket.setSoTimeout(3000);
      socket.getOutputStream().write("srvr".getBytes(ISO_8859_1));
      String status = new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
      return status.contains("Mode: leader") ? "leader" : status.contains("Mode: follower") ? "follower" : "";
    } catch (IOException notListening) {
      return "";
    }
  }

  Path file(int id, String name) {
    return root.resolve(id + "/version-2").resolve(name);
  }

  /** Whether the server has the name of a znode in a file whose name starts with `kind`. */
  boolean stores(int id, String kind, String znode) throws IOException {
    try (Stream<Path> files = Files.list(file(id, ""))) {
      for (Path file : files.filter(one -> one.getFileName().toString().startsWith(kind)).toList()) {
        if (Files.readString(file, ISO_8859_1).contains(znode)) return true;
      }
      return false;
    }
  }

  void awaitStored(int id, String kind, String znode) throws Exception {
    await("server " + id + " stores " + znode, () -> stores(id, kind, znode));
  }

  static void await(String what, Callable<Boolean> condition) throws Exception {
    for (int waited = 0; !condition.call(); waited += POLL_MILLIS) {
      if (waited > PATIENCE_MILLIS) throw new IllegalStateException("gave up waiting until " + what);
      Thread.sleep(POLL_MILLIS);
    }
  }
}
