package io.cairn.coordinator.admin.commands;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.Problem;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.Problems;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.BadRecordOverride;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import java.util.concurrent.CompletableFuture;

/**
 * The HTTP command that overrides how one of a job's operators handles bad records, which are
 * records that it fails to process.
 */
public final class BadRecordCommands {
  private BadRecordCommands() {}

  private record Wanted(
      String operator, BadRecordOverride.Action action, @OptionalField long limit) {}

  /**
   * Proposes the override to the Raft log, and then restarts the job, because tasks read the policy
   * for bad records only when they start. A cancelled job is not restarted. Both steps can safely
   * be repeated with the same request id.
   */
  public static CompletableFuture<Reply> override(Command command, JobStarts starts) {
    Body body = command.body();
    Wanted wanted = body.as(Wanted.class);
    if (wanted.limit() < 0) {
      throw Body.wrong("limit", "should be 1 or more, but is " + wanted.limit());
    }
    long limit = wanted.limit() == 0 ? BadRecordOverride.DEFAULT_LIMIT : wanted.limit();
    JobState job = command.job();
    BadRecordOverride override =
        new BadRecordOverride(wanted.operator(), wanted.action(), limit, body.who());
    return command
        .propose(new JobEvent.BadRecordsOverridden(body.requestId(), job.id(), override))
        .thenCompose(
            reply ->
                reply.status() != 200 || job.status() == JobStatus.CANCELLED
                    ? CompletableFuture.completedFuture(reply)
                    : JobCommands.restart(command, starts, JobCommands.Restart.PLAIN)
                        .thenApply(BadRecordCommands::withAdvice));
  }

  /** The options that a refused restart names are those of another command. */
  private static Reply withAdvice(Reply restart) {
    if (restart.status() != 409) {
      return restart;
    }
    Problem problem = Answers.read(restart.body(), Problem.class);
    String advice = "the override is stored, but 'cairn job restart' is needed to apply it: ";
    return Reply.of(Problems.of(409, problem.code(), advice + problem.detail()));
  }
}
