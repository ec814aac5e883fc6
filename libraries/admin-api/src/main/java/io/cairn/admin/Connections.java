package io.cairn.admin;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Holds the HTTP clients that an {@link AdminClient} shares with its copies. This class is
 * thread-safe.
 */
final class Connections {
  /**
   * The system property that sends the requests through Java's outbound proxy. Cairn's servers obey
   * it too. By default that proxy is bypassed, because it is meant for the internet.
   */
  private static final String USE_PROXY = "cairn.useJavaProxy";

  private final Optional<SSLContext> tls;
  private final Network network;
  private final ClientWork work = new ClientWork();
  private final HttpClient unlimited;

  /**
   * The clients that have a connect timeout, keyed by that timeout. A process needs only one or two
   * such clients.
   */
  private final Map<Duration, HttpClient> limited = new ConcurrentHashMap<>();

  /**
   * Creates the clients. If {@code tls} is empty, they trust the JDK's default certificate
   * authorities.
   */
  Connections(Optional<SSLContext> tls, Network network) {
    this.network = network;
    this.tls = tls;
    this.unlimited = builder().build();
  }

  private HttpClient.Builder builder() {
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(work);
    tls.ifPresent(builder::sslContext);
    return Boolean.getBoolean(USE_PROXY) ? builder : builder.proxy(HttpClient.Builder.NO_PROXY);
  }

  /** Returns the advice to append if nobody answered directly, although Java knows a proxy. */
  static String proxyAdvice() {
    boolean bypassed =
        !Boolean.getBoolean(USE_PROXY)
            && Stream.of("http.proxyHost", "https.proxyHost")
                .anyMatch(key -> !System.getProperty(key, "").isEmpty());
    return bypassed
        ? "; if only Java's proxy reaches the cluster, add the Java option -D" + USE_PROXY + "=true"
        : "";
  }

  /**
   * Returns the client for calls that enforce their own timeout. This client has no connect
   * timeout, because the JDK's connect timeout includes the time that this process spends computing
   * the TLS handshake. On a busy machine, that time alone could make a call fail.
   */
  HttpClient client() {
    return unlimited;
  }

  /** Returns the client for calls that may take a long time once they are connected. */
  HttpClient connectingWithin(Duration timeout) {
    return limited.computeIfAbsent(timeout, key -> builder().connectTimeout(key).build());
  }

  /**
   * Starts a clock that measures how long a call waits for coordinators. The clock does not count
   * the time that this process spends on its own work. At most {@code maxUncounted} is left out in
   * this way.
   */
  WaitClock startClock(Duration maxUncounted) {
    return new WaitClock(System::nanoTime, work::isBusy, maxUncounted);
  }

  Network network() {
    return network;
  }
}
