package io.cairn.protocol.channel;

import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * Creates the TLS engine for each new connection, configured with the protocol versions and
 * certificates to use. This class is thread-safe.
 *
 * @param server creates the engine for an accepted connection. That engine requires a client
 *     certificate
 * @param client creates the engine for an outgoing connection
 */
public record TlsEngines(Supplier<SSLEngine> server, Client client) {
  /** Creates engines for outgoing connections. */
  @FunctionalInterface
  public interface Client {
    /**
     * Returns an engine for a connection to the given host and port. The engine accepts only a
     * server certificate that names this host.
     */
    SSLEngine engine(String host, int port);
  }
}
