import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * `synchronized`, `wait` and `notify` for fibers. The driver's own code takes no locks, because it runs only
 * while all fibers are blocked.
 */
public final class Monitors {
  private static final class Monitor {
    Fiber owner;
    /** The number of times that the owner has locked it; 0 if it is free. */
    int depth;
    final ArrayDeque<Fiber> waiting = new ArrayDeque<>(1);
  }

  private static final Map<Object, Monitor> monitors = new IdentityHashMap<>();

  static void clear() {
    monitors.clear();
  }

  public static void lock(Object object) {
    Fiber me = Scheduler.running;
    if (me == null) return;
    Monitor monitor = monitors.computeIfAbsent(object, key -> new Monitor());
    if (monitor.depth > 0 && monitor.owner != me) Fiber.await(() -> monitor.depth == 0);
    monitor.owner = me;
    monitor.depth++;
  }

  public static void unlock(Object object) {
    if (Scheduler.running != null) monitors.get(object).depth--;
  }

  public static void wait(Object object) throws InterruptedException {
    wait(object, 0L);
  }

  public static void wait(Object object, long millis) throws InterruptedException {
    Fiber me = Scheduler.running;
    Monitor monitor = monitors.get(object);
    int depth = monitor.depth;
    monitor.depth = 0;
    monitor.waiting.add(me);
    try {
      Fiber.awaitInterruptibly(() -> !monitor.waiting.contains(me), millis == 0 ? Fiber.NO_TIMEOUT : millis);
    } finally {
      monitor.waiting.remove(me);
      lock(object);
      monitor.depth = depth;
    }
  }

  public static void notify(Object object) {
    if (Scheduler.running != null) monitors.get(object).waiting.poll();
  }

  public static void notifyAll(Object object) {
    if (Scheduler.running != null) monitors.get(object).waiting.clear();
  }
}
