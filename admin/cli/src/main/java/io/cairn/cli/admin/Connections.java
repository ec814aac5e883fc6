package io.cairn.cli.admin;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;

/** The HTTP clients that an {@link AdminClient} and its copies share. Thread-safe. */
final class Connections {
  private final Optional<SSLContext> tls;
  private final ClientWork work = new ClientWork();
  private final HttpClient unlimited;

  /** By their connect timeout; a process uses one or two. */
  private final Map<Duration, HttpClient> limited = new ConcurrentHashMap<>();

  /** Without a context, the JDK's own authorities count. */
  Connections(Optional<SSLContext> tls) {
    this.tls = tls;
    this.unlimited = builder().build();
  }

  private HttpClient.Builder builder() {
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(work);
    tls.ifPresent(builder::sslContext);
    return builder;
  }

  /**
   * Returns the client for calls that keep their own time. It has no connect timeout, because the
   * JDK counts the client's part of the TLS handshake into that.
   */
  HttpClient client() {
    return unlimited;
  }

  /** Returns the client for calls that may take long once they are connected. */
  HttpClient connectingWithin(Duration timeout) {
    return limited.computeIfAbsent(timeout, key -> builder().connectTimeout(key).build());
  }

  /** Starts a clock that leaves out up to {@code maxUncounted} of this process's own time. */
  WaitClock startClock(Duration maxUncounted) {
    return new WaitClock(System::nanoTime, work::isBusy, maxUncounted);
  }
}
