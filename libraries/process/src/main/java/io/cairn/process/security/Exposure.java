package io.cairn.process.security;

import io.cairn.process.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether a process may listen on its configured addresses. Any address other than loopback
 * requires both TLS and authentication, unless the configuration explicitly allows insecure
 * operation. Apart from DNS lookups, this class has no side effects.
 */
public final class Exposure {
  private Exposure() {}

  /**
   * Returns the reason why the process must not listen on these addresses, or empty if it may.
   *
   * @param tls whether every port of the process uses TLS
   * @param missing the configuration keys that authentication requires but that are not set
   */
  public static Optional<String> refusal(
      List<HostPort> addresses, boolean tls, List<String> missing, boolean allowed) {
    List<HostPort> beyond = addresses.stream().filter(Exposure::isBeyondLoopback).toList();
    List<String> wanted = new ArrayList<>();
    if (!tls) {
      wanted.add("tls");
    }
    wanted.addAll(missing);
    if (allowed || beyond.isEmpty() || wanted.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        beyond.get(0)
            + " can be reached from other machines, but not all of its traffic is encrypted and"
            + " authenticated: set "
            + String.join(", ", wanted)
            + " (docs/security.md), or listen on 127.0.0.1, or accept the risk with"
            + " 'security: {allowInsecure: true}'");
  }

  /**
   * Returns whether the address is not a loopback address. An unknown host name gives false,
   * because binding to it will fail later with its own error.
   */
  private static boolean isBeyondLoopback(HostPort address) {
    InetSocketAddress resolved = address.resolve();
    InetAddress ip = resolved.getAddress();
    return ip != null && !ip.isLoopbackAddress();
  }
}
