package io.cairn.coordinator.http;

import io.cairn.admin.answer.Problem;
import io.cairn.protocol.channel.Complaints;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles requests that Jetty itself refuses because they are not valid HTTP. It logs one line and
 * answers with a {@link Problem}, as for any other refusal. Jetty then closes the connection. This
 * class is thread-safe.
 */
final class MalformedHttpHandler extends ErrorHandler {
  private static final Logger LOG = LoggerFactory.getLogger(MalformedHttpHandler.class);
  private static final String HEADERS_TOO_LARGE =
      "the request's headers have more than "
          + (Limits.MAX_HEADER_BYTES >> 10)
          + " KiB; Cairn needs no cookies, so a proxy may drop them"
          + " (nginx: proxy_set_header Cookie \"\")";

  private final Complaints complaints = new Complaints(System::nanoTime);

  MalformedHttpHandler() {
    setShowStacks(false);
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    Object why = request.getAttribute(ERROR_MESSAGE);
    complaints.warn(
        LOG,
        request.getConnectionMetaData().getRemoteSocketAddress(),
        "the peer sent an invalid HTTP request: " + why);
    int status = statusOf(response.getStatus());
    String detail = status == 431 ? HEADERS_TOO_LARGE : String.valueOf(why);
    Reply.of(Problems.of(status, code(status), detail)).write(response, callback);
    return true;
  }

  /**
   * Returns the status for the reply. Jetty's 501 and 505 become 400, because an unknown encoding
   * or HTTP version is the client's fault.
   */
  private static int statusOf(int jettys) {
    return jettys < 400 || jettys == 501 || jettys == 505 ? 400 : jettys;
  }

  /** Returns the problem code for a status that Jetty chose. */
  static String code(int status) {
    return switch (status) {
      case 413 -> "too-large";
      case 414 -> "uri-too-long";
      case 415 -> "unsupported-media-type";
      case 431 -> "headers-too-large";
      default -> status >= 500 ? "internal" : "malformed";
    };
  }
}
