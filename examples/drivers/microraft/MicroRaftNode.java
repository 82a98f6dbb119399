import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.microraft.MembershipChangeMode;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One MicroRaft node, with its transport and state machine. The clock stands still, and timers are inputs. */
final class MicroRaftNode implements Protocol.Node, Transport, StateMachine {
  static final List<String> INPUTS = List.of(
      "start", "timeout", "heartbeat", "stepDown", "retry", "propose", "read", "snapshot",
      "add", "addLearner", "remove", "transfer", "restart", "crashAfter");

  private static final Field LAST_HEARTBEAT = Fields.named(RaftNodeImpl.class, "lastLeaderHeartbeatTimestamp");
  private static final Method QUERY =
      Arrays.stream(RaftNode.class.getMethods()).filter(method -> method.getName().equals("query")).findAny().orElseThrow();
  /** A snapshot keeps a tenth of this interval in the log. With one kept entry, a slow follower soon needs a snapshot. */
  private static final int SNAPSHOT_INTERVAL = 19;
  private static final RaftConfig CONFIG =
      RaftConfig.newBuilder().setCommitCountToTakeSnapshot(SNAPSHOT_INTERVAL).setMaxPendingLogEntryCount(100).build();

  private final List<String> flags;
  private final int nodeCount;
  private final Disk disk = new Disk();
  private RaftNodeImpl raft;
  private TaskQueue tasks;
  /** The library asks for pre-votes when it starts. These messages wait for the input start; null after that input. */
  private JsonArray sentAtStart;
  private transient JsonArray sent = new JsonArray();
  private transient JsonArray outputs = new JsonArray();

  MicroRaftNode(JsonObject reset, List<String> flags) {
    this.flags = flags;
    nodeCount = reset.get("nodes").getAsInt();
    List<RaftEndpoint> voters = ids(reset.getAsJsonArray("voters"));
    if (!reset.has("voters")) {
      for (int number = 1; number <= nodeCount; number++) voters.add(new Id(number));
    }
    List<RaftEndpoint> members = new ArrayList<>(voters);
    members.addAll(ids(reset.getAsJsonArray("learners")));
    Id me = new Id(reset.get("node").getAsInt());
    boot(RaftNode.newBuilder().setLocalEndpoint(me).setInitialGroupMembers(members, voters));
  }

  private static List<RaftEndpoint> ids(JsonArray numbers) {
    List<RaftEndpoint> ids = new ArrayList<>();
    if (numbers != null) numbers.forEach(number -> ids.add(new Id(number.getAsInt())));
    return ids;
  }

  private void boot(RaftNode.RaftNodeBuilder builder) {
    tasks = new TaskQueue();
    sentAtStart = new JsonArray();
    raft = (RaftNodeImpl) builder
        .setGroupId("g")
        .setConfig(CONFIG)
        .setExecutor(tasks)
        .setTransport(this)
        .setStateMachine(this)
        .setStore(disk)
        .setRandom(new Random(1))
        .setClock(Clock.fixed(Instant.ofEpochSecond(1000), ZoneOffset.UTC))
        .build();
    raft.start();
    tasks.runAll();
  }

  @Override
  public void input(String name, int argument) throws ReflectiveOperationException {
    switch (name) {
      case "start" -> start();
      case "timeout" -> tasks.fire("LeaderElectionTimeoutTask", "PreVoteTimeoutTask", "HeartbeatTask");
      case "heartbeat" -> heartbeat();
      case "stepDown" -> stepDown();
      case "retry" -> tasks.fireRetries();
      case "propose" -> raft.replicate(argument).thenRun(() -> output("{write:" + argument + "}"));
      case "read" -> read(argument);
      case "snapshot" -> raft.takeSnapshot();
      case "add" -> changeMembers(argument, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER);
      case "addLearner" -> changeMembers(argument, MembershipChangeMode.ADD_LEARNER);
      case "remove" -> remove(argument);
      case "transfer" -> raft.transferLeadership(new Id(argument));
      case "restart" -> restart();
      case "crashAfter" -> disk.crashAfter(argument);
    }
    finishStep();
  }

