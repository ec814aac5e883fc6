package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.Accepted;
import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.RestoreWish;
import io.cairn.coordinator.checkpoint.state.StopMode;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Problems;
import io.cairn.coordinator.http.Reply;
import io.cairn.process.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The HTTP commands that submit, stop, rescale and restart jobs. */
public final class JobCommands {
  private JobCommands() {}

  public static CompletableFuture<Reply> submit(
      Command command, PlainSecretCheck secrets, LibraryCommands libraries) {
    String requestId = command.body().requestId();
    Submission wanted = checked(() -> command.body().as(Submission.class));
    JobSpec spec = checked(wanted::spec);
    RestoreWish wish =
        wanted.restore() == null
            ? RestoreWish.continuing(List.of())
            : wanted.restore().find(command.replica().state());
    return secrets.unlessIn(
        spec,
        () ->
            libraries
                .resolve(spec.libraries())
                .thenApply(found -> new Event.SubmitJob(requestId, spec.withLibraries(found), wish))
                .thenCompose(event -> FormatGate.fitted(command.replica(), event))
                .thenCompose(event -> command.propose(event, Accepted.Job::new)));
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
    return command.propose(
        new Event.StopJob(
            body.requestId(), command.job().id(), stop.mode(), stop.savepoint(), who));
  }

  private record Rescale(
      @OptionalField int parallelism, @OptionalField SortedMap<String, Integer> operators) {}

  public static CompletableFuture<Reply> rescale(Command command) {
    Body body = command.body();
    Rescale to = body.as(Rescale.class);
    JobState job = command.job();
    Event.RescaleJob event =
        new Event.RescaleJob(
            body.requestId(), job.id(), to.parallelism(), to.operators(), body.who());
    Optional<Reply> advice =
        RescaleAdvice.of(job.spec().graph(), event)
            .map(text -> Reply.of(Problems.of(400, "invalid", text)));
    return command
        .propose(event)
        .thenApply(reply -> reply.status() == 400 ? advice.orElse(reply) : reply);
  }

  private record Restart(@OptionalField long from) {}

  /**
   * Restarts a job. A job that has failed or was cancelled is submitted again unchanged, and
   * continues from its last checkpoint.
   */
  public static CompletableFuture<Reply> restart(Command command) {
    return restart(command, new CheckpointId(command.body().as(Restart.class).from()));
  }

  /** Restarts a job from the given checkpoint, or from the newest one if {@code from} is NONE. */
  public static CompletableFuture<Reply> restart(Command command, CheckpointId from) {
    Body body = command.body();
    JobState job = command.job();
    Event restart = new Event.RestartJob(body.requestId(), job.id(), body.who(), from);
    boolean failed = job.status() == JobStatus.FAILED || job.status() == JobStatus.CANCELLED;
    RestoreWish same = RestoreWish.continuing(List.of());
    return failed && from.isNone()
        ? command.propose(
            new Event.SubmitJob(body.requestId(), job.spec(), same), Accepted.Job::new)
        : command.propose(restart);
  }
}
