package io.cairn.coordinator.app;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.replication.AppliedListener.Applied;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.MemberDirectory;
import io.cairn.coordinator.state.member.MemberState;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.Change;
import io.cairn.coordinator.state.setting.SettingsChange;
import io.cairn.coordinator.state.timeline.Transitions;
import io.cairn.process.history.HistoryLine;
import io.cairn.process.text.PrivateText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a batch of events that was applied from the Raft log into lines for the coordinator's
 * history file. There is one line for each status change of a checkpoint, job or agent. Checkpoint
 * acks get lines too. This class has no side effects.
 */
final class AppliedEvents implements Transitions {
  private final Applied applied;
  private final List<HistoryLine> lines = new ArrayList<>();

  private AppliedEvents(Applied applied) {
    this.applied = applied;
  }

  static List<HistoryLine> of(Applied applied) {
    AppliedEvents events = new AppliedEvents(applied);
    applied.step().changes().forEach(events::add);
    return events.lines;
  }

  private void add(Change change) {
    if (change.event() instanceof CheckpointEvent.Acked acked && change.outcome().isAccepted()) {
      acks(acked, change);
    }
    if (!change.isProgress()) {
      compare(change);
    }
  }

  /** Adds a line with the new acks, and leaves out duplicates and refused acks. */
  private void acks(CheckpointEvent.Acked event, Change change) {
    CheckpointState before = change.before().existing(event.job()).existing(event.checkpoint());
    CheckpointState after = change.after().existing(event.job()).existing(event.checkpoint());
    IntStream tasks = event.acks().stream().mapToInt(Ack::task);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("job", event.job().value());
    fields.put("checkpoint", event.checkpoint().value());
    fields.put(
        "tasks", tasks.filter(task -> after.isAcked(task) && !before.isAcked(task)).toArray());
    add("acks", fields);
  }

  @Override
  public void agent(@Nullable AgentState old, AgentState now) {
    addAgent(now, now.shownStatus().name());
  }

  @Override
  public void agentRemoved(AgentState agent) {
    addAgent(agent, "REMOVED");
  }

  private void addAgent(AgentState agent, String status) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("agent", agent.id().value());
    fields.put("incarnation", agent.incarnation().value());
    fields.put("state", status);
    if (agent.drain() != null) {
      fields.put("who", agent.drain().who());
    }
    add("agent", fields);
  }

  @Override
  public void exclusion(AgentState agent, Exclusion exclusion, boolean begun) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("agent", agent.id().value());
    fields.put("symptom", exclusion.symptom().word());
    fields.put("evidence", exclusion.evidence());
    if (exclusion.job() != Exclusion.ALL_JOBS) {
      fields.put("job", exclusion.job());
    }
    add(begun ? "agent-excluded" : "agent-readmitted", fields);
  }

  @Override
  public void members(MemberDirectory before, MemberDirectory after) {
    for (MemberState member : after.present().values()) {
      if (!member.equals(before.present().get(member.id()))) {
        member(member, "DESCRIBED");
      }
    }
    for (MemberState member : before.present().values()) {
      if (!after.present().contains(member.id())) {
        member(member, "REMOVED");
      }
    }
  }

  private void member(MemberState member, String state) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("member", member.id());
    fields.put("raft", member.raft());
    fields.put("state", state);
    add("member", fields);
  }

  @Override
  public void settings(SettingsChange change) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("job", change.job().value());
    fields.put("who", change.who());
    Map<String, Object> values = new LinkedHashMap<>();
    change.differences().forEach(d -> values.put(d.setting().shown(), d.to()));
    fields.put("settings", values);
    add("settings", fields);
  }

  @Override
  public void job(@Nullable JobState old, JobState job) {
    if (old != null
        && old.status() == job.status()
        && old.attemptNumber().equals(job.attemptNumber())) {
      return;
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("job", job.id().value());
    fields.put("name", job.spec().name());
    fields.put("state", job.status().name());
    fields.put("attempt", job.attemptNumber().value());
    putReason(fields, job.reason());
    add("job", fields);
  }

  @Override
  public void checkpoint(JobState job, CheckpointState checkpoint) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("job", job.id().value());
    fields.put("checkpoint", checkpoint.id().value());
    fields.put("state", checkpoint.status().name());
    if (checkpoint.savepoint() != null) {
      fields.put("savepoint", checkpoint.savepoint().name());
    }
    fields.put("acks", checkpoint.acks());
    fields.put("tasks", checkpoint.taskCount());
    if (!checkpoint.salvage().isEmpty()) {
      fields.put("salvage", PrivateText.plain(checkpoint.salvage()));
    }
    AbortCause cause = checkpoint.cause();
    if (cause != null) {
      putReason(fields, cause.reason().name());
      if (!cause.detail().isEmpty()) {
        fields.put("detail", PrivateText.plain(cause.detail()));
      }
      if (cause.hasTask()) {
        fields.put("task", cause.task());
      }
      if (!cause.who().isEmpty()) {
        fields.put("who", cause.who());
      }
    }
    add("checkpoint", fields);
  }

  private static void putReason(Map<String, Object> fields, String reason) {
    if (!reason.isEmpty()) {
      fields.put("reason", PrivateText.plain(reason));
    }
  }

  private void add(String kind, Map<String, Object> fields) {
    fields.put("term", applied.term().value());
    fields.put("index", applied.index());
    lines.add(new HistoryLine(kind, fields));
  }
}
