package io.cairn.coordinator.state.timeline;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.event.TimelineEvent;
import io.cairn.coordinator.state.failure.Failure;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.LeaderChange;
import io.cairn.coordinator.state.member.MemberChange;
import io.cairn.coordinator.state.member.MemberDirectory;
import io.cairn.coordinator.state.model.AbortTexts;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.CheckpointDigest;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Timeline;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.model.TimelineEntry.Kind;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.rules.Change;
import io.cairn.coordinator.state.rules.agents.KillRules;
import io.cairn.coordinator.state.setting.SettingsChange;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the {@link Transitions} that belong in the {@link Timeline}, and words them. The entries
 * follow from events that the log has anyway, so they cost no entry of their own. The text of an
 * entry continues its subject, which is its job or else its member.
 */
public final class TimelineRules implements Transitions {
  /** A checkpoint is unusually slow if it takes this long, and so many times as long as usual. */
  private static final long SLOW_MILLIS = 2_000;

  private static final int TIMES_SLOWER = 4;

  /** The usual duration is the median of so many checkpoints. */
  private static final int COMPARED = 9;

  /** Of a job without earlier checkpoints, this much is expected. */
  private static final long EXPECTED_MILLIS = 5_000;

  private final Change change;
  private final long nowMillis;
  private final List<TimelineEntry> entries = new ArrayList<>();

  private TimelineRules(Change change, long nowMillis) {
    this.change = change;
    this.nowMillis = nowMillis;
  }

  /** Returns the change of the event at a position of a batch, with its entries in the timeline. */
  public static Change record(Change change, Batch batch, int position) {
    ClusterState after = change.after();
    if (change.event() instanceof CheckpointEvent.Acked
        || !after.hasLevel(RuleLevel.TIMELINE)
        || !change.outcome().isAccepted()
        || change.isProgress()) {
      return change;
    }
    // Before format level 15, the state's own time stands still after a clock has been ahead.
    TimelineRules rules = new TimelineRules(change, batch.wallMillis());
    if (!change.before().hasLevel(RuleLevel.TIMELINE)) {
      rules.inherit(change.before());
    }
    if (after.requests().next() > change.before().requests().next()) {
      CommandEntries.of(change, rules.entry(Kind.COMMAND, "").withWho(batch.requester(position)))
          .ifPresent(rules.entries::add);
    }
    rules.stated();
    rules.compare(change);
    Timeline timeline = after.timeline();
    for (TimelineEntry entry : rules.entries) {
      timeline = timeline.record(entry, after.hasLevel(RuleLevel.CAREFUL_HEALING));
    }
    return rules.entries.isEmpty()
        ? change
        : new Change(
            change.event(), change.outcome(), change.before(), after.withTimeline(timeline));
  }

  /** The timeline begins with what the older histories know. */
  private void inherit(ClusterState state) {
    members(MemberDirectory.EMPTY.withFormat(state.members().format()), state.members());
    state.settings().changes().values().forEach(this::settings);
    for (AgentState agent : state.agents().values()) {
      entries.add(
          TimelineEntry.of(agent.sinceWallMillis(), Kind.AGENT, statusOf(null, agent))
              .withMember(agent.id().value()));
    }
    for (JobState job : state.jobs().values()) {
      for (Failure failure : job.counters().history().groups()) {
        entries.add(
            TimelineEntry.of(
                    failure.last().wallMillis(), Kind.RESTART, "failed because " + failure.reason())
                .about(job));
      }
    }
    entries.removeIf(entry -> entry.lastWallMillis() == 0);
    entries.sort(Comparator.comparingLong(TimelineEntry::lastWallMillis));
  }

  /** Records the events that say themselves what has happened. */
  private void stated() {
    if (change.event() instanceof TimelineEvent.AlarmChanged alarm) {
      Kind kind = alarm.key().isEmpty() ? Kind.AGENT : Kind.ALARM;
      entries.add(
          TimelineEntry.of(nowMillis - alarm.agoMillis(), kind, alarm.text())
              .about(change.after().jobNamed(alarm.job()))
              .with()
              .job(alarm.job())
              .member(alarm.member())
              .alarm(alarm.key())
              .ended(alarm.ended())
              .done());
    } else if (change.event() instanceof OldLogEvent.OldLogFound found) {
      entries.add(entry(Kind.MEMBER, "the log is an old copy: " + found.evidence()));
    } else if (change.event() instanceof AgentEvent.AgentKilled killed) {
      kill(killed.kill());
    }
  }

