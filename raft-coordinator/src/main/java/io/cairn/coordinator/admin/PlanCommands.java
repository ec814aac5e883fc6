package io.cairn.coordinator.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.cairn.coordinator.admin.Body.MayLack;
import io.cairn.coordinator.checkpoint.graph.Edge;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.leader.JobPlans;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * What job a stored jar defines, for whoever submits one without running its code first: a page, or
 * a script. See {@link JobPlans}.
 */
final class PlanCommands {
  /** Three agents may have their turn. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final JobPlans plans;
  private final LeaderRoute route;

  /** As {@code POST /jobs} wants it. */
  record GraphJson(List<NodeJson> operators, List<Edge> edges, int keyGroups) {
    static GraphJson of(JobGraph graph) {
      return new GraphJson(
          graph.operators().stream().map(NodeJson::of).toList(), graph.edges(), graph.keyGroups());
    }
  }

  record NodeJson(
      String id,
      String kind,
      int parallelism,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean fixed) {
    static NodeJson of(OperatorNode node) {
      return new NodeJson(node.id(), node.kind().name(), node.parallelism(), node.fixed());
    }
  }

  /** {@code entryClasses}: where none was named. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record PlanJson(@Nullable List<String> entryClasses, @Nullable GraphJson graph) {}

  PlanCommands(JobPlans plans, LeaderRoute route) {
    this.plans = plans;
    this.route = route;
  }

  private record Question(
      String jarSha256, @MayLack String entryClass, @MayLack Map<String, String> arguments) {}

  CompletableFuture<Reply> plan(Call call) {
    Question asked = Body.of(call).as(Question.class);
    return route.workOnLeader(call, term -> ask(asked));
  }

  private CompletableFuture<Reply> ask(Question asked) {
    CompletableFuture<JobPlans.Answer> answer =
        plans
            .ask(asked.jarSha256(), asked.entryClass(), asked.arguments())
            .orElseThrow(
                () -> ProblemException.of(429, "overloaded", "too many ask; try again soon"));
    return answer
        .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .handle(
            (found, failure) -> {
              if (found == null) {
                throw failure instanceof TimeoutException
                    ? ProblemException.of(
                        503,
                        "timeout",
                        "no agent has answered; is one registered, of this release?")
                    : new IllegalStateException("no answer of an agent", failure);
              }
              return reply(found);
            });
  }

  private static Reply reply(JobPlans.Answer answer) {
    if (!answer.refusal().isEmpty()) {
      throw ProblemException.of(400, "invalid-job", answer.refusal());
    }
    return Reply.ok(
        answer.graph().isPresent()
            ? new PlanJson(null, GraphJson.of(answer.graph().get()))
            : new PlanJson(answer.entryClasses(), null));
  }
}
