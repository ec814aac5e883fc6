package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Invariants.same;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.OldLog;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.value.AttemptTask;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the transitions of each machine by comparing states, without asking the rules. */
final class TransitionLog {
  private final Map<String, Integer> counts = new TreeMap<>();
  private final Map<String, Integer> accepted = new TreeMap<>();
  private final Map<Integer, Integer> levels = new TreeMap<>();

  /** Returns the names of all kinds of events. */
  static Set<String> allEvents() {
    return kindsOf(Event.class).collect(Collectors.toCollection(TreeSet::new));
  }

  private static Stream<String> kindsOf(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(TransitionLog::kindsOf)
        : Stream.of(type.getSimpleName());
  }

  /** Returns how often each kind of event was accepted. */
  Map<String, Integer> accepted() {
    return accepted;
  }

  /** Returns how many events were applied at each format level. */
  Map<Integer, Integer> levels() {
    return levels;
  }

  Map<String, Integer> counts() {
    return counts;
  }

  /** Adds what another walk has counted. */
  synchronized void add(TransitionLog other) {
    other.counts.forEach((transition, count) -> counts.merge(transition, count, Integer::sum));
    other.accepted.forEach((event, count) -> accepted.merge(event, count, Integer::sum));
    other.levels.forEach((level, count) -> levels.merge(level, count, Integer::sum));
  }

  /** Counts a step that has applied one event. */
  void observe(ClusterState before, Event event, Step step) {
    ClusterState after = step.next();
    levels.merge(before.members().format(), 1, Integer::sum);
    if (step.outcomes().get(0).isAccepted()) {
      accepted.merge(event.getClass().getSimpleName(), 1, Integer::sum);
    }
    if (!recovery(before).equals(recovery(after))) {
      count("log", recovery(before), recovery(after));
    }
    if (!OldLogInvariants.rewritesJobs(event)) {
      observeCluster(before, after);
    }
  }

  private static String recovery(ClusterState state) {
    OldLog old = state.oldLog();
    return old == null ? "TRUSTED" : old.caughtUp() ? "CAUGHT_UP" : "ADOPTING";
  }

  private void observeCluster(ClusterState before, ClusterState after) {
    for (AgentState old : before.agents().values()) {
      if (after.agent(old.id()) == null) {
        count("agent", old.shownStatus(), "-");
      }
    }
    for (AgentState agent : after.agents().values()) {
      AgentState old = before.agent(agent.id());
      String fresh = old == null || old.incarnation().equals(agent.incarnation()) ? "" : "+";
      if (old == null || old.shownStatus() != agent.shownStatus() || !fresh.isEmpty()) {
        count("agent", old == null ? null : old.shownStatus(), agent.shownStatus() + fresh);
      }
    }
    for (JobState job : after.jobs().values()) {
      JobState old = before.job(job.id());
      if (!same(old, job)) {
        observeJob(old, job);
      }
    }
  }

