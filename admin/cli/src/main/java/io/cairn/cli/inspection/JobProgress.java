package io.cairn.cli.inspection;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobFlow;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.ProgressInfo;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the progress of a job's tasks, and renders it as the table of {@code cairn job show}. */
final class JobProgress {
  private JobProgress() {}

  /**
   * Returns a job's progress, or nothing if the job does not run or the cluster does not report it.
   */
  static Optional<ProgressInfo> read(AdminClient client, JobInfo job) throws InterruptedException {
    // A stopping job counts as running here, because it may wait a long time for an external system
    // to accept its last output.
    if (!Set.of("RUNNING", "STOPPING").contains(job.state())) {
      return Optional.empty();
    }
    try {
      return Optional.of(client.job(job.id()).progress());
    } catch (AdminException unknown) {
      // Either the coordinator is too old to report progress, or there is no leader.
      return Optional.empty();
    }
  }

  /** Renders a table with one row for each task that is placed on an agent. */
  static Iterable<String> table(JobInfo job, List<ProgressInfo.Task> progress, Look look) {
    Map<Integer, ProgressInfo.Task> paces = new HashMap<>();
    progress.forEach(task -> paces.put(task.task(), task));

    boolean timed = paces.values().stream().anyMatch(pace -> pace.timeMillis() != null);
    String[] heads = {
      "TASK", "AGENT", "PHASE", "BUSY", "BACKPRESSURE", "RECORDS/S", "INPUT READ", "WATERMARK"
    };
    int columns = paces.isEmpty() ? 3 : timed ? heads.length : heads.length - 1;
    Table table = new Table(Arrays.copyOf(heads, columns));
    for (JobInfo.Task task : job.placement()) {
      Object[] row = Arrays.copyOf(row(task, paces.get(task.task())), columns);
      if (FailureLines.isFailing(job, task)) {
        row[0] = task.name() + " !!";
      }
      table.row(row);
    }
    return table.lines(look);
  }

  /** Renders a table of the sources and sinks of a Flink job. Other jobs get no lines. */
  static List<String> endpoints(ProgressInfo progress, Look look) {
    List<JobFlow.Endpoint> all =
        progress.flow().operators().stream().flatMap(one -> one.endpoints().stream()).toList();
    if (all.isEmpty()) {
      return List.of();
    }
    Table table = new Table("SOURCE OR SINK", "RECORDS SINCE THE LAST START");
    for (JobFlow.Endpoint one : all) {
      String verb = one.sink() ? "written" : "read";
      table.row(one.name(), String.format(Locale.ROOT, "%,d %s", one.records(), verb));
    }
    return Stream.concat(Stream.of(""), table.lines(look).stream()).toList();
  }

  private static Object[] row(JobInfo.Task task, ProgressInfo.@Nullable Task pace) {
    if (pace == null) {
      return new Object[] {task.name(), task.agent(), task.phase(), "", "", "", "", ""};
    }
    return new Object[] {
      task.name(),
      task.agent(),
      task.phase(),
      pace.busyPercent() + " %",
      pace.blockedPercent() + " %",
      records(pace),
      input(pace.input()),
      time(pace.timeMillis())
    };
  }

  /**
   * Formats a task's rate in records per second. For a source, the rate counts the emitted records.
   * For any other task, it counts the records that the task reads.
   */
  private static String records(ProgressInfo.Task pace) {
    double read = pace.readPerSecond();
    double perSecond = read > 0 ? read : pace.emittedPerSecond();
    return String.format(Locale.ROOT, perSecond < 10 ? "%.1f" : "%,.0f", perSecond);
  }

  /**
   * Formats a task's watermark as a time of day in UTC. The date is shown in a line above the
   * table.
   */
  private static String time(@Nullable Long millis) {
    return millis == null
        ? ""
        : Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString().substring(11, 19);
  }

  private static String input(ProgressInfo.@Nullable Input input) {
    if (input == null) {
      return "";
    }
    double read = input.read();
    double all = read + input.left();
    return all == 0 ? "" : (int) Math.floor(100 * read / all) + " %";
  }
}
