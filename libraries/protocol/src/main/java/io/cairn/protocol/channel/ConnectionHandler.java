package io.cairn.protocol.channel;

import com.google.protobuf.MessageLite;
import java.security.cert.X509Certificate;

/**
 * Receives the events of one connection. All methods are called on the connection's event loop and
 * must not block. {@link #onOpen} is called first, then {@link #onMessage} for each message, and
 * finally {@link #onClosed}.
 *
 * @param <I> the type of incoming messages
 * @param <O> the type of outgoing messages
 */
public interface ConnectionHandler<I extends MessageLite, O extends MessageLite> {

  /**
   * Called once the peer's preamble has been checked. The preamble consists of the first bytes of
   * the connection, which name the protocol and its version. Messages can be sent from now on.
   */
  void onOpen(FramedConnection<O> connection);

  /**
   * Called instead of all other methods if a peer with a trusted certificate has failed to prove
   * that it knows the shared secret.
   */
  default void onWrongSecret(X509Certificate peer) {}

  /** Called for each complete, well-formed message. */
  void onMessage(FramedConnection<O> connection, I message);

  /**
   * Called when the outgoing queue rises above its high-water mark, and when it falls below its
   * low-water mark again.
   */
  default void onWritabilityChanged(FramedConnection<O> connection) {}

  /**
   * Called once when the connection has closed. Messages that were sent earlier may or may not have
   * arrived.
   *
   * @param reason why the connection closed, for the log
   */
  void onClosed(FramedConnection<O> connection, String reason);
}