  private void kill(AgentKill kill) {
    AgentKill known = KillRules.of(change.before(), kill.process());
    if (known != null && known.proven() == kill.proven()) {
      return;
    }
    List<JobState> jobs =
        kill.suspects().stream()
            .map(suspect -> change.after().job(suspect.job()))
            .filter(Objects::nonNull)
            .toList();
    String agent = kill.process().agent().value();
    String text = because(kill.proven() ? kill.cause().what() : "was short of memory", kill.why());
    if (jobs.size() == 1) {
      entries.add(
          entry(Kind.AGENT, "is the suspect, as " + agent + " " + text)
              .withMember(agent)
              .about(jobs.get(0)));
    } else {
      String names = jobs.stream().map(job -> job.spec().name()).collect(Collectors.joining(", "));
      entries.add(
          entry(Kind.AGENT, jobs.isEmpty() ? text : text + "; it ran " + names).withMember(agent));
    }
  }

  @Override
  public void agent(@Nullable AgentState old, AgentState now) {
    if (!(change.event() instanceof AgentEvent.AgentDraining)) {
      entries.add(entry(Kind.AGENT, statusOf(old, now)).withMember(now.id().value()));
    }
  }

  private static String statusOf(@Nullable AgentState old, AgentState now) {
    if (now.status() == AgentStatus.LOST) {
      return now.hasStopped() ? "has stopped" : "was lost";
    }
    if (now.stopping()) {
      return "was told to stop";
    }
    if (old == null) {
      return "joined with " + now.slots() + " slots";
    }
    return old.nonce().equals(now.nonce()) ? "is back" : "was started again";
  }

  @Override
  public void agentRemoved(AgentState agent) {
    entries.add(entry(Kind.AGENT, "was removed").withMember(agent.id().value()));
  }

  @Override
  public void exclusion(AgentState agent, Exclusion exclusion, boolean begun) {
    JobState job = exclusion.job() <= 0 ? null : change.after().job(new JobId(exclusion.job()));
    String who = job == null ? "" : agent.id() + " ";
    String text =
        begun
            ? "is excluded (" + exclusion.symptom().word() + "): " + exclusion.evidence()
            : "is readmitted";
    entries.add(entry(Kind.EXCLUSION, who + text).withMember(agent.id().value()).about(job));
  }

  @Override
  public void members(MemberDirectory old, MemberDirectory now) {
    LeaderChange last = old.lastLeader();
    for (LeaderChange leader :
        now.leaders().entries().tailMap(last == null ? 0 : last.number(), false).values()) {
      // The first use of an expression with + takes milliseconds, which a failover must not lose.
      StringBuilder text = new StringBuilder("leads in term ").append(leader.term());
      if (!leader.cause().isEmpty()) {
        text.append(", after ")
            .append(span(leader.gapMillis()))
            .append(" without a leader: ")
            .append(leader.cause());
      }
      entries.add(
          at(leader.startedWallMillis(), Kind.LEADER, text.toString()).withMember(leader.leader()));
    }
    for (MemberChange one : now.changes().entries().tailMap(old.nextChange(), true).values()) {
      String text = "was " + one.what().name().toLowerCase(Locale.ROOT).replace('_', ' ');
      entries.add(at(one.wallMillis(), Kind.MEMBER, text).withMember(one.id()).withWho(one.who()));
    }
    if (now.format() > old.format()) {
      entries.add(entry(Kind.MEMBER, "the cluster has moved to format level " + now.format()));
    }
  }

  @Override
  public void settings(SettingsChange settings) {
    String values =
        settings.differences().stream()
            .map(one -> one.setting().shown() + "=" + one.to())
            .collect(Collectors.joining(", "));
    entries.add(
        at(settings.wallMillis(), Kind.COMMAND, "set " + values)
            .withWho(settings.who())
            .about(change.after().job(settings.job())));
  }

  @Override
  public void checkpoint(JobState job, CheckpointState checkpoint) {
    JobState before = change.before().job(job.id());
    CheckpointState old = before == null ? null : before.checkpoint(checkpoint.id());
    if (before == null || old == null || !old.status().isUnfinished()) {
      return;
    }
    AbortCause cause = checkpoint.cause();
    long millis = checkpoint.durationMillis();
    if (cause == null && (millis < SLOW_MILLIS || millis < TIMES_SLOWER * usualMillis(before))) {
      return;
    }
    String what =
        cause == null
            ? " was slow, and took " + span(millis)
            : " was aborted, " + AbortTexts.of(cause);
    entries.add(
        entry(Kind.CHECKPOINT, "checkpoint " + checkpoint.id() + what)
            .about(job)
            .withCheckpoint(
                CheckpointDigest.of(
                    before, checkpoint, change.after().hasLevel(SinceLevel.CRITICAL_PATHS))));
  }

