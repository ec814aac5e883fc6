package io.cairn.admin;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * Recognizes and explains the errors that do not come from a coordinator, but usually from a
 * reverse proxy in front of it. A coordinator's error always has a {@code code}. A proxy sends a
 * page of HTML, plain text, or JSON of its own.
 */
final class ProxyAnswers {
  private ProxyAnswers() {}

  /** Returns whether the answer is an error or a redirection that no coordinator has written. */
  static boolean isForeign(StaggeredCall.Answer answer) {
    if (answer.status() < 300) {
      return false;
    }
    JsonNode body = Answers.parse(answer.body());
    if (body.path("code").isTextual()) {
      return false;
    }
    // Any other problem of RFC 9457, whose fields are all optional, speaks for itself.
    boolean isProblem = body.isObject() && (body.has("detail") || body.isEmpty());
    return !isProblem || answer.status() == 502 || answer.status() == 504;
  }

  /** Returns whether a proxy with this status would refuse the same request again. */
  static boolean isRefusal(int status) {
    // A proxy also answers 404 while its route is being set up.
    return status < 500 && status != 404 && status != 408 && status != 429;
  }

  /** Returns whether a proxy says with this status that no coordinator serves it at present. */
  static boolean isUnavailable(int status) {
    return status == 502 || status == 503 || status == 504;
  }

  /** Returns the exception for a foreign answer with which a call ends. */
  static AdminException refusal(StaggeredCall.Answer answer) {
    return new AdminException(
        answer.from() + ": " + words(answer.status()),
        answer.status(),
        AdminException.PROXY_REFUSED);
  }

  /** Says what a proxy's status means, and what to do. */
  static String words(int status) {
    String meaning =
        switch (status) {
          case 301, 302, 303, 307, 308 ->
              "it redirects the request; give its final address, with https:// if it needs that,"
                  + " and exempt the API from its sign-on";
          case 400 -> "it cannot read the request; does it need https:// before the address?";
          case 401, 403, 407 ->
              "it refuses the request; let it pass requests for the API on, with their header"
                  + " Authorization";
          case 404 -> "it does not know the path; check the address and its path prefix";
          case 413 ->
              "the request is too large for it; raise its limit (nginx: client_max_body_size)";
          case 429 -> "it limits the rate of requests";
          case 502, 503 -> "it reaches no coordinator that is ready";
          case 504 ->
              "it gave up waiting for the coordinator; if that one is up, raise the timeout (nginx:"
                  + " proxy_read_timeout)";
          default -> "see its log";
        };
    return "a proxy or another server answers with HTTP status " + status + ": " + meaning;
  }
}