  private void observeJob(@Nullable JobState old, JobState job) {
    boolean newAttempt = old != null && !old.attemptNumber().equals(job.attemptNumber());
    if (old != null) {
      observePolicy(old, job);
      observeScale(old, job);
      observeHold(old, job);
      observeUpgrade(old.versions().upgrade(), job.versions().upgrade());
    } else if (job.savepoints().origin() != null) {
      boolean leaves = job.savepoints().origin().leavesTransactions();
      count("origin", null, leaves ? "LEAVES_TRANSACTIONS" : "COMMITS");
    }
    boolean redeployed = newAttempt && job.status() == JobStatus.DEPLOYING;
    if (old == null || old.status() != job.status() || redeployed) {
      count("job", old == null ? null : old.status(), job.status().toString());
    }
    AttemptState attempt = job.attempt();
    AttemptState oldAttempt = old == null ? null : old.attempt();
    if (attempt != null && !same(attempt, oldAttempt)) {
      boolean known = oldAttempt != null && !newAttempt;
      if (!known || oldAttempt.status() != attempt.status()) {
        count("attempt", known ? oldAttempt.status() : null, attempt.status().toString());
      }
      attempt.tasks().values().forEach(task -> observeSink(known ? oldAttempt : null, task));
    }
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      CheckpointState was = old == null ? null : old.checkpoint(checkpoint.id());
      if (was != null && was.salvage().isEmpty() && !checkpoint.salvage().isEmpty()) {
        boolean failed = job.reason().contains(" failed: ");
        count("salvage", null, failed ? "WAITING after a failure" : "WAITING");
      }
      if (!same(was, checkpoint) && (was == null || was.status() != checkpoint.status())) {
        if (checkpoint.kind().isSavepoint()) {
          count(checkpoint.kind().toString(), null, checkpoint.status().toString());
        }
        String reason =
            checkpoint.status() == CheckpointStatus.ABORTED ? " " + checkpoint.abort() : "";
        if (!checkpoint.salvage().isEmpty() && checkpoint.durationMillis() > 0) {
          String end = checkpoint.wasCompleted() ? "COMPLETED" : "ABORTED";
          if (was != null && was.status().isUnfinished()) {
            count("salvage", "WAITING", end);
          }
        }
        count("checkpoint", was == null ? null : was.status(), checkpoint.status() + reason);
      }
    }
  }

  private void observeUpgrade(@Nullable Upgrade was, @Nullable Upgrade now) {
    UpgradeStatus from = was == null || now == null || was.id() != now.id() ? null : was.status();
    if (now != null && from != now.status()) {
      count("upgrade", from, now.status().toString());
    }
  }

  private void observeHold(JobState old, JobState job) {
    String was = old.status() == JobStatus.HELD ? "HELD" : null;
    if (was == null && job.status() == JobStatus.HELD) {
      count("hold", null, "HELD");
    }
    if (job.newestCompleted().compareTo(old.newestCompleted()) < 0) {
      count("hold", was, "BACK");
    }
  }

  private void observeScale(JobState old, JobState job) {
    String was = stage(old.scale());
    String now = stage(job.scale());
    if (!was.equals(now)) {
      boolean back = was.equals("UNPROVEN") && !old.spec().graph().equals(job.spec().graph());
      count("scale", was, back ? "TAKEN_BACK" : now);
    }
  }

  private static String stage(JobScale scale) {
    return scale.unproven() ? "UNPROVEN" : scale.wish() != null ? "WAITING" : "NONE";
  }

  private void observePolicy(JobState old, JobState job) {
    CheckpointSchedule.Mode was = old.schedule().mode();
    if (was != job.schedule().mode()) {
      count("checkpointing", was, job.schedule().mode().toString());
    }
    int before = old.attempt() == null ? 0 : old.attempt().checkpointFailures();
    int after = job.attempt() == null ? 0 : job.attempt().checkpointFailures();
    if (before != after) {
      boolean fails = job.attempt() != null && !job.attempt().status().isLive();
      String to = fails ? "FAILOVER" : "COUNTED";
      count("failures", before == 0 ? "NONE" : "COUNTED", after == 0 ? "NONE" : to);
    }
    for (CheckpointState open : job.unfinished()) {
      if (!old.checkpoints().all().contains(open.id())) {
        boolean full =
            open.kind() == CheckpointKind.MANUAL
                && open.base().isNone()
                && !job.newestCompleted().isNone();
        int others = old.unfinished().size();
        count("request", open.kind(), full ? "FULL" : others == 0 ? "ALONE" : "CONCURRENT");
      }
    }
  }

  private void observeSink(@Nullable AttemptState before, AttemptTask task) {
    AttemptTask old = before == null ? null : before.tasks().get(task.task());
    if (!task.committed().isNone() && (old == null || !old.committed().equals(task.committed()))) {
      counts.merge("sink TO_COMMIT->COMMITTED", 1, Integer::sum);
    }
  }

  private void count(String machine, @Nullable Object from, String to) {
    counts.merge(
        machine + " " + Objects.requireNonNullElse(from, "-") + "->" + to, 1, Integer::sum);
  }
}