  private static long usualMillis(JobState job) {
    long[] recent =
        StreamSupport.stream(job.checkpoints().all().descendingValues().spliterator(), false)
            .filter(CheckpointState::wasCompleted)
            .limit(COMPARED)
            .mapToLong(CheckpointState::durationMillis)
            .sorted()
            .toArray();
    return recent.length == 0 ? EXPECTED_MILLIS : recent[recent.length / 2];
  }

  @Override
  public void job(@Nullable JobState old, JobState now) {
    if (old == null) {
      return;
    }
    if (!upgrade(old, now) && old.specHash() != now.specHash()) {
      rescale(old.spec().graph(), now);
    }
    JobStatus status = now.status();
    if (status.isEnded() || status == JobStatus.HELD) {
      if (status != old.status()) {
        entries.add(
            entry(
                    Kind.JOB,
                    because("is " + status, status == JobStatus.FINISHED ? "" : now.reason()))
                .about(now));
      }
    } else if (now.counters().restarts() > old.counters().restarts()
        || (old.status().hasLiveAttempt() && !status.hasLiveAttempt())) {
      if (old.status() != JobStatus.SALVAGING && !isOnlyReplaced(old, now)) {
        entries.add(
            entry(Kind.RESTART, because("restarts", now.reason()))
                .withMember(agentBehind(old))
                .about(now));
      }
    } else if (status == JobStatus.RUNNING && old.status() == JobStatus.DEPLOYING) {
      entries.add(entry(Kind.JOB, "runs, in attempt " + now.attemptNumber().value()).about(now));
    }
  }

  /**
   * A rescale or an upgrade has its own entry, and leaves the reason of an earlier restart alone.
   */
  private boolean isOnlyReplaced(JobState old, JobState now) {
    return change.after().hasLevel(SinceLevel.OUTCOMES) && !CauseRules.hasNewReason(old, now);
  }

  /** Returns the agent that has gone, or on which the job's code has failed. */
  private String agentBehind(JobState job) {
    Event event = change.event();
    AttemptState attempt = job.attempt();
    if (event instanceof AgentEvent.AgentLost lost) {
      return lost.agent().value();
    } else if (event instanceof AgentEvent.RegisterAgent again) {
      return again.agent().value();
    } else if (event instanceof HealthEvent.TasksEvicted evicted) {
      return evicted.agent().value();
    }
    // A task that has only lost contact with another one has no stack trace.
    return event instanceof JobEvent.TaskStatusUpdate failed
            && !failed.trace().isEmpty()
            && attempt != null
            && failed.task() >= 0
            && failed.task() < attempt.placement().size()
        ? attempt.placement().get(failed.task()).agent().value()
        : "";
  }

  /** Returns whether the job's upgrade has reached another stage. */
  private boolean upgrade(JobState old, JobState now) {
    Upgrade was = old.versions().upgrade();
    Upgrade is = now.versions().upgrade();

    if (is == null
        || is.isBeforeSwitch()
        || (was != null && was.id() == is.id() && was.status() == is.status())) {
      return false;
    }
    String text =
        switch (is.status()) {
          case DONE -> "the new version has proved itself";
          case ROLLED_BACK -> because("the upgrade was rolled back", is.reason());
          default ->
              is.toCut() == null
                  ? "the new version starts"
                  : "returns to version " + is.request().step().returnsTo();
        };
    entries.add(entry(Kind.UPGRADE, text).withWho(is.request().who()).about(now));
    return true;
  }

  private void rescale(JobGraph old, JobState now) {
    List<String> changes = new ArrayList<>();
    for (OperatorNode is : now.spec().graph().operators()) {
      OperatorNode was = old.operator(is.id());
      if (was != null && was.parallelism() != is.parallelism()) {
        changes.add(is.id() + " from " + was.parallelism() + " to " + is.parallelism());
      }
    }
    if (!changes.isEmpty()) {
      entries.add(entry(Kind.RESCALE, "is rescaled: " + String.join(", ", changes)).about(now));
    }
  }

  private TimelineEntry entry(Kind kind, String text) {
    return TimelineEntry.of(nowMillis, kind, text);
  }

  /** Returns an entry for a line of another history, whose own time counts if it is inherited. */
  private TimelineEntry at(long wallMillis, Kind kind, String text) {
    return TimelineEntry.of(
        change.before().hasLevel(RuleLevel.TIMELINE) ? nowMillis : wallMillis, kind, text);
  }

  private static String because(String what, String why) {
    return why.isEmpty() ? what : what + ": " + why;
  }

  private static String span(long millis) {
    StringBuilder text = new StringBuilder();
    if (millis < 1_000) {
      return text.append(millis).append(" ms").toString();
    }
    return (millis < 120_000
            ? text.append(millis / 1_000).append('.').append(millis % 1_000 / 100).append(" s")
            : text.append(millis / 60_000).append(" min"))
        .toString();
  }
}
