package io.cairn.coordinator.http;

import io.cairn.process.http.HttpAddress;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Serves all paths a second time below a prefix, for a reverse proxy that does not remove its
 * prefix. An Ingress of Kubernetes has no portable way to do that. The paths without the prefix
 * remain, because coordinators, agents and probes use them. This class is thread-safe.
 */
public final class PathPrefix extends Handler.Wrapper {
  /** Matches the prefixes that would hide a path of the server. */
  private static final Pattern TAKEN =
      Pattern.compile("/(api|api/v1(/.*)?|metrics|live|ready|join|icon\\.svg|edition-.*)");

  private final String prefix;

  private PathPrefix(String prefix, Handler handler) {
    super(handler);
    this.prefix = prefix;
  }

  /** Returns a handler that also serves the paths below the prefix, unless that is empty. */
  public static Handler around(String prefix, Handler handler) {
    return prefix.isEmpty() ? handler : new PathPrefix(prefix, handler);
  }

  /**
   * Returns a configured prefix without its final slash.
   *
   * @throws IllegalArgumentException if it is not a usable prefix
   */
  public static String parse(String text) {
    String prefix = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
    if (!prefix.isEmpty() && !HttpAddress.isPathPrefix(prefix)) {
      throw new IllegalArgumentException(
          "'" + text + "' should be a path such as /cairn, made of A-Z a-z 0-9 _ ~ : . -");
    }
    if (TAKEN.matcher(prefix).matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is a path of the coordinator itself; choose another, such as /cairn");
    }
    return prefix;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    HttpURI uri = request.getHttpURI();
    String path = String.valueOf(uri.getPath());
    if (path.equals(prefix)) {
      // The dashboard names its files relative to its own address, which must end with a slash. The
      // location is relative too, because only the browser knows the public address.
      response.setStatus(302);
      response
          .getHeaders()
          .put(HttpHeader.LOCATION, "." + path.substring(path.lastIndexOf('/')) + "/");
      response.write(true, ByteBuffer.allocate(0), callback);
      return true;
    }
    if (!path.startsWith(prefix + "/") || path.contains("/..")) {
      return super.handle(request, response, callback);
    }
    HttpURI inner = HttpURI.build(uri).path(path.substring(prefix.length())).asImmutable();
    Request shortened =
        new Request.Wrapper(request) {
          @Override
          public HttpURI getHttpURI() {
            return inner;
          }
        };
    return super.handle(shortened, response, callback);
  }
}
