import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.objectweb.asm.Type;

/** Says which classes and calls of the JDK and of the logger the driver replaces in ZooKeeper's code. */
final class Redirects {
  private static final Map<String, Class<?>> SUBCLASSES = Map.of(
      "java/lang/Thread", Fiber.class,
      "java/net/Socket", Link.class,
      "java/net/ServerSocket", Listener.class);

  /** A call that matches goes to the static method of the same name in `target`. */
  private record Rule(Class<?> target, Pattern calls) {
    Rule(Class<?> target, String... calls) {
      this(target, Pattern.compile(String.join("|", calls)));
    }
  }

  /** The patterns match the start of `owner.name(arguments)result`, in the notation of class files. */
  private static final List<Rule> RULES = List.of(
      new Rule(Monitors.class, "[^.]*\\.(wait\\(J?\\)V|notify\\(\\)V|notifyAll\\(\\)V)"),
      new Rule(Warnings.class, "org/slf4j/Logger\\.(warn|error)\\(Ljava"),
      new Rule(
          Calls.class,
          "[^.]*\\.(join\\(\\)V|isAlive\\(\\)Z)",
          "java/lang/Thread\\.(currentThread|sleep)\\(",
          "java/lang/System\\.(nanoTime|currentTimeMillis|exit)\\(",
          "java/util/concurrent/\\w*BlockingQueue\\.(take\\(|poll\\(J)",
          "java/util/concurrent/CountDownLatch\\.await\\(\\)V",
          "java/util/concurrent/Executors\\.newFixedThreadPool\\(I\\)",
          "java/nio/channels/FileChannel\\.force\\(",
          "java/io/FileDescriptor\\.sync\\("));

  /** Returns the class that `user` creates or extends in place of `type`. */
  static String classFor(String user, String type) {
    // Leader, Learner and LearnerHandler buffer only sockets.
    boolean readsSocket = type.equals("java/io/BufferedInputStream") && user.contains("/quorum/Lea");
    Class<?> subclass = readsSocket ? UnlockedInput.class : SUBCLASSES.get(type);
    return subclass == null ? type : Type.getInternalName(subclass);
  }

  /** Returns the class that takes over a call, or null. */
  static Class<?> targetOf(String call) {
    for (Rule rule : RULES) {
      if (rule.calls.matcher(call).lookingAt()) return rule.target;
    }
    return null;
  }
}
