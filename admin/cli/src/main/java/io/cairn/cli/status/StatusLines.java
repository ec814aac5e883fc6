package io.cairn.cli.status;

import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.cli.terminal.Colours;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import io.cairn.process.HostPort;
import io.cairn.process.text.VisibleText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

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
    ClusterInfo cluster = status.cluster();
    ClusterInfo.Leader leader = cluster.leader();
    String leads = leader != null ? "leader " + leader.id() : look.paint(Colours.RED, "NO LEADER");
    lines.add(
        "cluster "
            + name(cluster.clusterId())
            + "  "
            + leads
            + "  term "
            + cluster.term()
            + format(cluster)
            + "  "
            + Words.clock(look.now().toEpochMilli()));
  }

  /**
   * Returns a note if the cluster does not use the newest format level yet, and otherwise the
   * release. The format level is the version of the data formats that the cluster uses. It stays
   * below the newest level while a coordinator or an agent runs an older version of Cairn.
   */
  private String format(ClusterInfo cluster) {
    int level = cluster.formatLevel();
    int newest = cluster.newestFormatLevel();
    return level < newest ? "  format " + level + " of " + newest : release();
  }

  private String release() {
    Set<String> releases = new TreeSet<>(status.agentReleases().values());
    status.members().forEach(member -> releases.add(member.release()));
    releases.remove("");
    if (releases.size() > 1) {
      return "  mixed releases";
    }
    return releases.isEmpty() ? "" : "  " + VisibleText.of(releases.iterator().next());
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
            "+SESSION",
            "+RELEASE");
    if (status.members().isEmpty()) {
      for (ClusterInfo.Member m : status.cluster().members()) {
        table.row(
            m.id(),
            m.leader() ? "LEADER" : "",
            "not asked",
            "",
            "",
            "",
            "",
            m.admin(),
            m.raft(),
            m.session(),
            "");
      }
    }
    for (MemberHealth m : status.members()) {
      boolean unreachable = m.verdict().equals("UNREACHABLE");
      table.row(
          m.id(),
          unreachable ? "" : m.role(),
          m.verdict(),
          unreachable ? "" : m.lastLogIndex(),
          unreachable ? "" : m.appliedIndex(),
          unreachable ? "" : m.lag(),
          m.stateHash(),
          m.admin(),
          m.raft(),
          m.session(),
          m.release());
    }
    lines.addAll(table.lines(look));
    lines.add("");
  }

  private void agents() {
    List<AgentInfo> agents = new ArrayList<>(status.cluster().agents());
    if (agents.isEmpty()) {
      lines.add("no agents");
      lines.add("");
      return;
    }
    agents.sort(Comparator.comparing(a -> a.shownState().equals("REGISTERED")));
    int shown = Math.min(agents.size(), rows.agents());
    Table table = new Table("AGENT", "STATE", "SLOTS", "INCARNATION", "ADDRESS", "+RELEASE");
    for (AgentInfo a : agents.subList(0, shown)) {
      table.row(
          a.id(),
          a.shownState(),
          a.usedSlots() + " of " + a.slots(),
          a.incarnation(),
          HostPort.text(a.host(), a.port()),
          status.agentReleases().getOrDefault(a.id(), ""));
    }
    lines.addAll(table.lines(look));
    more(
        agents.subList(shown, agents.size()).stream().map(AgentInfo::shownState).toList(),
        "-o wide shows each");
    lines.add("");
  }

  private void jobs() {
    List<JobInfo> jobs = new ArrayList<>(status.jobs());
    if (jobs.isEmpty()) {
      lines.add("no jobs");
      return;
    }
    Map<Long, ClusterStatus.JobCheckpoints> recent = new TreeMap<>();
    status.recent().forEach(of -> recent.put(of.job().id(), of));
    jobs.sort(
        Comparator.comparing((JobInfo j) -> !StatusReader.isConcerned(j, status.alarms()))
            .thenComparing(j -> !recent.containsKey(j.id())));
    int shown = Math.min(jobs.size(), rows.jobs());
    Table table = jobTable(jobs.subList(0, shown), recent, true);
    lines.addAll(
        (table.fits(look) ? table : jobTable(jobs.subList(0, shown), recent, false)).lines(look));
    more(jobs.subList(shown, jobs.size()).stream().map(JobInfo::state).toList(), "cairn job list");
  }

  /**
   * Builds the table of jobs. If {@code withDurations} is false, the table is narrower, because it
   * omits the checkpoints' durations.
   */
  private Table jobTable(
      List<JobInfo> jobs, Map<Long, ClusterStatus.JobCheckpoints> recent, boolean withDurations) {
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
    for (JobInfo j : jobs) {
      ClusterStatus.JobCheckpoints of = recent.get(j.id());
      table.row(
          j.name(),
          j.state(),
          j.runningTasks() + "/" + j.tasks(),
          of == null ? "" : of.running().map(StatusLines::running).orElse(""),
          of == null
              ? last(j)
              : of.lastCompleted().map(done -> last(done, withDurations)).orElse(last(j)),
          of == null
              ? ""
              : Words.bytes(of.lastCompleted().map(CheckpointInfo::stateBytes).orElse(0L)),
          "job-" + j.id(),
          j.attempt(),
          j.restarts(),
          j.counts().completed(),
          j.counts().aborted(),
          j.checkpointing());
    }
    return table;
  }

  private static String last(JobInfo job) {
    long id = job.lastCompleted();
    return id == 0 ? "none" : "#" + id;
  }

  private String last(CheckpointInfo checkpoint, boolean withDuration) {
    long duration = checkpoint.durationMillis();
    return "#"
        + checkpoint.id()
        + " "
        + look.ago(checkpoint.requestedAt() + duration)
        + (withDuration ? ", took " + Words.millis(duration) : "");
  }

  private static String running(CheckpointInfo checkpoint) {

    return "#"
        + checkpoint.id()
        + " "
        + checkpoint.acks()
        + "/"
        + checkpoint.taskCount()
        + " "
        + Words.millis(checkpoint.durationMillis());
  }

  private void more(List<String> left, String how) {
    if (left.isEmpty()) {
      return;
    }
    Map<String, Integer> states = new TreeMap<>();
    left.forEach(one -> states.merge(one, 1, Integer::sum));
    List<String> counted = new ArrayList<>();
    states.forEach((state, count) -> counted.add(count + " " + state));
    lines.add("and " + String.join(", ", counted) + "; " + how);
  }
}
