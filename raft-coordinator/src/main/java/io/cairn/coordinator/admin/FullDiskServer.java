package io.cairn.coordinator.admin;

import io.cairn.coordinator.alarm.Readiness;
import io.cairn.coordinator.http.AdminPort;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.http.Problems;
import io.cairn.coordinator.http.Reply;
import io.cairn.process.HostPort;
import io.cairn.process.tls.Tls;
import java.io.IOException;
import java.util.Optional;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;

/**
 * Serves the admin port of a coordinator that waits for room on its disk. The coordinator is live,
 * so that its supervisor leaves it alone. Every other request gets the status 503 and the cause.
 * Like the probes, that needs no token. This class is thread-safe.
 */
public final class FullDiskServer implements AutoCloseable {
  private final Server server = AdminPort.server();

  private FullDiskServer() {}

  /** Binds the address and starts serving. */
  public static FullDiskServer start(HostPort address, Optional<Tls> tls) throws IOException {
    FullDiskServer started = new FullDiskServer();
    var unused = AdminPort.connector(started.server, address, tls);
    started.server.setHandler(new Refusal());
    try {
      started.server.start();
    } catch (Exception e) { // Jetty's life cycle declares Exception
      started.close();
      throw new IOException("the HTTP server failed to start: " + e.getMessage(), e);
    }
    return started;
  }

  private static final class Refusal extends Handler.Abstract.NonBlocking {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
      Reply reply =
          switch (Request.getPathInContext(request)) {
            case Readiness.LIVE -> Readiness.text(200, "live");
            case Readiness.READY -> Readiness.text(503, Readiness.DISK_FULL);
            default -> Reply.of(Problems.of(503, Failures.DISK_FULL_CODE, Readiness.DISK_FULL));
          };
      reply.write(response, callback);
      return true;
    }
  }

  @Override
  public void close() {
    try {
      server.stop();
    } catch (Exception e) { // Jetty's life cycle declares Exception
      throw new IllegalStateException("the HTTP server failed to stop", e);
    }
  }
}
