import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.helpers.MessageFormatter;

/**
 * Gets ZooKeeper's warnings and errors. ZooKeeper logs most exceptions and continues, so an unexpected one becomes an
 * output. Lost connections and timeouts are expected: they are IOExceptions and InterruptedExceptions.
 */
public final class Warnings {
  /** ZooKeeper logs this, without an exception, if a follower's first ACK is not that of NEWLEADER. */
  private static final String WRONG_ACK = "NEWLEADER ACK";
  /** More warnings than this within one command mean that a thread retries forever. */
  private static final int COUNT_MAX = 100;

  private final List<Map<String, String>> outputs = new ArrayList<>();
  private String last;
  private int count;

  public static void log(Object logger, String text) {
    log(logger, text, new Object[0]);
  }

  public static void log(Object logger, String text, Throwable thrown) {
    log(logger, text, new Object[] {thrown});
  }

  public static void log(Object logger, String pattern, Object value) {
    log(logger, pattern, new Object[] {value});
  }

  public static void log(Object logger, String pattern, Object first, Object second) {
    log(logger, pattern, new Object[] {first, second});
  }

  public static void log(Object logger, String pattern, Object[] values) {
    var formatted = MessageFormatter.arrayFormat(pattern, values);
    ZooKeeperNode.current.warnings.add(formatted.getMessage(), formatted.getThrowable());
  }

  private void add(String message, Throwable thrown) {
    String text = thrown == null ? message : message + ": " + describe(thrown);
    if (!text.startsWith("Exiting JVM")) last = text;
    if (++count > COUNT_MAX) ZooKeeperNode.current.halt("endless retries: " + text);
    boolean isExpected = thrown == null || thrown instanceof IOException || thrown instanceof InterruptedException;
    if (!isExpected || text.startsWith(WRONG_ACK)) outputs.add(Map.of("error", text));
  }

  /** Returns the latest warning. Before an exit, it gives the reason. */
  String last() {
    return last;
  }

  List<Map<String, String>> takeOutputs() {
    var taken = List.copyOf(outputs);
    outputs.clear();
    count = 0;
    return taken;
  }

  /** Returns the first cause of an exception, and the line that threw it. */
  static String describe(Throwable thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null) cause = cause.getCause();
    StackTraceElement top = cause.getStackTrace()[0];
    // The message of a NullPointerException depends on the JDK.
    String what = cause instanceof NullPointerException ? "NullPointerException" : cause.toString();
    return what + " at " + top.getFileName() + ":" + top.getLineNumber();
  }
}
