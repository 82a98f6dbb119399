import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The connections of one server. It turns their bytes into messages, and messages into their bytes. */
final class Network {
  private final int id;
  private final List<Link> links = new ArrayList<>();
  private Listener listener;
  /** A restart keeps this count, so that a late message cannot reach a new connection. */
  private int connectionCount;

  Network(int id) {
    this.id = id;
  }

  /** Drops all connections without a message. The other ends learn of it through the input `disconnect`. */
  void kill() {
    links.clear();
    listener = null;
  }

  void listen(Listener socket) {
    listener = socket;
  }

  void connect(Link link, int leader) {
    link.peer = leader;
    link.name = id + "-" + ++connectionCount;
    links.add(link);
  }

  void disconnect(int peer) {
    for (Link link : links) {
      if (link.peer == peer) link.isClosedThere = true;
    }
  }

  void deliver(int from, Message message) {
    // A follower's first packet also opens its connection.
    if (message.type().equals("FOLLOWERINFO")) accept(from, message.linkName());
    for (Link link : links) {
      if (link.isClosedThere || !link.name.equals(message.linkName())) continue;
      if (message.type().equals(Message.CLOSE)) link.isClosedThere = true;
      else link.receive(message.bytes());
    }
  }

  private void accept(int follower, String name) {
    var link = new Link();
    link.peer = follower;
    link.name = name;
    links.add(link);
    if (listener == null || listener.isClosed()) link.close();
    else listener.backlog.add(link);
  }

  List<Message> takeSent() throws IOException {
    List<Message> sent = new ArrayList<>();
    for (Link link : links) {
      sent.addAll(Message.split(link, link.takeWritten()));
      if (link.isClosed() && !link.isClosedThere) sent.add(Message.closing(link));
    }
    links.removeIf(Link::isClosed);
    return sent;
  }

  /** Returns the servers to which a connection is open. */
  List<Integer> peers() {
    return links.stream().filter(link -> !link.isClosedThere).map(link -> link.peer).toList();
  }
}
