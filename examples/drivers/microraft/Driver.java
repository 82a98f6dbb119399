import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A driver for MicroRaft. `node examples/drivers/build.js microraft 0.9` builds it, and prints the command.
 * MicroRaft leaves the transport to its user. Messages may overtake each other, unless the flag --ordered is given.
 */
public final class Driver {
  public static void main(String[] arguments) throws IOException {
    boolean isOrdered = arguments.length == 2 && arguments[1].equals("--ordered");
    if (arguments.length != 1 && !isOrdered) {
      System.err.println("usage: Driver VERSION [--ordered]; got " + List.of(arguments));
      System.exit(2);
    }
    Map<String, Object> hello = Map.of(
        "library", "MicroRaft " + arguments[0],
        "links", isOrdered ? "ordered" : "unordered",
        "members", true,
        "timers", new TreeMap<>(Map.of("stepDown", "leader", "retry", "any")));
    new Protocol(hello, MicroRaftNode.INPUTS, MicroRaftNode::new).serve();
  }
}
