import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;

/**
 * The network between one follower and its leader's quorum port. It delays the leader's bytes, or closes the connection.
 * It never changes, adds or reorders a byte.
 */
final class Relay {
  private static final long UNLIMITED = Long.MAX_VALUE;
  private static final int BUFFER_BYTES = 8192;

  private final ServerSocket listener = Ensemble.listen();
  private final int leaderPort;
  private final StringBuffer deliveredToLeader = new StringBuffer();
  private volatile long initialAllowance = UNLIMITED;
  private volatile Connection current;

  Relay(int leaderPort) throws IOException {
    this.leaderPort = leaderPort;
    Thread.ofPlatform().daemon().start(this::acceptConnections);
  }

  /** The follower connects to this port. */
  int port() {
    return listener.getLocalPort();
  }

  /** Delays the leader's further bytes on the current connection. */
  void hold() {
    current.allow(0);
  }

  /** Delays the leader's bytes on each later connection, except for the first `count`. */
  void holdLaterConnectionsAfter(int count) {
    initialAllowance = count;
  }

  /** Delivers the delayed bytes, and ends all delays. */
  void release() {
    initialAllowance = UNLIMITED;
    current.allow(UNLIMITED);
  }

  /** Closes the current connection. Its delayed bytes are lost. */
  void cut() {
    current.close();
  }

  boolean hasDeliveredToLeader(byte[] bytes) {
    return deliveredToLeader.indexOf(new String(bytes, ISO_8859_1)) >= 0;
  }

  private void acceptConnections() {
    try {
      while (true) {
        Connection connection = new Connection(listener.accept(), connectToLeader());
        current = connection;
        connection.start();
      }
    } catch (Exception failure) {
      throw new IllegalStateException("the relay to port " + leaderPort + " failed", failure);
    }
  }

  /** The winner of an election may open its port after a follower has connected to the relay. */
  private Socket connectToLeader() throws Exception {
    Socket[] connected = new Socket[1];
    Ensemble.await("the leader listens", () -> {
      try {
        connected[0] = new Socket(listener.getInetAddress(), leaderPort);
        return true;
      } catch (IOException notListening) {
        return false;
      }
    });
    return connected[0];
  }

  private final class Connection {
    private final Socket follower;
    private final Socket leader;
    /** The number of bytes that the follower may still get. */
    private long allowance = initialAllowance;

    Connection(Socket follower, Socket leader) {
      this.follower = follower;
      this.leader = leader;
    }

    void start() {
      repeatUntilClosed(this::forwardToLeader);
      repeatUntilClosed(this::forwardToFollower);
    }

    synchronized void allow(long count) {
      allowance = count;
      notifyAll();
    }

    void close() {
      try {
        follower.close();
        leader.close();
      } catch (IOException failure) {
        throw new IllegalStateException("the relay cannot close a socket", failure);
      }
    }

    /** `forward` returns false at the end of its stream. */
    private void repeatUntilClosed(Callable<Boolean> forward) {
      Thread.ofPlatform().daemon().start(() -> {
        try {
          while (forward.call()) {}
        } catch (Exception closed) {
          // A cut or a killed server ends the connection, as the end of a stream does.
        }
        close();
      });
    }

    private boolean forwardToLeader() throws IOException {
      byte[] buffer = new byte[BUFFER_BYTES];
      int count = follower.getInputStream().read(buffer);
      if (count < 0) return false;
      leader.getOutputStream().write(buffer, 0, count);
      deliveredToLeader.append(new String(buffer, 0, count, ISO_8859_1));
      return true;
    }

    private boolean forwardToFollower() throws IOException, InterruptedException {
      byte[] buffer = new byte[BUFFER_BYTES];
      int count = leader.getInputStream().read(buffer);
      for (int sent = 0; sent < count; ) {
        int allowed = takeAllowance(count - sent);
        follower.getOutputStream().write(buffer, sent, allowed);
        sent += allowed;
      }
      return count >= 0;
    }

    /** Waits until the follower may get a byte. Returns how many of the `wanted` bytes it may get. */
    private synchronized int takeAllowance(int wanted) throws InterruptedException {
      while (allowance == 0) wait();
      int taken = (int) Math.min(wanted, allowance);
      allowance -= taken;
      return taken;
    }
  }
}
