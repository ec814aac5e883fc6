package io.cairn.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.terminal.Colours;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import io.cairn.process.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Renders the status of a cluster as text that fits on one screen. This class has no side effects.
 */
final class StatusLines {
  private static final int SHORT_ID = 8;

  private final ClusterStatus status;
  private final Rows rows;
  private final Look look;
  private final List<String> lines = new ArrayList<>();

  private StatusLines(ClusterStatus status, Look look) {
    this.status = status;
    this.look = look;
    this.rows = Rows.of(status, look);
  }

  static List<String> of(ClusterStatus status, Look look) {
    StatusLines drawn = new StatusLines(status, look);
    drawn.head();
    drawn.lines.addAll(AlarmLines.of(status, drawn.rows.alarms(), look));
    drawn.lines.add("");
    drawn.members();
    drawn.agents();
    drawn.jobs();
    return drawn.lines;
  }

  private void head() {
    JsonNode cluster = status.cluster();
    JsonNode leader = cluster.path("leader");
    String leads =
        leader.isObject()
            ? "leader " + leader.path("id").asText()
            : look.paint(Colours.RED, "NO LEADER");
    lines.add(
        "cluster "
            + name(cluster.path("clusterId").asText())
            + "  "
            + leads
            + "  term "
            + cluster.path("term").asLong()
            + format(cluster)
            + "  "
            + Words.clock(look.now().toEpochMilli()));
  }

  /**
   * Returns a note if the cluster does not use the newest format level yet, and otherwise an empty
   * string. The format level is the version of the data formats that the cluster uses. It stays
   * below the newest level while a coordinator or an agent runs an older version of Cairn.
   */
  private static String format(JsonNode cluster) {
    int level = cluster.path("formatLevel").asInt();
    int newest = cluster.path("newestFormatLevel").asInt();
    return level < newest ? "  format " + level + " of " + newest : "";
  }

  /**
   * Shortens a cluster id, unless the user gave {@code -o wide}. The first characters are enough to
   * tell clusters apart.
   */
  private String name(String clusterId) {
    boolean cut = !look.wide() && clusterId.length() > SHORT_ID;
    return cut ? clusterId.substring(0, SHORT_ID) : clusterId;
  }

  private void members() {
    Table table =
        new Table(
            "COORDINATOR",
            "ROLE",
            "STATE",
            "LOG",
            "APPLIED",
            "LAG",
            "STATE HASH",
            "+ADMIN",
            "+RAFT",
            "+SESSION");
    if (status.members().isEmpty()) {
      for (JsonNode m : status.cluster().path("members")) {
        table.row(
            m.path("id").asText(),
            m.path("leader").asBoolean() ? "LEADER" : "",
            "not asked",
            "",
            "",
            "",
            "",
            m.path("admin").asText(),
            m.path("raft").asText(),
            m.path("session").asText());
      }
    }
    for (JsonNode m : status.members()) {
      boolean unreachable = m.path("verdict").asText().equals("UNREACHABLE");
      table.row(
          m.path("id").asText(),
          unreachable ? "" : m.path("role").asText(),
          m.path("verdict").asText(),
          unreachable ? "" : m.path("lastLogIndex").asLong(),
          unreachable ? "" : m.path("appliedIndex").asLong(),
          unreachable ? "" : m.path("lag").asLong(),
          m.path("stateHash").asText(),
          m.path("admin").asText(),
          m.path("raft").asText(),
          m.path("session").asText());
    }
    lines.addAll(table.lines(look));
    lines.add("");
  }

  private void agents() {
    List<JsonNode> agents = new ArrayList<>();
    status.cluster().path("agents").forEach(agents::add);
    if (agents.isEmpty()) {
      lines.add("no agents");
      lines.add("");
      return;
    }
    agents.sort(Comparator.comparing(a -> a.path("state").asText().equals("REGISTERED")));
    int shown = Math.min(agents.size(), rows.agents());
    Table table = new Table("AGENT", "STATE", "SLOTS", "INCARNATION", "ADDRESS");
    for (JsonNode a : agents.subList(0, shown)) {
      table.row(
          a.path("id").asText(),
          a.path("state").asText(),
          a.path("usedSlots").asInt() + " of " + a.path("slots").asInt(),
          a.path("incarnation").asLong(),
          HostPort.text(a.path("host").asText(), a.path("port").asInt()));
    }
    lines.addAll(table.lines(look));
    more(agents.subList(shown, agents.size()), "-o wide shows each");
    lines.add("");
  }

