package io.cairn.admin;

import java.net.InetAddress;
import java.net.UnknownHostException;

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
}
