package io.cairn.coordinator.admin.commands;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.cairn.admin.answer.Accepted;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.setting.Setting;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP commands that trigger and abort checkpoints, manage savepoints, and change a job's
 * checkpoint settings.
 */
public final class CheckpointingCommands {
  private CheckpointingCommands() {}

  /**
   * Whether a checkpoint uploads only the files that are new since an earlier checkpoint, or all
   * files.
   */
  private enum Mode {
    INCREMENTAL,
    FULL
  }

  private record Trigger(@OptionalField @Nullable Mode mode) {}

  /** Requests a checkpoint. The file docs/architecture.md describes the steps that follow. */
  public static CompletableFuture<Reply> trigger(Command command) {
    String requestId = command.body().requestId();
    boolean full = command.body().as(Trigger.class).mode() == Mode.FULL;
    return command.propose(
        new CheckpointEvent.CheckpointRequest(
            command.job().id(), CheckpointKind.MANUAL, requestId, full, "", ""),
        id -> new Accepted.Checkpoint(id, command.operation()));
  }

  private record Abort(@OptionalField String reason) {}

  public static CompletableFuture<Reply> abort(Command command) {
    Body body = command.body();
    CheckpointId id = new CheckpointId(JobLookup.positive("checkpoint", command.call().segment(3)));
    String why = body.as(Abort.class).reason();
    return command.propose(
        new CheckpointEvent.AbortCheckpoint(
            command.job().id(),
            id,
            AbortReason.PERSON,
            why,
            AbortCause.NO_TASK,
            body.requestId(),
            body.who(),
            false));
  }

  private record Change(@JsonSetter(contentNulls = Nulls.SKIP) Map<String, Long> settings) {}

  /**
   * Changes some of a job's checkpoint settings. The replicated state machine validates the new
   * values together with the job's other settings.
   */
  public static CompletableFuture<Reply> change(Command command) {
    Map<String, Long> named = command.body().as(Change.class).settings();
    if (named.isEmpty()) {
      throw Body.wrong("settings", "should name at least one setting");
    }
    return change(command, command.body(), withJitter(command.job(), settings("settings", named)));
  }

  /** Makes a jitter that equals the job's interval, as by default, follow a new interval. */
  static Map<Setting, Long> withJitter(JobState job, Map<Setting, Long> wanted) {
    Map<Setting, Long> all = new TreeMap<>(wanted);
    Long interval = wanted.get(Setting.INTERVAL_MILLIS);
    if (interval != null
        && job.policy().get(Setting.JITTER_MILLIS) == job.policy().get(Setting.INTERVAL_MILLIS)) {
      all.putIfAbsent(Setting.JITTER_MILLIS, interval);
    }
    return all;
  }

  public static CompletableFuture<Reply> pause(Command command, boolean paused) {
    return change(command, command.body().empty(), Map.of(Setting.PAUSED, paused ? 1L : 0L));
  }

  private static CompletableFuture<Reply> change(
      Command command, Body body, Map<Setting, Long> to) {
    long now = System.currentTimeMillis();
    return command.propose(
        new JobEvent.SettingsChanged(
            body.requestId(), command.job().id(), body.who(), now, new TreeMap<>(to)),
        Accepted.Settings::new);
  }

  /**
   * Parses the map of settings that a request has in the given field. The setting PAUSED is not
   * accepted, because pausing and resuming have their own commands.
   */
  static Map<Setting, Long> settings(String field, Map<String, Long> named) {
    Map<String, Setting> known = new TreeMap<>();
    EnumSet.complementOf(EnumSet.of(Setting.PAUSED)).forEach(one -> known.put(one.shown(), one));
    Map<Setting, Long> values = new EnumMap<>(Setting.class);
    for (Map.Entry<String, Long> each : named.entrySet()) {
      Setting setting = known.get(each.getKey());
      if (setting == null) {
        throw Body.unknown(field + "." + each.getKey(), known.keySet());
      }
      values.put(setting, each.getValue());
    }
    return values;
  }

  private record Savepoint(@OptionalField String name) {}

  public static CompletableFuture<Reply> savepoint(Command command) {
    Body body = command.body();
    String name = body.as(Savepoint.class).name();
    return command.propose(
        new CheckpointEvent.CheckpointRequest(
            command.job().id(),
            CheckpointKind.SAVEPOINT,
            body.requestId(),
            false,
            name,
            body.who()),
        id -> new Accepted.Checkpoint(id, command.operation()));
  }

  public static CompletableFuture<Reply> deleteSavepoint(Command command) {
    Body body = command.body().empty();
    String name = command.call().segment(3);
    JobState job =
        JobLookup.withSavepoint(command.replica().state(), command.call().segment(1), name);
    return command.propose(
        new CheckpointEvent.SavepointDeleted(body.requestId(), job.id(), name, body.who()),
        id -> new Accepted.Checkpoint(id, 0));
  }

  private record Deletion(boolean force) {}

  /** Deletes the checkpoint of an ended job that the path names. */
  public static CompletableFuture<Reply> deleteCheckpoint(Command command) {
    return delete(
        command, new CheckpointId(JobLookup.positive("checkpoint", command.call().segment(3))));
  }

  /** Deletes all checkpoints of an ended job, but not its savepoints. */
  public static CompletableFuture<Reply> deleteCheckpoints(Command command) {
    return delete(command, CheckpointId.NONE);
  }

  private static CompletableFuture<Reply> delete(Command command, CheckpointId id) {
    Body body = command.body();
    return command.propose(
        new CheckpointEvent.CheckpointsDeleted(
            body.requestId(), command.job().id(), id, body.as(Deletion.class).force()),
        Accepted.Deletion::new);
  }

  /** The field is boxed, because a body may leave out a primitive boolean. */
  private record Backup(Boolean succeeded) {}

  /** Records the result of a backup that the caller has made of the job. */
  public static CompletableFuture<Reply> backupEnded(Command command) {
    boolean succeeded = command.body().as(Backup.class).succeeded();
    return command.propose(new CheckpointEvent.BackupEnded(command.job().id(), succeeded));
  }
}
