import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Replaces the calls of the JDK that block, read the clock or exit. An Object argument is the call's receiver. */
public final class Calls {
  public static Thread currentThread() {
    return Scheduler.running != null ? Scheduler.running : Thread.currentThread();
  }

  public static boolean isAlive(Object thread) {
    return Scheduler.fibers.contains(thread);
  }

  public static void join(Object thread) throws InterruptedException {
    ((Fiber) thread).isJoined = true;
    Fiber.awaitInterruptibly(() -> !isAlive(thread), Fiber.NO_TIMEOUT);
  }

  public static void sleep(long millis) throws InterruptedException {
    Fiber.awaitInterruptibly(() -> false, millis);
  }

  public static void await(Object latch) throws InterruptedException {
    Fiber.awaitInterruptibly(() -> ((CountDownLatch) latch).getCount() == 0, Fiber.NO_TIMEOUT);
  }

  public static Object take(Object queue) throws InterruptedException {
    return poll(queue, Fiber.NO_TIMEOUT, TimeUnit.MILLISECONDS);
  }

  public static Object poll(Object queue, long time, TimeUnit unit) throws InterruptedException {
    Queue<?> items = (Queue<?>) queue;
    Fiber.awaitInterruptibly(() -> !items.isEmpty(), unit.toMillis(time));
    return items.poll();
  }

  /** Each task gets its own fiber. ZooKeeper sizes its pools so that their tasks all run at once. */
  public static ExecutorService newFixedThreadPool(int size) {
    return new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>()) {
      @Override
      public void execute(Runnable task) {
        new Fiber(task).start();
      }
    };
  }

  public static long currentTimeMillis() {
    return Scheduler.nowMillis;
  }

  public static long nanoTime() {
    return TimeUnit.MILLISECONDS.toNanos(Scheduler.nowMillis);
  }

  public static void exit(int code) {
    ZooKeeperNode.current.halt("exit " + code + ": " + ZooKeeperNode.current.warnings.last());
  }

  /** A killed process keeps what it has written, so waiting for the disk would only cost time. */
  public static void force(Object channel, boolean hasMetadata) {}

  /** See `force`. */
  public static void sync(Object descriptor) {}
}
