package io.cairn.process.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * Encodes and matches the host names and IP addresses in certificates (RFC 5280, section 4.2.1.6).
 * This class never queries the DNS.
 */
public final class HostName {
  private static final int DNS = 2;
  private static final int IP = 7;
  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");
  private static final Pattern NAME = Pattern.compile("(\\*\\.)?[A-Za-z0-9_]([A-Za-z0-9_.-]*)");

  private HostName() {}

  /**
   * Normalizes a host for comparison with the names in a certificate. It removes the trailing dot
   * from a host name. It also removes the zone, such as {@code %eth0}, from an IPv6 address,
   * because zones differ between machines.
   */
  public static String verified(String host) {
    int zone = host.indexOf(':') < 0 ? -1 : host.indexOf('%');
    String bare = zone < 0 ? host : host.substring(0, zone);
    return bare.endsWith(".") ? bare.substring(0, bare.length() - 1) : bare;
  }

  /**
   * Returns a message that explains why this host name cannot be used with TLS, or empty if it can.
   */
  public static Optional<String> refusal(String host) {
    String name = verified(host);
    if (ADDRESS.matcher(name).matches()) {
      return Optional.empty();
    }
    try {
      // The JDK's certificate check validates host names with this same constructor.
      SNIHostName unused = new SNIHostName(name);
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(
          "with TLS the host '"
              + host
              + "' must be given by a name with only letters, digits, '-' and '.'"
              + " (in Compose: a network alias), or by its IP address:"
              + " Java cannot verify a certificate for this name");
    }
  }

  /**
   * Encodes a host as a subject alternative name.
   *
   * @throws IllegalArgumentException if the text is neither a host name nor an IP address
   */
  static GeneralName encoded(String typed) {
    String host = verified(typed);
    if (ADDRESS.matcher(host).matches()) {
      return new GeneralName(IP, new DEROctetString(address(host)));
    }
    if (!NAME.matcher(host).matches()) {
      throw new IllegalArgumentException("'" + host + "' is neither a host name nor an address");
    }
    return new GeneralName(DNS, host);
  }

  /** Returns whether a certificate is valid for this host. */
  static boolean isNamedBy(X509Certificate certificate, String typed) {
    String host = verified(typed);
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names != null
          && names.stream()
              .anyMatch(name -> matches((Integer) name.get(0), String.valueOf(name.get(1)), host));
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  private static boolean matches(int type, String name, String host) {
    if (ADDRESS.matcher(host).matches()) {
      return type == IP && Arrays.equals(address(name), address(host));
    }
    if (type != DNS) {
      return false;
    }
    boolean wildcard = name.startsWith("*.") && host.contains(".");
    return name.equalsIgnoreCase(host)
        || (wildcard && name.substring(1).equalsIgnoreCase(host.substring(host.indexOf('.'))));
  }

  private static byte[] address(String literal) {
    try {
      return InetAddress.getByName(literal).getAddress();
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("'" + literal + "' is not an IP address", e);
    }
  }
}
