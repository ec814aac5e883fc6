package io.cairn.coordinator.http;

import io.cairn.process.HostPort;
import io.cairn.process.security.Grant;
import io.cairn.process.security.Principal;
import io.cairn.process.text.VisibleText;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/**
 * The sender of an HTTP request. If authentication is off, the name that the sender gives is taken
 * on trust.
 *
 * @param address the address of the original client, as {@code host:port}
 * @param who the principal's name. If authentication is off, this is the value of the header
 *     {@value #WHO} and may be empty. The body of a command can give the name in its field {@code
 *     who} instead
 * @param via the coordinator that forwarded the request; empty if the request came directly
 * @param contentType the content type of the body; empty if none was given
 * @param principal the authenticated identity and its role
 */
public record Caller(
    String address, String who, String via, String contentType, Principal principal) {
  /** The header that names the person or program that sends the request. */
  public static final String WHO = "Cairn-Who";

  /** The header in which a forwarding coordinator gives the original client's address. */
  public static final String ADDRESS = "Cairn-Caller";

  /** The header in which a forwarding coordinator gives the original client's name and role. */
  public static final String PRINCIPAL = "Cairn-Principal";

  /** The header that names the coordinator that forwarded the request. */
  public static final String FORWARDED_BY = "Cairn-Forwarded-By";

  private static final Pattern NAMED = Pattern.compile("(\\S+) (\\S+)");
  private static final int MAX_LENGTH = 255;

  /** Shortens long values, and escapes characters that are not printable ASCII. */
  public Caller {
    address = plain(address);
    who = plain(who);
    via = plain(via);
    contentType = plain(contentType);
  }

  /** Creates a caller that is not authenticated. */
  public Caller(String address, String who, String via, String contentType) {
    this(address, who, via, contentType, Principal.ANYBODY);
  }

  /**
   * Reads the caller from the request's headers.
   *
   * @param sender the authenticated sender; only a coordinator may act on behalf of another
   *     principal
   */
  static Caller of(Request request, Principal sender) {
    String type = header(request, HttpHeader.CONTENT_TYPE.asString());
    if (sender.kind() == Principal.Kind.PERSON) {
      return new Caller(remote(request), sender.name(), "", type, sender);
    }
    String via = header(request, Caller.FORWARDED_BY);
    String given = via.isEmpty() ? "" : header(request, ADDRESS);
    String address = given.isEmpty() ? remote(request) : given;
    if (sender.kind() == Principal.Kind.COORDINATOR) {
      Principal named = via.isEmpty() ? sender : named(header(request, PRINCIPAL), sender);
      return new Caller(address, named.name(), via, type, named);
    }
    return new Caller(address, header(request, WHO), via, type, sender);
  }

  /**
   * Returns the principal on whose behalf a coordinator has forwarded the request. If the header
   * names no valid principal, the result is the coordinator itself.
   */
  private static Principal named(String header, Principal coordinator) {
    Matcher matcher = NAMED.matcher(header);
    if (!matcher.matches() || !Principal.NAME.matcher(matcher.group(1)).matches()) {
      return coordinator;
    }
    return Grant.parse(matcher.group(2))
        .map(grant -> Principal.person(matcher.group(1), grant))
        .orElse(coordinator);
  }

  private static String remote(Request request) {
    SocketAddress remote = request.getConnectionMetaData().getRemoteSocketAddress();
    return remote instanceof InetSocketAddress address && address.getAddress() != null
        ? HostPort.text(address.getAddress().getHostAddress(), address.getPort())
        : String.valueOf(remote);
  }

  private static String header(Request request, String name) {
    HttpField field = request.getHeaders().getField(name);
    return field == null || field.getValue() == null ? "" : field.getValue();
  }

  /**
   * Escapes and shortens the text, so that it can be put into a header when the request is
   * forwarded.
   */
  private static String plain(String text) {
    String plain = VisibleText.ascii(text);
    return plain.length() > MAX_LENGTH ? plain.substring(0, MAX_LENGTH) : plain;
  }
}
