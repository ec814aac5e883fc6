package io.cairn.protocol.channel;

import com.google.protobuf.MessageLite;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * One open connection. Implementations are thread-safe.
 *
 * @param <O> the type of outgoing messages
 */
public interface FramedConnection<O extends MessageLite> {

  /**
   * Queues a message. Messages from one thread arrive in the order in which they were sent. Only a
   * reply from the peer confirms delivery. On a closed connection, the message is dropped.
   */
  void send(O message);

  /**
   * Sends a final message and closes the connection once it is written. If the peer does not read,
   * the connection is closed after {@value NettyConnection#LAST_MESSAGE_SECONDS} seconds anyway.
   */
  void sendAndClose(O message);

  /**
   * Returns whether the outgoing queue is below its high-water mark of {@value
   * FramedPipeline#HIGH_WATER_BYTES} bytes. If it is not, senders should wait or combine messages.
   */
  boolean isWritable();

  /** Returns whether messages can still be sent. */
  boolean isOpen();

  /**
   * Pauses or resumes reading. Pausing applies backpressure to the peer through TCP. The messages
   * from one socket read (up to 64 KiB) may still be delivered after the pause has begun. If the
   * peer closes the connection, that is noticed only after reading resumes. Implementations that do
   * not buffer may ignore this call.
   */
  default void reading(boolean wanted) {}

  /** Runs a task on the connection's event loop, after the tasks that are already queued. */
  void execute(Runnable task);

  /**
   * Starts closing the connection, and {@link ConnectionHandler#onClosed} follows later. Closing
   * twice is harmless.
   */
  void close();

  /** Returns the peer's verified certificate, or empty if TLS is not used. */
  default Optional<X509Certificate> peerCertificate() {
    return Optional.empty();
  }

  /** Returns the peer's address, for log lines. */
  SocketAddress remote();
}