  @Override
  public void deliver(JsonObject message) throws ReflectiveOperationException {
    raft.handle(Wire.decode(message));
    finishStep();
  }

  private void finishStep() throws ReflectiveOperationException {
    tasks.runAll();
    // Any time may pass before the next step, so a follower never refuses a vote because its leader was heard recently.
    LAST_HEARTBEAT.set(raft, 0L);
    if (disk.needsRestart()) {
      restart();
      output("{restarted:true}");
    }
  }

  private void start() {
    if (sentAtStart != null) sent.addAll(sentAtStart);
    sentAtStart = null;
  }

  private void restart() {
    boot(RaftNode.newBuilder().setRestoredState(disk.restore()));
  }

  /** The leader's wait for an answer lasts at most one heartbeat period, so it ends here too. */
  private void heartbeat() {
    if (raft.state().leaderState() == null) return;
    for (var follower : raft.state().leaderState().getFollowerStates().values()) follower.resetRequestBackoff();
    tasks.fire("HeartbeatTask");
  }

  /** The library makes this call when no quorum has answered for too long. */
  private void stepDown() {
    var state = raft.state();
    if (state.leaderState() != null && state.logReplicationQuorumSize() > 1) raft.toFollower(state.term());
  }

  private void read(int number) throws ReflectiveOperationException {
    // The digest cannot see a future's callback, so the operation has the number too. Version 0.5 has other parameters.
    Object future = QUERY.getParameterCount() == 3
        ? QUERY.invoke(raft, "read" + number, QueryPolicy.LINEARIZABLE, 0L)
        : QUERY.invoke(raft, "read" + number, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty());
    ((CompletableFuture<?>) future)
        .thenAccept(result -> output("{read:" + number + ",index:" + ((Ordered<?>) result).getResult() + "}"));
  }

  private void remove(int number) {
    boolean isRisky = raft.getLocalEndpoint().equals(new Id(number)) || raft.state().leadershipTransferState() != null;
    if (isRisky && flags.contains("--careful-removal")) return;
    changeMembers(number, MembershipChangeMode.REMOVE_MEMBER);
  }

  private void changeMembers(int number, MembershipChangeMode mode) {
    raft.changeMembership(new Id(number), mode, raft.getCommittedMembers().getLogIndex());
  }

  private void output(String json) {
    if (!disk.hasCrashed()) outputs.add(JsonParser.parseString(json));
  }

  @Override
  public JsonObject takeResult() {
    var result = new JsonObject();
    result.add("view", View.of(raft, nodeCount));
    result.add("sent", sent);
    result.add("outputs", outputs);
    sent = new JsonArray();
    outputs = new JsonArray();
    return result;
  }

  @Override
  public String digest() {
    return Digest.of(this);
  }

  @Override
  public void send(RaftEndpoint to, RaftMessage message) {
    if (disk.hasCrashed() || (to == null && flags.contains("--ignore-null-target"))) return;
    Objects.requireNonNull(to, "the library sends a message to null");
    JsonArray queue = sentAtStart == null ? sent : sentAtStart;
    queue.add(Wire.encode((Id) to, message));
  }

  @Override
  public boolean isReachable(RaftEndpoint endpoint) {
    return true;
  }

  /** The state is the applied part of the log, so a read returns the length of that part. */
  @Override
  public Object runOperation(long index, Object operation) {
    return raft.state().lastApplied();
  }

  @Override
  public void takeSnapshot(long index, Consumer<Object> chunks) {
    chunks.accept(View.entriesUpTo(raft.state().log(), index).toString());
  }

  @Override
  public void installSnapshot(long index, List<Object> chunks) {
    boolean isFromLeader = sentAtStart == null;
    if (isFromLeader) output("{installed:" + index + "}");
  }

  @Override
  public Object getNewTermOperation() {
    return "noop";
  }
}
