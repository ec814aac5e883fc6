package io.cairn.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Something that needs a person's attention, as the coordinators judge it: the same for every
 * command, the dashboard and the metrics.
 *
 * @param told an element of {@code alarms} in the answer of {@code GET health}
 */
record ReportedAlarm(JsonNode told) {
  /** All of an answer, the worst first. */
  static List<ReportedAlarm> of(JsonNode health) {
    List<ReportedAlarm> alarms = new ArrayList<>();
    health.path("alarms").forEach(alarm -> alarms.add(new ReportedAlarm(alarm)));
    return alarms;
  }

  /** What only the one who asks can know: nothing is confirmed. */
  static ReportedAlarm noMajority() {
    return ofCluster("critical", "no-leader", "no majority answers");
  }

  /** The same, though a leader and a majority are up. */
  static ReportedAlarm busy() {
    return ofCluster("warning", "coordinator", "the coordinators are too busy to answer in time");
  }

  private static ReportedAlarm ofCluster(String severity, String kind, String what) {
    ObjectNode told = JsonNodeFactory.instance.objectNode();
    told.put("severity", severity).put("kind", kind).put("subject", "cluster");
    told.putArray("subjects").add("cluster");
    told.put("count", 1).put("what", what).put("why", "").put("detail", "").putNull("since");
    return new ReportedAlarm(told.put("next", "cairn member list"));
  }

  /** Whether users lose something now. */
  boolean isCritical() {
    return text("severity").equals("critical");
  }

  String subject() {
    return text("subject");
  }

  /** What is wrong and why, in one line. */
  String what() {
    return text("why").isEmpty() ? text("what") : text("what") + ": " + text("why");
  }

  /** Whether its cause is a server's error, which matters more than its age and its next step. */
  boolean isAboutServer() {
    return text("kind").equals("output-waits") || text("kind").equals("input-unreachable");
  }

  /** What is wrong, without the cause. */
  String headline() {
    return text("what");
  }

  String why() {
    return text("why");
  }

  /** All that is known of the cause; empty when it is in {@link #what}. */
  String detail() {
    return text("detail");
  }

  String next() {
    return text("next");
  }

  /** Milliseconds since 1970; 0: the cluster does not know. */
  long since() {
    return told.path("since").asLong(0);
  }

  /** Whether it is about this job, agent or coordinator. */
  boolean concerns(String name) {
    for (JsonNode subject : told.path("subjects")) {
      if (subject.asText().equals(name)) {
        return true;
      }
    }
    return false;
  }

  private String text(String field) {
    return told.path(field).asText("");
  }

  /** For programs; its keys are documented in docs/cli.md. */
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
    json.set("subjects", told.path("subjects"));
    json.put("count", told.path("count").asInt());
    json.put("detail", detail());
    json.put("next", next());
    return json;
  }
}
