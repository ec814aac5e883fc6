package io.cairn.process.tls;

import io.cairn.process.threads.Daemons;
import io.cairn.process.threads.Repeated;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the TLS contexts and engines for all incoming and outgoing connections of a process.
 * Once {@link #watch} has been called, it reloads the certificate files when they change. Open
 * connections are not affected by a reload. This class is thread-safe.
 */
public final class Tls implements AutoCloseable {
  /** The TLS versions that are enabled. */
  public static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

  private static final Logger log = LoggerFactory.getLogger(Tls.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
  private static final Duration WARN_BEFORE = Duration.ofDays(14);
  private static final Duration WARN_EVERY = Duration.ofDays(1);

  private final TlsSettings settings;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService watching =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("tls-files"));
  private final ExpiredPeers expired = new ExpiredPeers();
  private volatile Loaded current;
  private String problem = "";
  private @Nullable Instant warned;

  private record Loaded(Credentials credentials, Map<Peers, SSLContext> contexts) {
    static Loaded of(Credentials credentials, ExpiredPeers expired) {
      Map<Peers, SSLContext> contexts = new EnumMap<>(Peers.class);
      for (Peers peers : Peers.values()) {
        contexts.put(peers, Contexts.of(credentials, peers, expired));
      }
      return new Loaded(credentials, contexts);
    }

    SSLContext context(Peers peers) {
      SSLContext context = contexts.get(peers);
      if (context == null) {
        throw new IllegalStateException("no context for " + peers);
      }
      return context;
    }
  }

  private Tls(TlsSettings settings, Credentials first) {
    this.settings = settings;
    this.current = Loaded.of(first, expired);
  }

  /**
   * Reads and checks the certificate files.
   *
   * @throws IOException with a one-line message, if the files cannot be used
   */
  public static Tls open(TlsSettings settings) throws IOException {
    try {
      return new Tls(settings, settings.load(Instant.now()));
    } catch (TlsFileException e) {
      throw new IOException("tls." + e.key() + ": " + e.getMessage(), e);
    }
  }

  /** Starts checking the files for changes every ten seconds. Call this only once. */
  public void watch() {
    var unused =
        watching.scheduleWithFixedDelay(
            new Repeated("check the certificates for changes", this::look),
            0,
            CHECK_INTERVAL.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  /**
   * Returns the current context. Call this method again for each connection, because a reload of
   * the files replaces the context.
   */
  public SSLContext context(Peers peers) {
    return current.context(peers);
  }

  /** Returns an engine for an accepted connection. The client must present a certificate. */
  public SSLEngine serverEngine(Peers peers) {
    return server(context(peers));
  }

  /**
   * Returns an engine for an outgoing connection. The server's certificate must name the host.
   *
   * @param host the host name or IP address that is used to reach the server
   */
  public SSLEngine clientEngine(Peers peers, String host, int port) {
    return client(context(peers), host, port);
  }

  static SSLEngine server(SSLContext context) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    SSLParameters parameters = parameters(engine);
    parameters.setNeedClientAuth(true);
    engine.setSSLParameters(parameters);
    return engine;
  }

  static SSLEngine client(SSLContext context, String host, int port) {
    SSLEngine engine = context.createSSLEngine(HostName.verified(host), port);
    engine.setUseClientMode(true);
    SSLParameters parameters = parameters(engine);
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }

  private static SSLParameters parameters(SSLEngine engine) {
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(PROTOCOLS.toArray(String[]::new));
    return parameters;
  }

  /**
   * Returns the object that tracks which clients were rejected because their certificate had
   * expired.
   */
  public ExpiredPeers expiredPeers() {
    return expired;
  }

  /** Returns the expiry time of this process's certificate. */
  public Instant expires() {
    return current.credentials().chain().get(0).getNotAfter().toInstant();
  }

  /** Returns the expiry time of the authority that has signed this process's certificate. */
  public Instant authorityExpires() {
    return current.credentials().authorityExpires();
  }

  /**
   * Adds a listener that runs on another thread after the contexts have been replaced. This is for
   * callers that hold on to a context and must be told when to get a new one.
   */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Checks the files for changes now. */
  public void look() {
    look(Instant.now());
  }

  /**
   * Checks the files for changes. If the changed files are unusable, the certificates that were
   * loaded before stay in effect.
   */
  synchronized void look(Instant now) {
    try {
      Credentials found = settings.read();
      if (!found.equals(current.credentials())) {
        CertificateCheck.check(found, settings, now);
        current = Loaded.of(found, expired);
        log.info("certificates were reloaded; the new one is valid until {}", expires());
        listeners.forEach(Runnable::run);
      }
      problem = "";
    } catch (TlsFileException e) {
      complain("tls." + e.key() + ": " + e.getMessage());
    }
    warnOfExpiry(now);
  }

  /**
   * Logs a problem with the files when two checks in a row have found it, and does not log it
   * again. A single check may fail merely because an administrator is in the middle of replacing
   * the certificate, the key and the trusted authorities.
   */
  private void complain(String what) {
    if (what.equals(problem)) {
      log.warn("{}; the previous certificates stay in use", what);
      problem = what + " (logged)";
    } else if (!problem.equals(what + " (logged)")) {
      problem = what;
    }
  }

  private void warnOfExpiry(Instant now) {
    Instant last = warned;
    if (now.isAfter(expires().minus(WARN_BEFORE))
        && (last == null || now.isAfter(last.plus(WARN_EVERY)))) {
      warned = now;
      log.warn("the certificate {} expires soon, at {}", settings.certificate(), expires());
    }
  }

  /** Stops watching the files. The contexts remain usable. */
  @Override
  public void close() {
    watching.shutdownNow();
  }
}
