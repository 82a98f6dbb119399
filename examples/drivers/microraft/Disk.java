import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** A store in memory that loses unflushed writes. It has the methods of all versions, so none is marked as an override. */
final class Disk implements RaftStore {
  private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();
  private static final int NEVER = -1;

  private RaftEndpointPersistentState endpoint;
  private RaftGroupMembersView firstMembers;
  private RaftTermPersistentState term = MODELS.createRaftTermPersistentStateBuilder().setTerm(0).build();
  private TreeMap<Long, LogEntry> log = new TreeMap<>();
  private TreeMap<Long, LogEntry> flushedLog = new TreeMap<>();
  /** A snapshot of this driver has one chunk. */
  private SnapshotChunk chunk;
  private SnapshotChunk flushedChunk;
  private int writesUntilCrash = NEVER;
  private boolean hasCrashed;

  /** The crash comes just before the following write, so a leader can send an entry that it never flushes. */
  void crashAfter(int writes) {
    writesUntilCrash = writes;
  }

  boolean hasCrashed() {
    return hasCrashed;
  }

  boolean needsRestart() {
    return writesUntilCrash == 0;
  }

  RestoredRaftState restore() {
    writesUntilCrash = NEVER;
    hasCrashed = false;
    log = new TreeMap<>(flushedLog);
    chunk = flushedChunk;
    return new RestoredRaftState(endpoint, firstMembers, term, snapshot(), new ArrayList<>(log.values()));
  }

  private SnapshotEntry snapshot() {
    if (chunk == null) return null;
    return MODELS.createSnapshotEntryBuilder()
        .setTerm(chunk.getTerm())
        .setIndex(chunk.getIndex())
        .setSnapshotChunks(List.of(chunk))
        .setGroupMembersView(chunk.getGroupMembersView())
        .build();
  }

  private boolean tryWrite() {
    if (writesUntilCrash == 0) hasCrashed = true;
    if (writesUntilCrash > 0) writesUntilCrash--;
    return !hasCrashed;
  }

  private boolean tryFlush() {
    if (!tryWrite()) return false;
    flushedLog = new TreeMap<>(log);
    flushedChunk = chunk;
    return true;
  }

  public void flush() {
    tryFlush();
  }

  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) {
    if (tryFlush()) endpoint = state;
  }

  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
    if (tryFlush()) firstMembers = members;
  }

  public void persistAndFlushTerm(RaftTermPersistentState state) {
    if (tryFlush()) term = state;
  }

  public void persistLogEntry(LogEntry entry) {
    if (tryWrite()) log.put(entry.getIndex(), entry);
  }

  public void persistLogEntries(List<LogEntry> entries) {
    for (LogEntry entry : entries) persistLogEntry(entry);
  }

  public void persistSnapshotChunk(SnapshotChunk next) {
    if (tryWrite()) chunk = next;
  }

  public void truncateLogEntriesFrom(long index) {
    if (tryWrite()) log.tailMap(index, true).clear();
  }

  public void truncateLogEntriesUntil(long index) {
    if (tryWrite()) log.headMap(index, true).clear();
  }

  public void deleteSnapshotChunks(long index, int count) {
    // The library deletes only incomplete snapshots, and a single chunk is always complete.
  }
}
