package io.cairn.storage.blob;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.kerberos.KeyTab;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;

/**
 * The Kerberos identity of a process. This class can obtain a ticket for the identity without
 * affecting the login that Hadoop currently uses. It is thread-safe.
 *
 * @param principal the principal, or empty to use the principal in the ticket cache
 * @param keytab the keytab file, or empty to use the ticket cache instead. In that case, a tool
 *     such as {@code kinit} must fill the cache.
 */
record KerberosIdentity(String principal, String keytab) {

  private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";

  /** The placeholder for the local host name, as in Hadoop's own settings. */
  private static final String HOST = "_HOST";

  /** The validity period of a ticket. */
  record Ticket(Instant start, Instant end) {

    /**
     * Returns the time to renew the ticket, at four fifths of its lifetime. This keeps the load on
     * the KDC low and leaves time for many retries.
     */
    Instant renewal() {
      return start.plus(Duration.between(start, end).multipliedBy(4).dividedBy(5));
    }
  }

  /**
   * Creates the identity from the configured principal and keytab. Either both must be set or both
   * must be empty.
   */
  static KerberosIdentity of(String principal, String keytab) throws IOException {
    if (principal.isEmpty() != keytab.isEmpty()) {
      throw new IOException(
          "kerberosPrincipal and kerberosKeytab must be set together; one is missing");
    }
    String name =
        principal.contains(HOST)
            ? principal.replace(HOST, InetAddress.getLocalHost().getCanonicalHostName())
            : principal;
    return new KerberosIdentity(name, keytab);
  }

  /**
   * Requests a ticket from the KDC, or reads the one in the ticket cache.
   *
   * @throws IOException if there is no valid ticket. The message is meant for users.
   */
  Ticket ticket() throws IOException {
    return times(currentTicket());
  }

  /** Works like {@link #ticket}, but returns the principal to whom the ticket was issued. */
  String ticketHolder() throws IOException {
    return currentTicket().getClient().getName();
  }

  private KerberosTicket currentTicket() throws IOException {
    Subject subject = new Subject();
    try {
      new LoginContext("cairn", subject, null, configuration()).login();
    } catch (LoginException e) {
      throw new IOException(this + ": " + why(e), e);
    }
    return subject.getPrivateCredentials(KerberosTicket.class).stream()
        .filter(ticket -> ticket.getServer().getName().startsWith("krbtgt/"))
        .filter(KerberosTicket::isCurrent)
        .findFirst()
        .orElseThrow(() -> new IOException(this + ": the ticket has expired; run kinit"));
  }

  private static Ticket times(KerberosTicket ticket) {
    Instant start =
        (ticket.getStartTime() == null ? ticket.getAuthTime() : ticket.getStartTime()).toInstant();
    return new Ticket(start, ticket.getEndTime().toInstant());
  }

  /**
   * Returns the login configuration. It sets {@code refreshKrb5Config}, because Java would
   * otherwise keep the first {@code krb5.conf} that it read, even a wrong one.
   */
  private Configuration configuration() {
    Map<String, String> options =
        keytab.isEmpty()
            ? Map.of("useTicketCache", "true", "doNotPrompt", "true", "refreshKrb5Config", "true")
            : Map.of(
                "refreshKrb5Config", "true",
                "useKeyTab", "true",
                "keyTab", keytab,
                "principal", principal,
                "storeKey", "true",
                "doNotPrompt", "true",
                "isInitiator", "true");
    AppConfigurationEntry entry =
        new AppConfigurationEntry(
            MODULE, AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, options);
    return new Configuration() {
      @Override
      public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
        return new AppConfigurationEntry[] {entry};
      }
    };
  }

  /**
   * Explains a failed login. This method inspects the keytab itself, because Java reports the same
   * error whether the keytab is missing or only lacks the principal's key.
   */
  private String why(LoginException failure) {
    if (keytab.isEmpty()) {
      return "there is no ticket; run kinit, or set kerberosPrincipal and kerberosKeytab";
    }
    if (!new File(keytab).canRead()) {
      return "the keytab is missing or cannot be read";
    }
    KerberosPrincipal wanted = new KerberosPrincipal(principal);
    if (KeyTab.getInstance(wanted, new File(keytab)).getKeys(wanted).length == 0) {
      return "the keytab has no key for this principal; see klist -kt";
    }
    return Stream.iterate((Throwable) failure, each -> each != null, Throwable::getCause)
        .map(each -> String.valueOf(each.getMessage()))
        .distinct()
        .collect(Collectors.joining(": "));
  }

  @Override
  public String toString() {
    return keytab.isEmpty()
        ? "Kerberos with the ticket cache"
        : "Kerberos as " + principal + " with " + keytab;
  }
}
