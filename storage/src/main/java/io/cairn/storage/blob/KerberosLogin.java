package io.cairn.storage.blob;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.security.UserGroupInformation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the process in to Hadoop with Kerberos and keeps the login renewed. This class is
 * thread-safe.
 *
 * <p>A process logs in only once. A second login would replace the first, which would then no
 * longer be renewed. The Hadoop clients that use the first login would fail permanently once their
 * ticket expired.
 *
 * <p>A background thread renews the login after four fifths of the ticket's lifetime, and retries
 * until it succeeds. Hadoop's own renewal is not good enough. It runs only after the ticket has
 * expired, on whichever thread calls Hadoop next. It also drops the old ticket before it has a new
 * one, and does not retry. This class therefore first checks through {@link KerberosIdentity} that
 * a new ticket is available, and only then lets Hadoop log in.
 */
final class KerberosLogin {

  private static final Logger LOG = LoggerFactory.getLogger(KerberosLogin.class);

  private static final String AUTHENTICATION = "hadoop.security.authentication";

  /**
   * How long {@link #ensure} waits for the first login when a blob store is opened. Java itself
   * waits 90 s for a KDC that does not answer, which would delay the start of the process too much.
   */
  private static final long FIRST_SECONDS = 10;

  private static final Duration RETRY = Duration.ofSeconds(5);

  /**
   * The Hadoop property for the minimum pause between two logins. This class lowers it, because a
   * short-lived ticket would expire during the default pause.
   */
  private static final String LEAST_PAUSE = "hadoop.kerberos.min.seconds.before.relogin";

  private static final KerberosLogin PROCESS = new KerberosLogin();

  private @Nullable KerberosIdentity identity;
  private final CountDownLatch attempted = new CountDownLatch(1);
  private volatile boolean loggedIn;

  /** The expiry time of the newest ticket. Only the login thread uses this field. */
  private Instant until = Instant.EPOCH;

  /** The reason why the last login or renewal failed, or empty if it succeeded. */
  private volatile String trouble = "";

  private KerberosLogin() {}

  /** Returns the problem with the login, or an empty string if it works or is not needed. */
  static String trouble() {
    return PROCESS.trouble;
  }

  /**
   * Logs in if the configuration requires Kerberos and the process has not logged in yet.
   *
   * @throws StoreNotReadyException if the login has not succeeded yet. It is retried in the
   *     background.
   */
  static void ensure(Configuration configuration) throws IOException {
    String principal = configuration.get(BlobStores.KERBEROS_PRINCIPAL, "");
    String keytab = configuration.get(BlobStores.KERBEROS_KEYTAB, "");
    if (!principal.isEmpty() || !keytab.isEmpty()) {
      configuration.set(AUTHENTICATION, "kerberos");
    }
    if (configuration.get(AUTHENTICATION, "").equalsIgnoreCase("kerberos")) {
      PROCESS.ensure(configuration, KerberosIdentity.of(principal, keytab));
    }
  }

  private void ensure(Configuration configuration, KerberosIdentity wanted) throws IOException {
    KerberosIdentity known = begin(configuration, wanted);
    if (!known.equals(wanted)) {
      throw new IOException("this process uses " + known + "; a second login is not possible");
    }
    try {
      boolean unused = attempted.await(FIRST_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for a Kerberos login");
    }
    if (!loggedIn) {
      throw new StoreNotReadyException(trouble, null);
    }
  }

  /** Starts the login thread on the first call. Returns the identity given to that first call. */
  private synchronized KerberosIdentity begin(
      Configuration configuration, KerberosIdentity wanted) {
    KerberosIdentity known = identity;
    if (known != null) {
      return known;
    }
    configuration.set(LEAST_PAUSE, "1");
    UserGroupInformation.setConfiguration(configuration);
    trouble = wanted + ": the KDC has not answered yet";
    identity = wanted;
    Thread thread = new Thread(() -> keep(wanted), "kerberos-login");
    thread.setDaemon(true);
    thread.start();
    return wanted;
  }

  private void keep(KerberosIdentity who) {
    try {
      while (true) {
        Instant next = attempt(who);
        attempted.countDown();
        Thread.sleep(Math.max(1, Duration.between(Instant.now(), next).toMillis()));
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  /** Tries to log in or renew the login, and returns the time of the next attempt. */
  private Instant attempt(KerberosIdentity who) {
    Instant soon = Instant.now().plus(RETRY);
    try {
      KerberosIdentity.Ticket ticket = who.ticket();
      if (!ticket.end().isAfter(until)) {
        throw new IOException(
            who + ": the ticket expires at " + until + " and is not being renewed");
      }
      logIn(who);
      until = ticket.end();
      if (!trouble.isEmpty()) {
        LOG.info("{}: logged in", who);
      }
      trouble = "";
      return ticket.renewal().isBefore(soon) ? soon : ticket.renewal();
    } catch (IOException | RuntimeException e) {
      // For a bad principal or a bad krb5.conf, Java may throw either an IOException or a
      // RuntimeException.
      String why = e instanceof IOException ? String.valueOf(e.getMessage()) : who + ": " + e;
      if (!why.equals(trouble)) {
        LOG.warn("{}; the login is retried every {} s", why, RETRY.toSeconds());
      }
      trouble = why;
      return soon;
    }
  }

  private void logIn(KerberosIdentity who) throws IOException {
    boolean first = !loggedIn;
    if (who.keytab().isEmpty()) {
      if (first) {
        logInFromCache(who);
      } else {
        UserGroupInformation.getLoginUser().forceReloginFromTicketCache();
      }
    } else if (first) {
      UserGroupInformation.loginUserFromKeytab(who.principal(), who.keytab());
    } else {
      UserGroupInformation.getLoginUser().forceReloginFromKeytab();
    }
    loggedIn = true;
  }

  private static void logInFromCache(KerberosIdentity who) throws IOException {
    try {
      UserGroupInformation.loginUserFromSubject(null);
    } catch (IOException e) {
      // Unless it is given a principal, Hadoop also wants a name for the process's user id.
      LOG.debug("Hadoop's usual login has failed", e);
      UserGroupInformation.setLoginUser(
          UserGroupInformation.getUGIFromTicketCache(null, who.ticketHolder()));
    }
  }
}
