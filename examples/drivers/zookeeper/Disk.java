import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.TxnLog;
import org.apache.zookeeper.server.persistence.Util;

/** The server's data directory, with ZooKeeper's real files. */
public final class Disk implements AutoCloseable {
  /** The zxids in the log files, and that of the latest snapshot; -1 if there is none. */
  record Contents(List<Long> log, long snapshot) {}

  /** Reading the files after every command would be slow. Null if they may have changed. */
  private static Contents cached;

  final File directory;
  private final File files;

  /** dscheck kills a driver, and then removes its scratch directory. */
  Disk() throws IOException {
    String scratch = System.getenv().getOrDefault("DSCHECK_SCRATCH", System.getProperty("java.io.tmpdir"));
    directory = Files.createTempDirectory(Path.of(scratch), "zookeeper").toFile();
    files = Files.createDirectory(directory.toPath().resolve("version-2")).toFile();
  }

  /** Called at the start of each method of Hooks.WRITING. */
  public static void willChange() {
    cached = null;
  }

  void erase() throws IOException {
    willChange();
    for (File file : files.listFiles()) Files.delete(file.toPath());
  }

  Contents contents() throws IOException {
    if (cached == null) cached = new Contents(readLog(), latestSnapshot());
    return cached;
  }

  private List<Long> readLog() throws IOException {
    List<Long> zxids = new ArrayList<>();
    try (TxnLog.TxnIterator entries = new FileTxnLog(files).read(0)) {
      for (boolean hasEntry = entries.getHeader() != null; hasEntry; hasEntry = entries.next()) {
        zxids.add(entries.getHeader().getZxid());
      }
    }
    return zxids;
  }

  private long latestSnapshot() {
    long latest = -1;
    for (String name : files.list()) latest = Math.max(latest, Util.getZxidFromName(name, "snapshot"));
    return latest;
  }

  @Override
  public void close() throws IOException {
    erase();
    Files.delete(files.toPath());
    Files.delete(directory.toPath());
  }
}
