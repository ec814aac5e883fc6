package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Problems;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.rules.Requests;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.process.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The HTTP commands that submit, stop, rescale and restart jobs. */
public final class JobCommands {
  private JobCommands() {}

  /** Lets the jobs continue that are held because the log was restored from an old copy. */
  public static CompletableFuture<Reply> continueAll(Command command) {
    Body body = command.body().empty();
    return command.propose(new OldLogEvent.JobsContinued(body.requestId(), body.who()));
  }

  public static CompletableFuture<Reply> submit(
      Command command, PlainSecretCheck secrets, LibraryCommands libraries, JobStarts starts) {
    String requestId = command.body().requestId();
    Submission wanted = checked(() -> command.body().as(Submission.class));
    JobSpec spec = checked(wanted::spec);
    RestoreWish wish =
        wanted.restore() == null
            ? RestoreWish.continuing(List.of())
            : wanted.restore().find(command.replica().state());
    Set<Setting> named = CheckpointingCommands.settings("policy", wanted.policy()).keySet();
    return secrets.unlessIn(
        spec,
        command.replica().state(),
        () ->
            libraries
                .resolve(spec.libraries())
                .thenApply(
                    found ->
                        new JobStarts.Wanted(requestId, spec.withLibraries(found), wish, named))
                .thenCompose(submission -> starts.submit(command, submission)));
  }

  /**
   * Returns the job that the body of a submission describes, for tools that work without a cluster.
   *
   * @throws ProblemException if a coordinator would refuse the body
   */
  public static JobSpec specOf(String submission) {
    return checked(() -> new Body(submission, Principal.ANYBODY).as(Submission.class).spec());
  }

  /**
   * Runs a function that builds a part of a job's specification. If a constructor rejects a value,
   * the reply gets the error code {@code invalid-job} instead of the usual {@code invalid-field}.
   */
  static <T> T checked(Supplier<T> job) {
    try {
      return job.get();
    } catch (IllegalArgumentException e) {
      throw ProblemException.of(400, "invalid-job", String.valueOf(e.getMessage()));
    }
  }

  private record Stop(StopMode mode, @OptionalField String savepoint) {}

  public static CompletableFuture<Reply> stop(Command command) {
    Body body = command.body();
    Stop stop = body.as(Stop.class);
    boolean saves = stop.mode() == StopMode.SAVEPOINT;
    if (!saves && !stop.savepoint().isEmpty()) {
      throw Body.wrong("savepoint", "is allowed only with the mode SAVEPOINT");
    }
    String who = saves || stop.mode() == StopMode.CONTINUE ? body.who() : "";
    return command.begin(
        new JobEvent.StopJob(
            body.requestId(), command.job().id(), stop.mode(), stop.savepoint(), who));
  }

  private record Move(
      @OptionalField String pool, @OptionalField SortedMap<String, Integer> slots) {}

  /** Moves a job to another pool, or to the given slots of its own pool. */
  public static CompletableFuture<Reply> move(Command command) {
    Body body = command.body();
    Move to = body.as(Move.class);
    JobState job = command.job();
    if (to.pool().isEmpty() && to.slots().isEmpty()) {
      throw Body.wrong("pool", "is required unless slots are given");
    }
    return command.begin(
        new JobEvent.MoveJob(
            body.requestId(),
            job.id(),
            to.pool().isEmpty() ? job.pool() : to.pool(),
            to.slots(),
            body.who()));
  }

  private record Rescale(
      @OptionalField int parallelism, @OptionalField SortedMap<String, Integer> operators) {}

  public static CompletableFuture<Reply> rescale(Command command) {
    Body body = command.body();
    Rescale to = body.as(Rescale.class);
    JobState job = command.job();
    JobEvent.RescaleJob event =
        new JobEvent.RescaleJob(
            body.requestId(), job.id(), to.parallelism(), to.operators(), body.who());
    Optional<Reply> advice =
        RescaleAdvice.of(job.spec().graph(), event)
            .map(text -> Reply.of(Problems.of(400, "invalid", text)));
    return command
        .begin(event)
        .thenApply(reply -> reply.status() == 400 ? advice.orElse(reply) : reply);
  }

  /**
   * The body of a restart.
   *
   * @param from the checkpoint from which a HELD job restarts, or 0 for the newest one
   * @param older as in {@link RestoreRequest}, for a job that is submitted again
   * @param fresh as in {@link RestoreRequest}, for a job that is submitted again
   */
  record Restart(@OptionalField long from, boolean older, boolean fresh) {
    static final Restart PLAIN = new Restart(0, false, false);
  }

  /**
   * Restarts a job. A job that has failed, or was cancelled or stopped with a savepoint, is
   * submitted again, with its code and with the settings that were in force, and continues its
   * name.
   */
  public static CompletableFuture<Reply> restart(Command command, JobStarts starts) {
    return restart(command, starts, command.body().as(Restart.class));
  }

  static CompletableFuture<Reply> restart(Command command, JobStarts starts, Restart how) {
    Body body = command.body();
    ClusterState state = command.replica().state();
    JobState job = command.job();
    CheckpointId from = new CheckpointId(how.from());
    Event restart = new JobEvent.RestartJob(body.requestId(), job.id(), body.who(), from);
    if (how.older() && how.fresh()) {
      throw Body.wrong("older", "cannot be combined with fresh");
    }
    // When a request is repeated, the job's name already leads to the job that it has created.
    boolean submits =
        job.status() == JobStatus.FAILED
            || job.status() == JobStatus.CANCELLED
            || (job.status() == JobStatus.FINISHED && job.savepoints().stop() != null)
            || Requests.isSubmissionAnswered(state, body.requestId());
    if (submits && from.isNone()) {
      RestoreWish wish =
          how.fresh() ? null : RestoreWish.continuing(List.of()).withOlder(how.older());
      return starts.submit(
          command, new JobStarts.Wanted(body.requestId(), again(state, job), wish, Set.of()));
    }
    if (how.older() || how.fresh()) {
      throw ProblemException.of(
          409,
          "conflict",
          "--older and --fresh restart a FAILED or CANCELLED job without --from, and %s is %s"
              .formatted(job.id(), job.status()));
    }
    return command.begin(restart);
  }

  /** Under the old rules, only an unchanged specification inherits overrides for bad records. */
  private static JobSpec again(ClusterState state, JobState job) {
    return state.hasLevel(RuleLevel.NAME_HISTORY) || job.badRecords().isEmpty()
        ? job.spec().withPolicy(job.policy())
        : job.spec();
  }
}
