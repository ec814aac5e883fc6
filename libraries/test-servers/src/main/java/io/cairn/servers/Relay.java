package io.cairn.servers;

import java.io.Closeable;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;

/** Forwards bytes in both directions between two connections, until either of them closes. */
final class Relay implements Closeable {
  private static final int BUFFER_BYTES = 64 << 10;

  private final SocketChannel one;
  private final SocketChannel other;

  private Relay(SocketChannel one, SocketChannel other) {
    this.one = one;
    this.other = other;
  }

  /** Starts forwarding, with one new thread for each direction. */
  static Relay join(SocketChannel one, SocketChannel other) throws IOException {
    for (SocketChannel channel : List.of(one, other)) {
      if (channel.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      }
    }
    Relay relay = new Relay(one, other);
    relay.start(one, other);
    relay.start(other, one);
    return relay;
  }

  private void start(SocketChannel from, SocketChannel to) {
    Thread thread = new Thread(() -> copy(from, to), "relay");
    thread.setDaemon(true);
    thread.start();
  }

  private void copy(SocketChannel from, SocketChannel to) {
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    try (this) {
      while (from.read(buffer) >= 0) {
        buffer.flip();
        while (buffer.hasRemaining()) {
          to.write(buffer);
        }
        buffer.clear();
      }
    } catch (IOException e) {
      return; // One side has closed, which is the normal way for a relay to end.
    }
  }

  boolean open() {
    return one.isOpen() && other.isOpen();
  }

  @Override
  public void close() throws IOException {
    try (one) {
      other.close();
    }
  }
}
