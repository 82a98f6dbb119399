import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.server.SyncRequestProcessor;
import org.apache.zookeeper.server.quorum.CommitProcessor;
import org.apache.zookeeper.server.quorum.QuorumPeer;

/**
 * Pauses three threads of a server before their effects. The view lists the paused threads, and the input `run` resumes
 * one. So dscheck chooses the order of these effects, and can kill the server between any two of them.
 *
 * log    the SyncRequestProcessor, before it writes a transaction
 * apply  the CommitProcessor, before it makes a transaction visible to clients
 * main   the QuorumPeer, before it flushes the log, writes its current epoch, or acknowledges while it catches up
 */
public final class Pauses {
  /** Called at the start of each method of Hooks.PAUSING. */
  public static void before(String method) {
    Fiber me = Scheduler.running;
    // A thread that is being shut down runs to its end. Otherwise each lost connection would cost further steps.
    switch (nameOf(me) + " " + method) {
      case "log append" -> pause("append", () -> me.isJoined);
      case "apply waitForEmptyPool" -> pause("apply", () -> (Boolean) Hooks.read(Hooks.COMMITS_STOPPED, me));
      case "main commit" -> pause("flush", () -> false);
      case "main setCurrentEpoch" -> pause("epoch", () -> false);
      case "main writePacket" -> {
        if (ZooKeeperNode.current.isCatchingUp()) pause("ack", () -> false);
      }
      default -> {}
    }
  }

  private static void pause(String point, BooleanSupplier isShuttingDown) {
    Fiber me = Scheduler.running;
    me.pausedAt = point;
    Fiber.await(() -> me.pausedAt == null || isShuttingDown.getAsBoolean());
    me.pausedAt = null;
  }

  /** Resumes the oldest paused thread of this name, if there is one. */
  static void resume(String name) {
    for (Fiber fiber : Scheduler.fibers) {
      if (fiber.pausedAt == null || !nameOf(fiber).equals(name)) continue;
      fiber.pausedAt = null;
      return;
    }
  }

  /** Returns texts such as "main:epoch". */
  static List<String> list() {
    return Scheduler.fibers.stream()
        .filter(fiber -> fiber.pausedAt != null)
        .map(fiber -> nameOf(fiber) + ":" + fiber.pausedAt)
        .toList();
  }

  private static String nameOf(Thread thread) {
    if (thread instanceof SyncRequestProcessor) return "log";
    if (thread instanceof CommitProcessor) return "apply";
    return thread instanceof QuorumPeer ? "main" : "other";
  }
}
