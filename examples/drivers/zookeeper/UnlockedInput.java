import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads a Link without a buffer. BufferedInputStream would hold a lock of the JVM, under which a fiber cannot block. */
public final class UnlockedInput extends BufferedInputStream {
  public UnlockedInput(InputStream source) {
    super(source, 1);
  }

  @Override
  public int read() throws IOException {
    return in.read();
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    return in.read(bytes, offset, length);
  }
}
