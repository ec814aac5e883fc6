package io.cairn.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * An alarm that the coordinators have raised. The commands, the dashboard and the metrics all show
 * the same alarms.
 *
 * @param fields an element of {@code alarms} in the response of {@code GET health}
 */
record ReportedAlarm(JsonNode fields) {
  /** Returns all alarms in a response of {@code GET health}, the most severe first. */
  static List<ReportedAlarm> of(JsonNode health) {
    List<ReportedAlarm> alarms = new ArrayList<>();
    health.path("alarms").forEach(alarm -> alarms.add(new ReportedAlarm(alarm)));
    return alarms;
  }

  /**
   * Returns the alarm for a cluster in which no majority of the coordinators responds. The CLI
   * creates this alarm itself, because only the CLI knows that its request has failed for lack of a
   * majority.
   */
  static ReportedAlarm noMajority() {
    return ofCluster("critical", "no-leader", "no majority answers");
  }

  /**
   * Returns the alarm for a cluster that has a leader and a majority, but was too busy to answer a
   * linearizable read in time.
   */
  static ReportedAlarm busy() {
    return ofCluster("warning", "coordinator", "the coordinators are too busy to answer in time");
  }

  private static ReportedAlarm ofCluster(String severity, String kind, String what) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    fields.put("severity", severity).put("kind", kind).put("subject", "cluster");
    fields.putArray("subjects").add("cluster");
    fields.put("count", 1).put("what", what).put("why", "").put("detail", "").putNull("since");
    return new ReportedAlarm(fields.put("next", "cairn member list"));
  }

  /** Returns whether the problem affects users now. */
  boolean isCritical() {
    return text("severity").equals("critical");
  }

  String subject() {
    return text("subject");
  }

  /** Returns the problem and its cause in one line. */
  String what() {
    return text("why").isEmpty() ? text("what") : text("what") + ": " + text("why");
  }

  /**
   * Returns further details of the cause, or an empty string if {@link #what} already says
   * everything.
   */
  String detail() {
    return text("detail");
  }

  String next() {
    return text("next");
  }

  /**
   * Returns when the problem began, in milliseconds since 1970, or 0 if the cluster does not know.
   */
  long since() {
    return fields.path("since").asLong(0);
  }

  /** Returns whether the alarm is about the job, agent or coordinator with this name. */
  boolean concerns(String name) {
    for (JsonNode subject : fields.path("subjects")) {
      if (subject.asText().equals(name)) {
        return true;
      }
    }
    return false;
  }

  private String text(String field) {
    return fields.path(field).asText("");
  }

  /** Returns the alarm as JSON for programs. The keys are documented in docs/cli.md. */
  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("severity", isCritical() ? "bad" : "warning");
    json.put("subject", subject());
    json.put("what", what());
    json.put("where", "");
    if (since() > 0) {
      json.put("since", since());
    } else {
      json.putNull("since");
    }
    json.put("kind", text("kind"));
    json.set("subjects", fields.path("subjects"));
    json.put("count", fields.path("count").asInt());
    json.put("detail", detail());
    json.put("next", next());
    return json;
  }
}
