import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.microraft.RaftNodeStatus;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.log.RaftLog;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.RaftState;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotChunk;
import java.util.List;
import java.util.Locale;

/** The facts about a node that Raft's properties need. */
final class View {
  static JsonObject of(RaftNodeImpl raft, int nodeCount) {
    RaftState state = raft.state();
    boolean hasEnded = RaftNodeStatus.isTerminal(raft.getStatus());
    var view = new JsonObject();
    view.addProperty("term", state.term());
    view.addProperty("role", hasEnded ? "terminated" : state.role().name().toLowerCase(Locale.ROOT));
    view.addProperty("commit", state.commitIndex());
    view.addProperty("snapshot", state.log().snapshotIndex());
    view.add("log", entriesUpTo(state.log(), state.log().lastLogOrSnapshotIndex()));
    addMembers(view, state, nodeCount);
    if (state.leaderState() != null) addIndexes(view, state, nodeCount);
    return view;
  }

  /** Returns the entries from index 1. A snapshot is the text of such an array, so it has the compacted entries. */
  static JsonArray entriesUpTo(RaftLog log, long last) {
    var entries = new JsonArray();
    if (log.snapshotIndex() > 0) {
      var chunk = (SnapshotChunk) ((List<?>) log.snapshotEntry().getOperation()).get(0);
      entries = JsonParser.parseString((String) chunk.getOperation()).getAsJsonArray();
    }
    for (long index = log.snapshotIndex() + 1; index <= last; index++) entries.add(entry(log.getLogEntry(index)));
    return entries;
  }

  static JsonObject entry(LogEntry entry) {
    var shown = new JsonObject();
    shown.addProperty("term", entry.getTerm());
    shown.addProperty("value", entry.getOperation() instanceof Integer value ? value : null);
    return shown;
  }

  private static void addMembers(JsonObject view, RaftState state, int nodeCount) {
    var voters = new JsonArray();
    var learners = new JsonArray();
    for (int number = 1; number <= nodeCount; number++) {
      if (state.votingMembers().contains(new Id(number))) voters.add(number);
      else if (state.isKnownMember(new Id(number))) learners.add(number);
    }
    view.add("voters", voters);
    view.add("learners", learners);
  }

  private static void addIndexes(JsonObject view, RaftState state, int nodeCount) {
    var match = new JsonArray();
    var next = new JsonArray();
    for (int number = 1; number <= nodeCount; number++) {
      FollowerState follower = state.leaderState().getFollowerStates().get(new Id(number));
      match.add(follower == null ? null : Long.valueOf(follower.matchIndex()));
      next.add(follower == null ? null : Long.valueOf(follower.nextIndex()));
    }
    view.add("match", match);
    view.add("next", next);
  }
}
