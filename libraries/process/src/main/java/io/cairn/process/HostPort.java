package io.cairn.process;

import io.cairn.process.text.VisibleText;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A network address in the form {@code host:port}. An IPv6 address is written in brackets.
 *
 * @param host a non-empty host name or IP address, without brackets
 * @param port a port from 0 to 65535. When binding, 0 means any free port.
 */
public record HostPort(String host, int port) {
  /** Matches characters that can occur in a URL but not in a host name or IP address. */
  private static final Pattern FOREIGN = Pattern.compile("[\\s/@?#,'\"]");

  /** Checks the ranges. */
  public HostPort {
    if (host.isEmpty()) {
      throw new IllegalArgumentException("the host is empty");
    }
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("port " + port + " is not in 0..65535");
    }
  }

  /**
   * Parses {@code host:port}.
   *
   * @throws IllegalArgumentException if the text is invalid. The message explains why.
   */
  public static HostPort parse(String text) {
    if (FOREIGN.matcher(text).find()) {
      throw wrong("'" + text + "' should contain only host:port, as in db1:7101", null);
    }
    int colon = text.lastIndexOf(':');
    if (colon < 0) {
      throw wrong("'" + text + "' lacks a port; write host:port", null);
    }
    String host = text.substring(0, colon);
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    } else if (host.indexOf(':') >= 0) {
      throw wrong("'" + text + "': write IPv6 as [address]:port", null);
    }
    try {
      return new HostPort(host, Integer.parseInt(text.substring(colon + 1)));
    } catch (NumberFormatException e) {
      throw wrong("'" + text + "': the port is not a number", e);
    } catch (IllegalArgumentException e) {
      throw wrong("'" + text + "': " + e.getMessage(), e);
    }
  }

  /**
   * Returns an exception with the given message. Control characters are escaped, because the
   * message quotes the input.
   */
  private static IllegalArgumentException wrong(String message, @Nullable Exception cause) {
    return new IllegalArgumentException(VisibleText.of(message), cause);
  }

  /** Resolves the host name now, without caching the result. */
  public InetSocketAddress resolve() {
    return new InetSocketAddress(host, port);
  }

  @Override
  public String toString() {
    return text(host, port);
  }

  /** Formats a host and a port like {@link #toString}, without validating them. */
  public static String text(String host, int port) {
    return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
  }
}
