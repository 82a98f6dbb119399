import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Keeps the first exception of a command, even if the library only logs it and continues.
 * The jar slf4j-jdk14 passes the library's log to java.util.logging.
 */
final class LoggedExceptions extends Handler {
  private String first;

  static LoggedExceptions install() {
    var handler = new LoggedExceptions();
    LogManager.getLogManager().reset();
    Logger.getLogger("").setLevel(Level.SEVERE);
    Logger.getLogger("").addHandler(handler);
    return handler;
  }

  void add(Throwable thrown) {
    if (first != null) return;
    Throwable cause = thrown;
    while (cause.getCause() != null) cause = cause.getCause();
    StackTraceElement[] stack = cause.getStackTrace();
    first = stack.length == 0 ? cause.toString() : cause + " at " + stack[0];
  }

  /** Returns the first exception since the last call, or null. */
  String take() {
    String taken = first;
    first = null;
    return taken;
  }

  @Override
  public void publish(LogRecord record) {
    if (record.getThrown() != null) add(record.getThrown());
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
