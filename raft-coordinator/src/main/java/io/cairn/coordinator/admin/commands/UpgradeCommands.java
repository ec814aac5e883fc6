package io.cairn.coordinator.admin.commands;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.cairn.admin.answer.Accepted;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.VersionStep;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The HTTP commands that replace the code of a job. */
public final class UpgradeCommands {
  private UpgradeCommands() {}

  /** The body of the request. It is that of a {@link Submission}, with an optional name. */
  private record NewVersion(
      @OptionalField String name,
      Submission.Graph graph,
      String jarSha256,
      String entryClass,
      @OptionalField SortedMap<String, String> arguments,
      @OptionalField @JsonSetter(contentNulls = Nulls.SKIP) Map<String, Long> policy,
      @OptionalField @Nullable RestoreRequest restore,
      @OptionalField List<LibraryCommands.Named> libraries,
      @OptionalField @Nullable Long timeoutMillis,
      @OptionalField @Nullable Long probationMillis,
      @OptionalField String pool) {
    UpgradeRequest request(ClusterState state, JobState job, String who) {
      JobSpec old = job.spec();
      long usual =
          state.hasLevel(RuleLevel.PROBATION) ? UpgradeRequest.DEFAULT_PROBATION_MILLIS : 0;
      JobSpec spec =
          new JobSpec(
              name.isEmpty() ? old.name() : name,
              graph.checked(),
              jarSha256,
              entryClass,
              arguments,
              old.policy(),
              LibraryCommands.Named.checked(libraries));
      return new UpgradeRequest(
          FormatGate.forLevelOf(state, spec),
          dropped(restore),
          new TreeMap<>(
              CheckpointingCommands.withJitter(
                  job, CheckpointingCommands.settings("policy", policy))),
          timeoutMillis == null ? UpgradeRequest.DEFAULT_TIMEOUT_MILLIS : timeoutMillis,
          who,
          probationMillis == null ? usual : probationMillis,
          restore == null ? VersionStep.FORWARD : restore.step(state));
    }
  }

  /** Returns the state that an upgrade drops, and refuses all other wishes about the state. */
  static List<String> dropped(@Nullable RestoreRequest restore) {
    if (restore != null && (restore.fresh() || restore.older() || !restore.savepoint().isEmpty())) {
      throw Body.wrong(
          "restore", "may only have dropState, because an upgrade continues from the job's state");
    }
    return restore == null ? List.of() : restore.dropState();
  }

  /** Begins the upgrade. The reply has its id, and the job's JSON shows how it goes on. */
  public static CompletableFuture<Reply> upgrade(
      Command command, PlainSecretCheck secrets, LibraryCommands libraries) {
    Body body = command.body();
    String requestId = body.requestId();
    JobState job = command.job();
    UpgradeRequest request =
        JobCommands.checked(
            () ->
                body.as(NewVersion.class)
                    .request(command.replica().state(), job, body.whoOr("unknown")));
    String pool = body.as(NewVersion.class).pool();
    if (!pool.isEmpty() && !pool.equals(job.pool())) {
      throw Body.wrong("pool", "should be " + job.pool() + "; move the job before you upgrade it");
    }
    JobSpec spec = request.spec();
    return secrets.unlessIn(
        spec,
        command.replica().state(),
        () ->
            libraries
                .resolve(spec.libraries())
                .thenApply(found -> request.withSpec(spec.withLibraries(found)))
                .thenCompose(
                    to ->
                        command.propose(
                            new VersionEvent.UpgradeJob(requestId, job.id(), to),
                            id -> new Accepted.Upgrade(id, command.operation()))));
  }

  /** The body of a request to return to a cut, and of its check. */
  record Rollback(
      long version,
      @OptionalField @Nullable Long timeoutMillis,
      @OptionalField @Nullable Long probationMillis) {

    /** A cluster at an older format level returns without a probation, and needs no times. */
    Event event(ClusterState state, String requestId, JobId job, String who) {
      long timeout =
          timeoutMillis == null ? UpgradeRequest.DEFAULT_RETURN_TIMEOUT_MILLIS : timeoutMillis;
      long probation =
          probationMillis == null ? UpgradeRequest.DEFAULT_PROBATION_MILLIS : probationMillis;
      UpgradeRequest.checkTimes(timeout, probation);
      return state.hasLevel(RuleLevel.SAFE_CHANGES)
          ? new VersionEvent.ReturnToCut(requestId, job, version, who, timeout, probation)
          : new VersionEvent.ReturnToCut(requestId, job, version, who);
    }
  }

  /** The body of a withdrawal. The id keeps a late request from hitting the next upgrade. */
  private record Withdrawal(long upgrade) {}

  /** Gives up an upgrade or a rollback that is not done yet. */
  public static CompletableFuture<Reply> withdraw(Command command) {
    Body body = command.body();
    Event event =
        new VersionEvent.UpgradeWithdrawn(
            body.requestId(),
            command.job().id(),
            body.as(Withdrawal.class).upgrade(),
            body.whoOr("unknown"));
    return command.propose(event);
  }

  /** Returns a job to the code and the cut of a previous version. */
  public static CompletableFuture<Reply> rollBack(Command command) {
    Body body = command.body();
    Event event =
        JobCommands.checked(
            () ->
                body.as(Rollback.class)
                    .event(
                        command.replica().state(),
                        body.requestId(),
                        command.job().id(),
                        body.whoOr("unknown")));
    return command.propose(event, id -> new Accepted.Job(id, List.of(), command.operation()));
  }
}
