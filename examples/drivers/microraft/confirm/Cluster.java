import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.persistence.NopRaftStore;
import io.microraft.persistence.RaftStore;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Unchanged MicroRaft nodes with their own threads and the real clock. Each holds one value. Only the public API is used. */
final class Cluster {
  record Member(int number) implements RaftEndpoint {
    @Override
    public Object getId() {
      return number;
    }
  }

  interface Filter {
    boolean passes(int from, int to, RaftMessage message);
  }

  /** At first, only node 1 can start an election. */
  volatile Filter filter = (from, to, message) -> from == 1 || !(message instanceof PreVoteRequest);
  volatile boolean hasSentToNull;
  private final Map<Integer, RaftNode> nodes = new ConcurrentHashMap<>();

  /** A long timeout of node 1 stands for a pause, or a slow clock. */
  Cluster(int size, int firstTimeoutSeconds) {
    this(size, firstTimeoutSeconds, new NopRaftStore());
  }

  Cluster(int size, int firstTimeoutSeconds, RaftStore firstStore) {
    List<RaftEndpoint> members = new ArrayList<>();
    for (int number = 1; number <= size; number++) members.add(new Member(number));
    for (int number = 1; number <= size; number++) {
      var host = new Host();
      var config = RaftConfig.newBuilder()
          .setCommitCountToTakeSnapshot(10)
          .setLeaderHeartbeatPeriodSecs(1)
          .setLeaderHeartbeatTimeoutSecs(number == 1 ? firstTimeoutSeconds : 3);
      var builder = RaftNode.newBuilder().setGroupId("g").setLocalEndpoint(new Member(number));
      builder.setInitialGroupMembers(members).setConfig(config.build()).setTransport(host).setStateMachine(host);
      if (number == 1) builder.setStore(firstStore);
      nodes.put(number, builder.build());
    }
    for (int number = size; number >= 1; number--) node(number).start().join();
  }

  RaftNode node(int number) {
    return nodes.get(number);
  }

  boolean leads(int number) {
    return new Member(number).equals(node(number).getTerm().getLeaderEndpoint());
  }

  /** Waits until the node leads, and writes there. */
  void write(int number, String value) throws InterruptedException, ExecutionException {
    if (!soon(() -> leads(number))) throw new IllegalStateException("node " + number + " was not elected");
    node(number).replicate(value).get();
  }

  /** Returns whether the condition becomes true within 30 seconds. */
  static boolean soon(BooleanSupplier condition) throws InterruptedException {
    for (int tries = 0; tries < 1500; tries++) {
      if (condition.getAsBoolean()) return true;
      Thread.sleep(20);
    }
    return false;
  }

  final class Host implements Transport, StateMachine {
    private Object value = "";

    @Override
    public void send(RaftEndpoint to, RaftMessage message) {
      if (to == null) hasSentToNull = true;
      else if (filter.passes((int) message.getSender().getId(), (int) to.getId(), message)) {
        node((int) to.getId()).handle(message);
      }
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
      return true;
    }

    @Override
    public Object runOperation(long index, Object operation) {
      if (!operation.equals("get")) value = operation;
      return value;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
      chunks.accept(value);
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
      value = chunks.get(0);
    }

    @Override
    public Object getNewTermOperation() {
      return "get";
    }
  }
}
