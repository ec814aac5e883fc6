package io.cairn.cli.status;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.answer.AlarmInfo;
import io.cairn.admin.answer.HealthInfo;
import java.util.List;
import java.util.Objects;

/**
 * An alarm that the coordinators have raised. The commands, the dashboard and the metrics all show
 * the same alarms.
 */
record ReportedAlarm(AlarmInfo alarm) {
  /** Returns all alarms of a health check, the most severe first. */
  static List<ReportedAlarm> of(HealthInfo health) {
    return health.alarms().stream().map(ReportedAlarm::new).toList();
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
    return new ReportedAlarm(
        new AlarmInfo(
            severity,
            kind,
            "cluster",
            List.of("cluster"),
            1,
            what,
            "",
            "",
            null,
            "cairn member list"));
  }

  /** Returns whether the problem affects users now. */
  boolean isCritical() {
    return alarm.critical();
  }

  String subject() {
    return alarm.subject();
  }

  /** Returns the problem and its cause in one line. */
  String what() {
    return alarm.why().isEmpty() ? alarm.what() : alarm.what() + ": " + alarm.why();
  }

  /**
   * Returns further details of the cause, or an empty string if {@link #what} already says
   * everything.
   */
  String detail() {
    return alarm.detail();
  }

  String next() {
    return alarm.next();
  }

  /**
   * Returns when the problem began, in milliseconds since 1970, or 0 if the cluster does not know.
   */
  long since() {
    return Objects.requireNonNullElse(alarm.since(), 0L);
  }

  /** Returns whether the alarm is about the job, agent or coordinator with this name. */
  boolean concerns(String name) {
    return alarm.subjects().contains(name);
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
    json.put("kind", alarm.kind());
    alarm.subjects().forEach(json.putArray("subjects")::add);
    json.put("count", alarm.count());
    json.put("detail", detail());
    json.put("next", next());
    return json;
  }
}
