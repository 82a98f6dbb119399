import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.ArrayDeque;

/** The socket on which a leader accepts its followers. It binds no port. */
public class Listener extends ServerSocket {
  final ArrayDeque<Link> backlog = new ArrayDeque<>();
  private boolean isOpen = true;

  public Listener() throws IOException {}

  @Override
  public void bind(SocketAddress address, int backlogSize) {
    ZooKeeperNode.current.network.listen(this);
  }

  @Override
  public Socket accept() throws IOException {
    Fiber.await(() -> !isOpen || !backlog.isEmpty());
    if (!isOpen) throw new SocketException("closed");
    return backlog.remove();
  }

  @Override
  public void close() {
    isOpen = false;
  }

  @Override
  public boolean isClosed() {
    return !isOpen;
  }

  @Override
  public void setReuseAddress(boolean isOn) {}
}
