package io.cairn.coordinator.http;

import io.cairn.process.HostPort;
import io.cairn.process.tls.Peers;
import io.cairn.process.tls.Tls;
import io.cairn.protocol.channel.Complaints;
import io.cairn.protocol.channel.TlsFailures;
import java.io.IOException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the HTTP server and its connector, with or without TLS. */
public final class AdminPort {
  private static final Logger log = LoggerFactory.getLogger(AdminPort.class);

  private static final int MAX_THREADS = 16;
  private static final int ACCEPT_QUEUE = 128;
  private static final long IDLE_MILLIS = 30_000;

  private AdminPort() {}

  public static Server server() {
    QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS);
    threads.setName("admin");
    threads.setDaemon(true);
    Server server = new Server(threads);
    server.setErrorHandler(new MalformedHttpHandler());
    return server;
  }

  /**
   * Creates the connector. With TLS, a client certificate is optional, but an invalid one ends the
   * handshake. The certificate is available in the request's attribute {@code
   * EndPoint.SslSessionData}.
   */
  public static ServerConnector connector(Server server, HostPort address, Optional<Tls> tls) {
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    http.setRequestHeaderSize(Limits.MAX_HEADER_BYTES);
    ServerConnector connector =
        tls.isPresent()
            ? secure(server, http, tls.get())
            : new ServerConnector(server, 1, 1, new HttpConnectionFactory(http));
    connector.setHost(address.host());
    connector.setPort(address.port());
    connector.setAcceptQueueSize(ACCEPT_QUEUE);
    connector.setIdleTimeout(IDLE_MILLIS);
    server.addConnector(connector);
    return connector;
  }

  private static ServerConnector secure(Server server, HttpConfiguration http, Tls tls) {
    // Turn off Jetty's check of the requested host name. A client that connects through a tunnel or
    // a mapped port may use a name that is not in the certificate. Verifying the name is left to
    // the client.
    http.addCustomizer(new SecureRequestCustomizer(false));
    SslContextFactory.Server contexts = new SslContextFactory.Server();
    contexts.setSslContext(tls.context(Peers.ANY));
    contexts.setIncludeProtocols(Tls.PROTOCOLS.toArray(String[]::new));
    contexts.setWantClientAuth(true);
    tls.onChange(() -> reload(contexts, tls));
    ServerConnector connector =
        new ServerConnector(
            server,
            1,
            1,
            new SslConnectionFactory(contexts, "http/1.1"),
            new HttpConnectionFactory(http));
    connector.addBean(new Refusals());
    return connector;
  }

  private static void reload(SslContextFactory.Server contexts, Tls tls) {
    try {
      contexts.reload(factory -> factory.setSslContext(tls.context(Peers.ANY)));
    } catch (Exception e) { // Jetty's life cycle declares Exception
      log.warn("the admin port keeps the certificate that it has: {}", e.toString());
    }
  }

  /** Logs one line for each failed handshake, at a limited rate. */
  private static final class Refusals implements SslHandshakeListener {
    private final Complaints complaints = new Complaints(System::nanoTime);

    @Override
    public void handshakeFailed(Event event, Throwable failure) {
      if (failure instanceof SSLException && !isGone(failure)) {
        Object peer =
            event.getEndPoint() == null ? null : event.getEndPoint().getRemoteSocketAddress();
        complaints.warn(log, peer, TlsFailures.of(failure));
      }
    }

    /**
     * Returns whether the peer disconnected during the handshake. That is normal for a port probe,
     * and for a client that has timed out.
     */
    private static boolean isGone(Throwable failure) {
      Throwable cause = failure.getCause();
      return cause != null
          && ((cause instanceof IOException && !(cause instanceof SSLException)) || isGone(cause));
    }
  }
}
