import io.microraft.executor.RaftNodeExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** An executor without a thread or a clock. A scheduled task waits until an input fires it. */
final class TaskQueue implements RaftNodeExecutor {
  private final Queue<Runnable> ready = new ArrayDeque<>();
  /** The latest task of each class, by the name of the class. */
  private final Map<String, Runnable> timers = new TreeMap<>();
  /** The library schedules lambdas to retry a leadership transfer, or a request for a snapshot. */
  private final List<Runnable> retries = new ArrayList<>();

  @Override
  public void execute(Runnable task) {
    ready.add(task);
  }

  @Override
  public void submit(Runnable task) {
    ready.add(task);
  }

  @Override
  public void schedule(Runnable task, long delay, TimeUnit unit) {
    if (task.getClass().isSynthetic()) retries.add(task);
    else timers.put(task.getClass().getSimpleName(), task);
  }

  void fire(String... names) {
    for (String name : names) {
      if (timers.containsKey(name)) ready.add(timers.remove(name));
    }
  }

  void fireRetries() {
    ready.addAll(retries);
    retries.clear();
  }

  void runAll() {
    while (!ready.isEmpty()) ready.remove().run();
  }
}
