package io.cairn.chaos.faults.net;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Forwards the bytes of one direction of a proxied TCP connection, using two threads. The first
 * thread reads chunks from the sender, and asks the {@link Link} when each chunk is due to arrive.
 * The second thread delivers each chunk at that time. The queue between the threads is bounded.
 * When it is full, the sender blocks, as it would on a full TCP window.
 */
final class Pump {
  private static final int CHUNK_BYTES = 16 * 1024;
  private static final int MAX_QUEUED_CHUNKS = 64;

  private enum Kind {
    BYTES,
    END,
    RESET
  }

  private record Chunk(Kind kind, ByteBuffer bytes, long due) {}

  private final Connection connection;
  private final Socket from;
  private final Socket to;
  private final Link link;
  private final BlockingQueue<Chunk> queue = new ArrayBlockingQueue<>(MAX_QUEUED_CHUNKS);

  Pump(Connection connection, Socket from, Socket to, Link link) {
    this.connection = connection;
    this.from = from;
    this.to = to;
    this.link = link;
  }

  void take() throws InterruptedException {
    byte[] buffer = new byte[CHUNK_BYTES];
    try {
      for (int n = from.getInputStream().read(buffer); n >= 0; ) {
        put(Kind.BYTES, Arrays.copyOf(buffer, n));
        n = from.getInputStream().read(buffer);
      }
      put(Kind.END);
    } catch (IOException reset) {
      put(Kind.RESET);
    }
  }

  private void put(Kind kind, byte... bytes) throws InterruptedException {
    queue.put(new Chunk(kind, ByteBuffer.wrap(bytes), link.arrival(System.nanoTime())));
  }

  void deliver() throws InterruptedException {
    try {
      while (true) {
        Chunk chunk = queue.take();
        link.awaitOpen(chunk.due());
        switch (chunk.kind()) {
          case BYTES -> {
            link.carry(chunk.bytes().remaining());
            to.getOutputStream().write(chunk.bytes().array());
          }
          case END -> {
            to.shutdownOutput();
            connection.ended();
            return;
          }
          case RESET -> {
            connection.reset();
            return;
          }
        }
      }
    } catch (IOException gone) {
      connection.reset();
    }
  }
}
