package io.cairn.process.security;

import io.cairn.process.tls.PeerName;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * Maps the subjects of client certificates to roles. Each such mapping is called a <i>grant</i>. A
 * grant applies only if the certificate's whole subject equals the configured one. TLS must have
 * verified the certificate first, because a subject alone proves nothing. This class is immutable.
 */
public final class CertificateGrants {
  /** The configuration value that marks a subject as a coordinator. */
  public static final String COORDINATOR = "coordinator";

  private final Map<String, String> roles;

  private CertificateGrants(Map<String, String> roles) {
    this.roles = roles;
  }

  /** Returns an instance that grants no role to any subject. */
  public static CertificateGrants none() {
    return new CertificateGrants(Map.of());
  }

  /**
   * Creates the grants from a map of subjects to roles. A subject is written as in RFC 4514, such
   * as {@code CN=ada,O=example}. The role is a {@link Grant}, or coordinator.
   *
   * <p>A subject with {@code OU=coordinator} counts as a coordinator even if it is not listed.
   * Agents, which are the processes that run tasks, do not have to be listed either.
   *
   * @throws IllegalArgumentException if an entry is invalid. The message names the entry's subject.
   */
  public static CertificateGrants of(Map<String, String> bySubject) {
    Map<String, String> roles = new LinkedHashMap<>();
    bySubject.forEach(
        (subject, granted) -> {
          if (!granted.equals(COORDINATOR) && Grant.parse(granted).isEmpty()) {
            throw new IllegalArgumentException(
                "'"
                    + subject
                    + "': should be viewer, operator, admin or coordinator, not '"
                    + granted
                    + "'");
          }
          if (roles.put(canonical(subject), granted) != null) {
            throw new IllegalArgumentException("'" + subject + "' is listed twice");
          }
        });
    return new CertificateGrants(roles);
  }

  /** Returns whether no subject is listed. */
  public boolean isEmpty() {
    return roles.isEmpty();
  }

  /** Returns the user, script or coordinator with this subject, or empty if it has no grant. */
  public Optional<Principal> principal(X500Principal subject) {
    String granted = roles.getOrDefault(canonical(subject), "");
    if (granted.equals(COORDINATOR)) {
      return Optional.of(Principal.coordinator(name(subject)));
    }
    if (granted.isEmpty() && PeerName.COORDINATOR.equals(PeerName.of(subject).kind())) {
      return Optional.of(Principal.coordinator(name(subject)));
    }
    return Grant.parse(granted).map(grant -> Principal.person(name(subject), grant));
  }

  /** Returns whether any subject has been granted the given role. */
  public boolean names(String granted) {
    return roles.containsValue(granted);
  }

  /**
   * Returns a valid principal name for a subject. The name is derived from the subject's common
   * name (CN). If there is no common name, it is derived from the whole subject.
   */
  static String name(X500Principal subject) {
    String whole = subject.getName(X500Principal.RFC2253);
    String name = commonName(whole).orElse(whole);
    if (Principal.NAME.matcher(name).matches()) {
      return name;
    }
    String plain = name.replaceAll("[^A-Za-z0-9._@-]+", "_").replaceAll("^[^A-Za-z0-9]+", "");
    return plain.isEmpty() ? "certificate" : plain.substring(0, Math.min(64, plain.length()));
  }

  private static Optional<String> commonName(String subject) {
    try {
      for (Rdn part : new LdapName(subject).getRdns()) {
        if (part.getType().toUpperCase(Locale.ROOT).equals("CN")) {
          return Optional.of(String.valueOf(part.getValue()));
        }
      }
    } catch (InvalidNameException e) {
      // The caller falls back to the whole subject.
    }
    return Optional.empty();
  }

  private static String canonical(String subject) {
    try {
      return canonical(new X500Principal(subject));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'" + subject + "' is not a valid certificate subject, such as CN=ada,O=example", e);
    }
  }

  private static String canonical(X500Principal subject) {
    return subject.getName(X500Principal.CANONICAL);
  }
}
