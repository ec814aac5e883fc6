package io.cairn.cli.changes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.CheckInfo;
import io.cairn.admin.answer.FailureInfo;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.OperatorCheck;
import io.cairn.admin.answer.VersionsInfo;
import io.cairn.cli.wanted.JobVersion;
import io.cairn.cli.wanted.PlannedGraphs;
import io.cairn.cli.wanted.WantedParallelism;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The job and the version of a rollback, with the steps that both ways back have in common. */
final class RollbackTarget {
  /** How long the sinks get to deliver the first output of the version that has returned. */
  private static final Duration DELIVERY = Duration.ofSeconds(30);

  /** The same time, if a server may be down. */
  private static final Duration UNLIKELY_DELIVERY = Duration.ofSeconds(3);

  /** How a sink has failed, and whether it had delivered the restored output before. */
  record SinkFailure(String text, boolean hadDelivered) {}

  private final ChangeSteps steps;
  private final JobInfo job;
  private final VersionsInfo.Previous version;
  private final boolean safeChanges;

  /** The check of the present version, or null as long as it has not been needed. */
  private @Nullable List<OperatorCheck> present;

  private boolean outage;

  RollbackTarget(
      ChangeSteps steps, JobInfo job, VersionsInfo.Previous version, boolean safeChanges) {
    this.steps = steps;
    this.job = job;
    this.version = version;
    this.safeChanges = safeChanges;
  }

  ChangeSteps steps() {
    return steps;
  }

  /** Returns the job as it was when the rollback began. */
  JobInfo job() {
    return job;
  }

  VersionsInfo.Previous version() {
    return version;
  }

  /** See {@link VersionsInfo#safeChanges}. */
  boolean safeChanges() {
    return safeChanges;
  }

  /** Returns whether a check has found a sink that neither version can use. */
  boolean hasOutage() {
    return outage;
  }

  void announce(boolean dryRun, String how) {
    steps.say(
        List.of(
            "%s: %sroll back to version %d %s"
                .formatted(job.name(), dryRun ? "would " : "", version.version(), how)));
  }

  /**
   * Returns the operators that have failed a check, except for each sink that fails the check of
   * the present version in the same way. Its server is then at fault, which is no reason to keep a
   * bad version running.
   */
  List<String> failures(CheckInfo found) throws InterruptedException {
    List<String> failed = new ArrayList<>(found.failed());
    for (OperatorCheck one : found.operators()) {
      if (safeChanges
          && failed.contains(one.operator())
          && version.sinks().contains(one.operator())
          && present().contains(one)) {
        failed.remove(one.operator());
        outage = true;
      }
    }
    return failed;
  }

  /** Shows a check, and ends the command if it has {@link #failures}. */
  void requirePassed(CheckInfo found, ObjectNode result) throws InterruptedException {
    List<String> failed = failures(found);
    steps.requirePassed(found, failed, result);
    steps.warn(
        found.failed().stream()
            .map(
                sink ->
                    sink + " has the same trouble in the present version, so the rollback goes on")
            .toList(),
        result);
  }

  private List<OperatorCheck> present() throws InterruptedException {
    if (present == null) {
      JobVersion now = JobVersion.of(steps.client().job(job.id()).definition());
      try {
        GraphInfo graph =
            new WantedParallelism(new TreeMap<>(), OptionalInt.empty(), job.parallelism())
                .applyTo(new PlannedGraphs(steps.client()).of(now));
        present =
            steps
                .client()
                .check(new JobRequest(job.name(), now.code(), graph, Map.of(), Restore.CONTINUE))
                .operators();
      } catch (AdminException e) {
        if (!e.isRefusal()) {
          throw e;
        }
        present = List.of(); // The present version no longer loads, so it excuses nothing.
      }
    }
    return present;
  }

  /**
   * Watches the sinks of a job that has just been rolled back. They deliver only after the
   * probation. Returns the failure of one of them, or null.
   *
   * @param checked whether the check has had to reach their servers
   */
  @Nullable SinkFailure deliveryFailure(JobInfo back, boolean checked) throws InterruptedException {
    JobClient client = steps.client().job(back.id());
    Map<String, Long> committed = new TreeMap<>();
    JobInfo now =
        steps
            .watch()
            .atMost(
                back.id(),
                checked && !outage ? DELIVERY : UNLIKELY_DELIVERY,
                seen -> {
                  client
                      .versions()
                      .committed()
                      .forEach((sink, id) -> committed.merge(sink, id, Math::max));
                  return seen.hasEnded()
                      || sinkFailure(seen, back.attempt()).isPresent()
                      || committed.values().stream().allMatch(id -> id >= back.lastCompleted());
                });
    FailureInfo failure = sinkFailure(now, back.attempt()).orElse(null);
    if (failure != null) {
      return new SinkFailure(
          failure.operator() + " failed: " + failure.reason(),
          committed.getOrDefault(failure.operator(), 0L) > 0);
    }
    committed.values().removeIf(id -> id >= back.lastCompleted());
    steps.say(
        committed.keySet().stream()
            .map(
                sink ->
                    sink
                        + " has not delivered its output yet; see 'cairn job show "
                        + job.name()
                        + "'")
            .toList());
    return null;
  }

  /** Returns how a sink of the previous version has failed in this attempt or a later one. */
  private Optional<FailureInfo> sinkFailure(JobInfo now, long attempt) {
    return now.failures().stream()
        .filter(
            each ->
                version.sinks().contains(each.operator())
                    && each.occurrences().get(0).attempt() >= attempt)
        .findFirst();
  }
}