  private void jobs() {
    List<JsonNode> jobs = new ArrayList<>();
    status.jobs().forEach(jobs::add);
    if (jobs.isEmpty()) {
      lines.add("no jobs");
      return;
    }
    Map<Long, ClusterStatus.JobCheckpoints> recent = new TreeMap<>();
    status.recent().forEach(of -> recent.put(of.job().path("id").asLong(), of));
    jobs.sort(
        Comparator.comparing((JsonNode j) -> !StatusReader.isConcerned(j, status.alarms()))
            .thenComparing(j -> !recent.containsKey(j.path("id").asLong())));
    int shown = Math.min(jobs.size(), rows.jobs());
    Table table = jobTable(jobs.subList(0, shown), recent, true);
    lines.addAll(
        (table.fits(look) ? table : jobTable(jobs.subList(0, shown), recent, false)).lines(look));
    more(jobs.subList(shown, jobs.size()), "cairn job list");
  }

  /**
   * Builds the table of jobs. If {@code withDurations} is false, the table is narrower, because it
   * omits the checkpoints' durations.
   */
  private Table jobTable(
      List<JsonNode> jobs, Map<Long, ClusterStatus.JobCheckpoints> recent, boolean withDurations) {
    Table table =
        new Table(
            "JOB",
            "STATE",
            "TASKS",
            "IN PROGRESS",
            "LAST CHECKPOINT",
            "+STATE SIZE",
            "+ID",
            "+ATTEMPT",
            "+RESTARTS",
            "+COMPLETED",
            "+ABORTED",
            "+CHECKPOINTING");
    for (JsonNode j : jobs) {
      ClusterStatus.JobCheckpoints of = recent.get(j.path("id").asLong());
      table.row(
          j.path("name").asText(),
          j.path("state").asText(),
          j.path("runningTasks").asInt() + "/" + j.path("tasks").asInt(),
          of == null ? "" : running(of.running()),
          of == null ? last(j) : last(of.lastCompleted(), j, withDurations),
          of == null ? "" : Words.bytes(of.lastCompleted().path("stateBytes").asLong()),
          "job-" + j.path("id").asLong(),
          j.path("attempt").asLong(),
          j.path("restarts").asLong(),
          j.path("counts").path("completed").asLong(),
          j.path("counts").path("aborted").asLong(),
          j.path("checkpointing").asText());
    }
    return table;
  }

  private static String last(JsonNode job) {
    long id = job.path("lastCompleted").asLong();
    return id == 0 ? "none" : "#" + id;
  }

  private String last(JsonNode checkpoint, JsonNode job, boolean withDuration) {
    if (checkpoint.isMissingNode()) {
      return last(job);
    }
    long duration = checkpoint.path("durationMillis").asLong();
    return "#"
        + checkpoint.path("id").asLong()
        + " "
        + look.ago(checkpoint.path("requestedAt").asLong() + duration)
        + (withDuration ? ", took " + Words.millis(duration) : "");
  }

  private static String running(JsonNode checkpoint) {
    if (checkpoint.isMissingNode()) {
      return "";
    }
    return "#"
        + checkpoint.path("id").asLong()
        + " "
        + checkpoint.path("acks").asInt()
        + "/"
        + checkpoint.path("taskCount").asInt()
        + " "
        + Words.millis(checkpoint.path("durationMillis").asLong());
  }

  private void more(List<JsonNode> left, String how) {
    if (left.isEmpty()) {
      return;
    }
    Map<String, Integer> states = new TreeMap<>();
    left.forEach(one -> states.merge(one.path("state").asText(), 1, Integer::sum));
    List<String> counted = new ArrayList<>();
    states.forEach((state, count) -> counted.add(count + " " + state));
    lines.add("and " + String.join(", ", counted) + "; " + how);
  }
}
