package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.PlanInfo;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.EmbeddedList;
import io.cairn.coordinator.http.GraphInfos;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.JobPlans;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The HTTP route that returns the job graph of an uploaded jar. Building the graph means running
 * the job's code, which the leader asks an agent to do (see {@link JobPlans}). The route is for
 * clients that cannot run that code themselves, such as the dashboard and scripts.
 */
public final class PlanCommands {
  /** The longest wait for an answer. It leaves time to ask three agents in turn. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final JobPlans plans;
  private final LibraryCommands libraries;
  private final LeaderRoute route;

  public PlanCommands(JobPlans plans, LibraryCommands libraries, LeaderRoute route) {
    this.plans = plans;
    this.libraries = libraries;
    this.route = route;
  }

  private record Question(
      String jarSha256,
      @OptionalField String entryClass,
      @OptionalField Map<String, String> arguments,
      @OptionalField List<LibraryCommands.Named> libraries,
      @OptionalField String pool) {}

  public CompletableFuture<Reply> plan(Call call) {
    Question asked = Body.of(call).as(Question.class);
    List<Library> wanted =
        JobCommands.checked(() -> LibraryCommands.Named.checked(asked.libraries()));
    return route.workOnLeader(
        call, term -> libraries.resolve(wanted).thenCompose(stored -> ask(asked, stored)));
  }

  private CompletableFuture<Reply> ask(Question asked, List<Library> stored) {
    String pool = JobCommands.checked(() -> Pools.checked(asked.pool()));
    var answer = plans.ask(pool, asked.jarSha256(), stored, asked.entryClass(), asked.arguments());
    return await(answer, pool, PATIENCE).thenApply(PlanCommands::reply);
  }

  /** Waits a limited time for an agent's answer. The question is absent if too many are open. */
  static CompletableFuture<JobPlans.Answer> await(
      Optional<CompletableFuture<JobPlans.Answer>> question, String pool, Duration patience) {
    return question
        .orElseThrow(
            () ->
                ProblemException.of(
                    429, "overloaded", "too many plan requests are waiting; try again soon"))
        .orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(
            failure -> {
              throw failure instanceof TimeoutException
                  ? ProblemException.of(
                      503,
                      "timeout",
                      "no agent has answered; is an agent of this release registered in the pool "
                          + pool
                          + "?")
                  : new IllegalStateException("asking an agent for the plan failed", failure);
            });
  }

  private static Reply reply(JobPlans.Answer answer) {
    if (!answer.refusal().isEmpty()) {
      throw ProblemException.of(400, "invalid-job", answer.refusal());
    }
    if (answer.graph().isEmpty()) {
      return Reply.ok(new PlanInfo(null, new EmbeddedList<>(answer.entryClasses())));
    }
    Body graph = new Body(answer.graph(), Principal.ANYBODY);
    JobGraph checked = JobCommands.checked(() -> graph.as(Submission.Graph.class).checked());
    return Reply.ok(new PlanInfo(GraphInfos.of(checked), List.of()));
  }
}
