import java.util.function.BooleanSupplier;
import jdk.internal.vm.Continuation;
import jdk.internal.vm.ContinuationScope;

/**
 * A thread of ZooKeeper, run as a coroutine on the driver's only thread. The JDK's public virtual threads would not do,
 * because they take no scheduler. A fiber cannot block while it holds a lock of the JVM, so Monitors replaces those.
 */
public class Fiber extends Thread {
  static final long NO_TIMEOUT = -1;
  static final long NO_DEADLINE = Long.MAX_VALUE;
  private static final ContinuationScope SCOPE = new ContinuationScope("server");

  private final int number = Scheduler.nextNumber();
  private Continuation stack;
  private BooleanSupplier canRun = () -> true;
  private boolean hasInterrupt;
  /** The time at which the current wait ends by itself. */
  long deadline = NO_DEADLINE;
  /** Whether another fiber waits for the end of this one. */
  boolean isJoined;
  /** The point at which this fiber waits for the input `run`, or null. */
  String pausedAt;

  public Fiber() {}

  public Fiber(String name) {
    super(name);
  }

  public Fiber(Runnable body) {
    super(body);
  }

  public Fiber(Runnable body, String name) {
    super(body, name);
  }

  @Override
  public void start() {
    stack = new Continuation(SCOPE, this);
    Scheduler.fibers.add(this);
  }

  @Override
  public void interrupt() {
    hasInterrupt = true;
  }

  @Override
  public boolean isInterrupted() {
    return hasInterrupt;
  }

  /** A leader keeps its LearnerHandlers in hash sets, whose order must be the same in every process. */
  @Override
  public int hashCode() {
    return number;
  }

  boolean canResume() {
    return canRun.getAsBoolean();
  }

  /** Runs this fiber until it blocks or ends. */
  void resumeStack() {
    stack.run();
  }

  boolean hasEnded() {
    return stack.isDone();
  }

  /** Blocks the running fiber until the condition holds. */
  static void await(BooleanSupplier condition) {
    if (condition.getAsBoolean()) return;
    Scheduler.running.canRun = condition;
    Continuation.yield(SCOPE);
  }

  /** Like `await`, but an interrupt or a timeout also ends the wait. */
  static void awaitInterruptibly(BooleanSupplier condition, long millis) throws InterruptedException {
    Fiber me = Scheduler.running;
    me.deadline = millis < 0 ? NO_DEADLINE : Scheduler.nowMillis + millis;
    await(() -> me.hasInterrupt || Scheduler.nowMillis >= me.deadline || condition.getAsBoolean());
    me.deadline = NO_DEADLINE;
    if (!me.hasInterrupt) return;
    me.hasInterrupt = false;
    throw new InterruptedException();
  }
}
