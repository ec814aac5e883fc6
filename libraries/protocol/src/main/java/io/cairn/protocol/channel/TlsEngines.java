package io.cairn.protocol.channel;

import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * Creates the TLS engine for each new connection, configured with the protocol versions and
 * certificates to use. This class is thread-safe.
 *
 * @param server creates the engine for an accepted connection, which requires a client certificate
 * @param client creates the engine for an outgoing connection
 */
public record TlsEngines(Supplier<SSLEngine> server, Client client) {
  /** Creates engines for outgoing connections. */
  @FunctionalInterface
  public interface Client {
    /** Returns an engine for a connection to this server, whose certificate must name the host. */
    SSLEngine engine(String host, int port);
  }
}
