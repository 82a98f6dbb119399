import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.server.quorum.QuorumPacket;

/** One QuorumPacket, or the end of a connection. `wire` has the name of the link, a space, and the bytes in Base64. */
record Message(int to, String type, Long zxid, String wire) {
  static final String CLOSE = "CLOSE";
  /** A leader writes a snapshot after the packet SNAP, and then this signature. */
  private static final String END_OF_SNAPSHOT = "BenWasHere";

  static Message closing(Link link) {
    return new Message(link.peer, CLOSE, null, link.name + " ");
  }

  /** Splits the bytes that a server has written to a link. No thread blocks in the middle of a packet. */
  static List<Message> split(Link link, byte[] bytes) throws IOException {
    List<Message> messages = new ArrayList<>();
    for (int start = 0; start < bytes.length; ) {
      var rest = new ByteArrayInputStream(bytes, start, bytes.length - start);
      var packet = new QuorumPacket();
      BinaryInputArchive.getArchive(rest).readRecord(packet, "packet");
      String type = Leader.getPacketType(packet.getType());
      int end = bytes.length - rest.available();
      if (type.equals("SNAP")) end = endOfSnapshot(bytes, end);
      String encoded = Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, start, end));
      messages.add(new Message(link.peer, type, View.shortZxid(packet.getZxid()), link.name + " " + encoded));
      start = end;
    }
    return messages;
  }

  private static int endOfSnapshot(byte[] bytes, int start) throws IOException {
    int signature = new String(bytes, ISO_8859_1).indexOf(END_OF_SNAPSHOT, start);
    if (signature < 0) throw new IOException("a snapshot does not end with " + END_OF_SNAPSHOT);
    return signature + END_OF_SNAPSHOT.length();
  }

  String linkName() {
    return wire.substring(0, wire.indexOf(' '));
  }

  byte[] bytes() {
    return Base64.getDecoder().decode(wire.substring(wire.indexOf(' ') + 1));
  }
}
