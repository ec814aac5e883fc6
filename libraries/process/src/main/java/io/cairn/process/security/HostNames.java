package io.cairn.process.security;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names by which a server without authentication may be addressed while it listens only on
 * loopback. A web page can point its own name at 127.0.0.1, which is called DNS rebinding. The
 * browser then treats the server as that page's origin, and only the header {@code Host} tells the
 * difference. No name is resolved here, because the page's owner would give the answer.
 *
 * @param configured the names besides those of loopback
 */
public record HostNames(List<String> configured) {
  public static final HostNames LOOPBACK = new HostNames(List.of());

  private static final Pattern OF_LOOPBACK =
      Pattern.compile("(.+\\.)?localhost|127(\\.\\d{1,3}){3}|[0:]*:0*1");

  /** Normalizes the names. */
  public HostNames {
    configured = configured.stream().map(HostNames::bare).toList();
  }

  /** Returns a copy that accepts one more name. */
  public HostNames and(String name) {
    return new HostNames(Stream.concat(configured.stream(), Stream.of(name)).toList());
  }

  /**
   * Returns why a request is refused, or nothing if it may go on.
   *
   * @param listening the address that the server has bound
   * @param host the request's header; every browser sends one
   */
  Optional<String> refusal(InetSocketAddress listening, @Nullable String host) {
    if (host == null || listening.isUnresolved() || !listening.getAddress().isLoopbackAddress()) {
      return Optional.empty();
    }
    String name = bare(host);
    return OF_LOOPBACK.matcher(name).matches()
            || configured.contains(name)
            || name.equals(bare(listening.getHostString()))
        ? Optional.empty()
        : Optional.of(
            "this server has no authentication, so it answers only to the names of loopback; use"
                + " localhost, or add the name that you have used to security.hostNames");
  }

  /** Removes the port, the brackets of an IPv6 address, and a final dot. */
  private static String bare(String host) {
    return host.toLowerCase(Locale.ROOT)
        .replaceFirst("^\\[(.*)](:\\d*)?$", "$1")
        .replaceFirst("^([^:]*?)\\.?(:\\d*)?$", "$1");
  }
}
