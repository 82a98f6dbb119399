import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ZooKeeperServer;

/** Takes the place of a client. It gives a leader its session directly, so that each write is one transaction. */
final class Writes {
  private static final long SESSION = 1;
  private static final int SESSION_MILLIS = 30_000;
  /** The position of the body among the arguments of Request's constructor. */
  private static final int BODY = 4;

  /** Submits the creation of the znode /VALUE. */
  static void submit(ZooKeeperServer server, int value) throws IOException, ReflectiveOperationException {
    var body = new ByteArrayOutputStream();
    var creation = new CreateRequest("/" + value, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0);
    creation.serialize(BinaryOutputArchive.getArchive(body), "");
    Request request = requestOf(value, ByteBuffer.wrap(body.toByteArray()));
    new Fiber(() -> {
      server.getSessionTracker().trackSession(SESSION, SESSION_MILLIS);
      server.submitRequest(request);
    }).start();
  }

  /** The body is a ByteBuffer in older releases, and a RequestRecord in 3.9. */
  private static Request requestOf(int number, ByteBuffer bytes) throws ReflectiveOperationException {
    Constructor<?> constructor = Arrays.stream(Request.class.getConstructors())
        .filter(candidate -> candidate.getParameterTypes()[0] == ServerCnxn.class)
        .findAny()
        .orElseThrow();
    Class<?> type = constructor.getParameterTypes()[BODY];
    Object body = type == ByteBuffer.class ? bytes : type.getMethod("fromBytes", ByteBuffer.class).invoke(null, bytes);
    return (Request) constructor.newInstance(null, SESSION, number, ZooDefs.OpCode.create, body, new ArrayList<>());
  }
}
