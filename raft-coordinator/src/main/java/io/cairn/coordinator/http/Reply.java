package io.cairn.coordinator.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * An answer, ready to be written.
 *
 * @param contentType of the body
 * @param content of the body, in UTF-8; never changed
 */
public record Reply(int status, String contentType, ByteBuffer content) {
  private static final String JSON_TYPE = "application/json";

  public Reply(int status, String contentType, String body) {
    this(status, contentType, UTF_8.encode(body));
  }

  /** A position of the reader's own. */
  @Override
  public ByteBuffer content() {
    return content.asReadOnlyBuffer();
  }

  public String body() {
    return UTF_8.decode(content()).toString();
  }

  /** 200 with a view as JSON. */
  public static Reply ok(Object view) {
    return ok(Json.of(view));
  }

  /** 200 with JSON that is there already. */
  public static Reply ok(Json json) {
    return new Reply(200, JSON_TYPE, json.bytes());
  }

  /** 202: it goes on, and is to be asked for again. */
  public static Reply accepted(Object view) {
    return new Reply(202, JSON_TYPE, Json.of(view).bytes());
  }

  public static Reply of(Problem problem) {
    return new Reply(problem.status(), "application/problem+json", Json.of(problem).bytes());
  }

  /** Sends it; nobody is to keep it. */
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
