package io.cairn.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Builds the requests of a client, and reads the answers into records. This class is thread-safe.
 *
 * <p>A coordinator refuses a field that it does not know. So a request has only the fields that the
 * caller has set, and an older release accepts it unless the caller needs something newer.
 *
 * @param stale whether one coordinator answers queries alone
 * @param who the name that the cluster records for a command if it asks for no credentials
 * @param requestId the id of every command, or an empty result for a new id each time
 */
record Calls(
    Transport transport,
    boolean stale,
    String who,
    Optional<String> requestId,
    Optional<OriginalJson> originals) {
  Calls with(Transport other) {
    return new Calls(other, stale, who, requestId, originals);
  }

  <R> R get(String path, Class<R> type) throws InterruptedException {
    return read(transport.get(stale ? withQuery(path, "consistency=stale") : path), type);
  }

  <R> R post(String path, JsonNode body, Class<R> type) throws InterruptedException {
    return read(transport.post(path, body, who), type);
  }

  <R> R postSlow(String path, JsonNode body, Class<R> type) throws InterruptedException {
    return read(transport.postSlow(path, body, who), type);
  }

  <R> R read(JsonNode answer, Class<R> type) {
    return new Answers((value, json) -> originals.ifPresent(kept -> kept.remember(value, json)))
        .object(answer, type);
  }

  /** Returns the only field of an answer, which from then on stands for that whole answer. */
  <R, E> List<E> only(R answer, Function<R, List<E>> field) {
    List<E> list = field.apply(answer);
    originals.ifPresent(kept -> kept.remember(list, kept.of(answer)));
    return list;
  }

  /** Returns a body with only a request id. */
  ObjectNode body() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("requestId", requestId.orElseGet(() -> UUID.randomUUID().toString()));
  }

  /** Returns a body with a request id and the sender's name. */
  ObjectNode signedBody() {
    return body().put("who", who);
  }

  static ObjectNode putUnlessEmpty(ObjectNode body, String field, String value) {
    return value.isEmpty() ? body : body.put(field, value);
  }

  static String withQuery(String path, String parameter) {
    return path + (path.contains("?") ? "&" : "?") + parameter;
  }

  /** Returns a name after checking that it is a safe segment of a path. */
  static String segment(String what, String name) {
    if (!name.matches("[A-Za-z0-9_-]{1,80}")) {
      throw new IllegalArgumentException(
          "'" + name + "' is not a valid " + what + "; use 1 to 80 of A-Z a-z 0-9 _ -");
    }
    return name;
  }
}
