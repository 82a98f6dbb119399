import java.util.ArrayList;
import java.util.List;

/** Runs the fibers in the order of their start, each until it blocks. The clock advances only at the input `timeout`. */
final class Scheduler {
  private static final long START_MILLIS = 1_000_000;

  static final List<Fiber> fibers = new ArrayList<>();
  /** Null while the driver's own code runs. */
  static Fiber running;
  static long nowMillis;
  private static int createdCount;

  static int nextNumber() {
    return createdCount++;
  }

  /** Ends all fibers as the death of a process does: no `finally` block runs, and no buffer is flushed. */
  static void killAll() {
    fibers.clear();
    Monitors.clear();
    createdCount = 0;
    nowMillis = START_MILLIS;
  }

  /** Throws any exception that ends a fiber. */
  static void runUntilAllBlock() {
    while (runEachOnce()) fibers.removeIf(Fiber::hasEnded);
  }

  /** Returns false if no fiber could run. */
  private static boolean runEachOnce() {
    boolean hasRun = false;
    // A fiber may start others, so the list grows during the loop.
    for (int at = 0; at < fibers.size(); at++) {
      if (!fibers.get(at).canResume()) continue;
      hasRun = true;
      running = fibers.get(at);
      try {
        running.resumeStack();
      } finally {
        running = null;
      }
    }
    return hasRun;
  }
}
