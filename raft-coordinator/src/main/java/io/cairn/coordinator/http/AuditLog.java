package io.cairn.coordinator.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.process.security.Principal;
import io.cairn.process.text.UrlPasswords;
import io.cairn.process.text.VisibleText;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Writes one line of JSON for each request that asks for a change or for the users' data. The line
 * says who asked, when, from where, and with which result. Every coordinator that handles or
 * forwards the request writes its own line. This class is thread-safe.
 */
public final class AuditLog {
  /**
   * The maximum number of characters that are logged from a request's body. The rest is cut off.
   */
  public static final int MAX_BODY = 4_096;

  private static final String ARGUMENTS = "arguments";
  private static final String NOT_KEPT = "…";

  /** The fields that say where a user has looked. None of them holds a key or a value. */
  private static final List<String> PLACE =
      List.of(
          "jobId",
          "job",
          "operator",
          "instance",
          "checkpoint",
          "savepoint",
          "tap",
          "rate",
          "forMillis",
          "limit");

  private static final ObjectMapper JSON = new ObjectMapper();

  private final String selfId;
  private final Supplier<Leadership> leadership;
  private final Consumer<String> lines;

  public AuditLog(String selfId, Supplier<Leadership> leadership, Consumer<String> lines) {
    this.selfId = selfId;
    this.leadership = leadership;
    this.lines = lines;
  }

  /** Records a request, and what a viewer would see of its reply. */
  public void answered(Call call, Reply reply, long tookMillis) {
    JsonNode body = parse(call.body());
    ObjectNode line = begin(call, call.path(), body, reply);
    String shown = Audience.VIEWER.shown(reply).body();
    JsonNode answer = parse(shown);
    if (reply.status() >= 400) {
      line.put("code", answer.path("code").asText(""));
      line.put("detail", answer.path("detail").asText(""));
    } else {
      line.set("answer", bounded(answer, shown));
    }
    end(line, tookMillis, request(body, call.body()));
  }

  /**
   * Records a request for state or records. The line says where the user has looked, but has no key
   * and no value. It has no query and no {@code detail} either, because they may quote a key.
   * Reading a tap gets a line only if records were delivered or the request was refused.
   */
  public void inspected(Call call, Reply reply, long tookMillis) {
    JsonNode body = parse(call.body());
    JsonNode answer = parse(reply.body());
    ObjectNode line = begin(call, call.path().replaceFirst("(?s)\\?.*", ""), body, reply);
    if (reply.status() >= 400) {
      line.put("code", answer.path("code").asText(""));
    } else if (answer.has("checksum") && body.has("request")) {
      return; // A job's client polls many times a second. Only its fetch of the result is logged.
    } else if (answer.has("entries")) {
      int records = 0;
      for (JsonNode entry : answer.path("entries")) {
        records += entry.has("task") ? 1 : 0;
      }
      if (records == 0) {
        return;
      }
      line.set("answer", place(answer).put("records", records));
    } else {
      line.set("answer", place(answer));
    }
    end(line, tookMillis, place(body));
  }

  private static ObjectNode place(JsonNode json) {
    ObjectNode place = JSON.createObjectNode();
    for (String field : PLACE) {
      JsonNode value = json.path(field);
      if (value.isTextual()) {
        place.put(field, cut(value.asText()));
      } else if (value.isNumber()) {
        place.set(field, value);
      }
    }
    return place;
  }

  private ObjectNode begin(Call call, String path, JsonNode body, Reply reply) {
    ObjectNode line = JSON.createObjectNode();
    line.put("at", Instant.now().toString());
    line.put("node", selfId);
    line.put("term", leadership.get().currentTerm());
    String who = body.path("who").asText("");
    Principal principal = call.caller().principal();
    if (principal.isKnown()) {
      line.put("who", principal.name());
      line.put("role", principal.grant().word());
      if (!who.isEmpty() && !who.equals(principal.name())) {
        line.put("claimed", cut(who));
      }
    } else {
      line.put("who", who.isEmpty() ? call.caller().who() : who);
    }
    line.put("from", call.caller().address());
    if (!call.caller().via().isEmpty()) {
      line.put("via", call.caller().via());
    }
    line.put("method", call.method());
    line.put("path", cut(path));
    line.put("requestId", cut(body.path("requestId").asText("")));
    line.put("status", reply.status());
    return line;
  }

  private void end(ObjectNode line, long tookMillis, JsonNode request) {
    line.put("millis", tookMillis);
    line.set("request", request);
    lines.accept(VisibleText.json(UrlPasswords.hide(line.toString())));
  }

  /**
   * Returns the request body for the log. The values of job arguments are left out, because they
   * may be secrets. A body that is not JSON is left out for the same reason.
   */
  private static JsonNode request(JsonNode body, String text) {
    if (!body.isObject()) {
      String what = text.isEmpty() ? "" : text.length() + " characters, no JSON object";
      return JSON.getNodeFactory().textNode(what);
    }
    ObjectNode shown = body.deepCopy();
    if (body.has(ARGUMENTS)) {
      ObjectNode names = shown.putObject(ARGUMENTS);
      body.path(ARGUMENTS).fieldNames().forEachRemaining(name -> names.put(name, NOT_KEPT));
    }
    return bounded(shown, shown.toString());
  }

  private static JsonNode bounded(JsonNode parsed, String text) {
    return parsed.isObject() && text.length() <= MAX_BODY
        ? parsed
        : JSON.getNodeFactory().textNode(cut(UrlPasswords.hide(text)));
  }

  private static String cut(String text) {
    return text.length() <= MAX_BODY ? text : text.substring(0, MAX_BODY) + "…";
  }

  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException none) {
      return JSON.missingNode();
    }
  }
}
