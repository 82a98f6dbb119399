import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * The methods and private fields of ZooKeeper that the driver knows only by name. The compiler cannot check these names,
 * and a thread that no longer pauses would silently hide bugs. So the driver refuses a release that lacks one.
 */
final class Hooks {
  static final String PACKAGE = "org/apache/zookeeper/";

  /** `owner` is a class, relative to PACKAGE. A method's name stands for all its overloads. */
  record Member(String owner, String name) {
    @Override
    public String toString() {
      return owner.substring(owner.lastIndexOf('/') + 1) + "." + name;
    }
  }

  /** Each of these methods first calls Pauses.before with its name. */
  static final List<Member> PAUSING = List.of(
      new Member("server/ZKDatabase", "append"),
      new Member("server/ZKDatabase", "commit"),
      new Member("server/quorum/QuorumPeer", "setCurrentEpoch"),
      new Member("server/quorum/Learner", "writePacket"),
      new Member("server/quorum/CommitProcessor", "waitForEmptyPool"));

  /** Each of these methods then calls Disk.willChange. */
  static final List<Member> WRITING = List.of(
      new Member("server/ZKDatabase", "commit"),
      new Member("server/ZKDatabase", "truncateLog"),
      new Member("server/persistence/FileTxnSnapLog", "save"));

  /** These methods do nothing: JMX, the expiry of sessions and containers, and a look-up of the host's name. */
  static final List<Member> EMPTIED = List.of(
      new Member("jmx/MBeanRegistry", "register"),
      new Member("jmx/MBeanRegistry", "unregister"),
      new Member("server/SessionTrackerImpl", "run"),
      new Member("server/quorum/LeaderZooKeeperServer", "setupContainerManager"),
      new Member("Environment", "logEnv"));

  static final Member DATABASE = new Member("server/quorum/QuorumPeer", "zkDb");
  static final Member COMMITS_STOPPED = new Member("server/quorum/CommitProcessor", "stopped");

  /** Returns the first member that this release lacks, with its purpose; null if it has all. */
  static String describeMissing() throws IOException {
    for (Member method : PAUSING) {
      if (!hasMethod(method)) return "method " + method + ", at which the driver must pause";
    }
    for (Member method : WRITING) {
      if (!hasMethod(method)) return "method " + method + ", which the driver must watch";
    }
    for (Member method : EMPTIED) {
      if (!hasMethod(method)) return "method " + method + ", which the driver must skip";
    }
    for (Member field : List.of(DATABASE, COMMITS_STOPPED)) {
      if (!hasField(field)) return "field " + field + ", which the driver must read";
    }
    return null;
  }

  static Object read(Member field, Object owner) {
    try {
      var declared = Class.forName((PACKAGE + field.owner).replace('/', '.')).getDeclaredField(field.name);
      declared.setAccessible(true);
      return declared.get(owner);
    } catch (ReflectiveOperationException refused) {
      throw new IllegalStateException(refused);
    }
  }

  private static boolean hasMethod(Member member) throws IOException {
    for (var method : outlineOf(member.owner).methods) {
      if (method.name.equals(member.name)) return true;
    }
    return false;
  }

  private static boolean hasField(Member member) throws IOException {
    for (var field : outlineOf(member.owner).fields) {
      if (field.name.equals(member.name)) return true;
    }
    return false;
  }

  /** A missing class has no members. */
  private static ClassNode outlineOf(String owner) throws IOException {
    var outline = new ClassNode();
    try (InputStream bytes = ClassLoader.getSystemResourceAsStream(PACKAGE + owner + ".class")) {
      if (bytes != null) new ClassReader(bytes).accept(outline, ClassReader.SKIP_CODE);
    }
    return outline;
  }
}
