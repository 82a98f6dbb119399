import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.ArrayDeque;

/** One end of a connection between a follower and a leader, in memory. A read never times out. */
public class Link extends Socket {
  /** The number of the server at the other end. */
  int peer;
  /** Both ends have the same name, and no later connection has it. */
  String name;
  boolean isClosedThere;
  private boolean isClosedHere;
  private final ArrayDeque<ByteArrayInputStream> arrived = new ArrayDeque<>();
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  void receive(byte[] bytes) {
    arrived.add(new ByteArrayInputStream(bytes));
  }

  byte[] takeWritten() {
    byte[] bytes = written.toByteArray();
    written.reset();
    return bytes;
  }

  /** A server's port is its number. */
  @Override
  public void connect(SocketAddress leader, int timeout) {
    ZooKeeperNode.current.network.connect(this, ((InetSocketAddress) leader).getPort());
  }

  @Override
  public InputStream getInputStream() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        if (arrived.isEmpty()) Fiber.await(() -> isClosedHere || isClosedThere || !arrived.isEmpty());
        if (isClosedHere) throw new SocketException("closed");
        if (arrived.isEmpty()) return -1;
        int next = arrived.peek().read();
        if (arrived.peek().available() == 0) arrived.remove();
        return next;
      }
    };
  }

  @Override
  public OutputStream getOutputStream() {
    return new OutputStream() {
      @Override
      public void write(int next) throws IOException {
        if (isClosedHere) throw new SocketException("closed");
        if (!isClosedThere) written.write(next);
      }
    };
  }

  @Override
  public void close() {
    isClosedHere = true;
  }

  @Override
  public boolean isClosed() {
    return isClosedHere;
  }

  @Override
  public boolean isConnected() {
    return true;
  }

  @Override
  public SocketAddress getRemoteSocketAddress() {
    return new InetSocketAddress("127.0.0.1", peer);
  }

  @Override
  public void setSoTimeout(int millis) {}

  @Override
  public void setTcpNoDelay(boolean isOn) {}

  @Override
  public String toString() {
    return name;
  }
}
