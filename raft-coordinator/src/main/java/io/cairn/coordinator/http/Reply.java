package io.cairn.coordinator.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.admin.answer.Problem;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * An HTTP response that is ready to be written.
 *
 * @param contentType the content type of the body
 * @param content the body in UTF-8, which is never changed
 */
public record Reply(int status, String contentType, ByteBuffer content) {
  private static final String JSON_TYPE = "application/json";

  public Reply(int status, String contentType, String body) {
    this(status, contentType, UTF_8.encode(body));
  }

  /** Returns a read-only buffer with its own position. */
  @Override
  public ByteBuffer content() {
    return content.asReadOnlyBuffer();
  }

  public String body() {
    return UTF_8.decode(content()).toString();
  }

  /** Returns a reply with status 200 whose body is the given object, serialized as JSON. */
  public static Reply ok(Object view) {
    return ok(Json.of(view));
  }

  /** Returns a reply with status 200 whose body is already serialized. */
  public static Reply ok(Json json) {
    return new Reply(200, JSON_TYPE, json.bytes());
  }

  /**
   * Returns a reply with status 202, which means that the work continues and the client should ask
   * again.
   */
  public static Reply accepted(Object view) {
    return new Reply(202, JSON_TYPE, Json.of(view).bytes());
  }

  public static Reply of(Problem problem) {
    return new Reply(problem.status(), "application/problem+json", Json.of(problem).bytes());
  }

  /** Sends the response, and forbids caching it. */
  public void write(Response response, Callback callback) {
    response.setStatus(status);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType);
    response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
    if (status == 401) {
      response.getHeaders().put(HttpHeader.WWW_AUTHENTICATE, "Bearer realm=\"cairn\"");
    }
    response.write(true, content(), callback);
  }
}
