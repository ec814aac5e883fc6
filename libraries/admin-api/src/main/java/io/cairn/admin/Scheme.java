package io.cairn.admin;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;

/** How a client reaches the coordinators, which decides where it may send a token. */
enum Scheme {
  HTTPS,
  /** Plain HTTP, which the user has chosen by writing {@code http://}. */
  HTTP,
  /** Plain HTTP, which the user may have got only by forgetting the settings for TLS. */
  UNNAMED;

  static final String PLAIN_PREFIX = "http://";

  /** Returns whether a token for this address is encrypted, stays on this machine, or is chosen. */
  boolean isSafeForToken(String address) {
    String server = address.split("/", 2)[0];
    try {
      return this != UNNAMED
          || InetAddress.getByName(server.substring(0, server.lastIndexOf(':')))
              .isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }

  void requireSafeForToken(String address) {
    if (!isSafeForToken(address)) {
      throw new IllegalArgumentException(refusal(address));
    }
  }

  static String refusal(String address) {
    return ("your token would travel to %s in plain text; use TLS (cairn: --authorities FILE, or an"
            + " https:// address), or write http://%1$s if the cluster has none")
        .formatted(address);
  }

  static String withoutScheme(String address) {
    return address.startsWith(PLAIN_PREFIX) ? address.substring(PLAIN_PREFIX.length()) : address;
  }

  static List<String> checked(List<String> coordinators) {
    for (String given : coordinators) {
      String address = withoutScheme(given);
      String wrong = "'" + address + "' should be host:port, as in c1:7301";
      try {
        URI uri = new URI("http://" + address);
        if (!address.equals(uri.getHost() + ":" + uri.getPort() + uri.getRawPath())
            || address.endsWith("/")) {
          throw new IllegalArgumentException(wrong);
        }
      } catch (URISyntaxException e) {
        throw new IllegalArgumentException(wrong, e);
      }
    }
    return coordinators;
  }
}
