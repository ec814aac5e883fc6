package io.cairn.process.tls;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import javax.naming.InvalidNameException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * The identity in a certificate's subject. The subject's organizational unit (OU) gives the kind of
 * peer, and its common name (CN) gives the peer's id.
 *
 * @param kind the OU. It is empty if the subject has no OU or several. Certificates that Cairn
 *     issues use {@link #COORDINATOR}, {@link #AGENT} or {@link #PERSON}.
 * @param id the CN, which is a process's id or a user's name. It is empty if the subject has no CN
 *     or several.
 */
public record PeerName(String kind, String id) {
  /** The OU of a coordinator. */
  public static final String COORDINATOR = "coordinator";

  /** The OU of an agent, which is a process that runs tasks. */
  public static final String AGENT = "agent";

  /** The OU of a client of the admin API, which may be a user or a program. */
  public static final String PERSON = "person";

  /** Returns the identity in a certificate. Trust it only if the certificate has been verified. */
  public static PeerName of(X509Certificate certificate) {
    return of(certificate.getSubjectX500Principal());
  }

  /** Returns the identity in a certificate's subject. */
  public static PeerName of(X500Principal subject) {
    try {
      LdapName name = new LdapName(subject.getName());
      return new PeerName(only(name, "OU"), only(name, "CN"));
    } catch (NamingException e) {
      return new PeerName("", "");
    }
  }

  private static String only(LdapName name, String type) throws NamingException {
    List<String> found = new ArrayList<>();
    for (Rdn rdn : name.getRdns()) {
      Attribute attribute = rdn.toAttributes().get(type);
      if (attribute != null) {
        for (Enumeration<?> all = attribute.getAll(); all.hasMoreElements(); ) {
          found.add(String.valueOf(all.nextElement()));
        }
      }
    }
    return found.size() == 1 ? found.get(0) : "";
  }

  @Override
  public String toString() {
    return kind.isEmpty() && id.isEmpty() ? "nobody" : (kind + " " + id).strip();
  }

  /**
   * Returns the subject for a new certificate with this identity.
   *
   * @throws IllegalArgumentException if the kind or id is empty, or contains characters that are
   *     special in a distinguished name
   */
  String subject() {
    String subject = "CN=" + id + ",OU=" + kind;
    try {
      LdapName name = new LdapName(subject);
      if (!id.isBlank() && !kind.isBlank() && only(name, "CN").equals(id) && name.size() == 2) {
        return subject;
      }
    } catch (InvalidNameException e) {
      // A malformed name is reported below, like a name with special characters.
    } catch (NamingException e) {
      throw new IllegalStateException(e);
    }
    throw new IllegalArgumentException("'" + id + "' cannot be the name in a certificate");
  }
}
