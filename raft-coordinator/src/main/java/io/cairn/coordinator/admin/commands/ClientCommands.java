package io.cairn.coordinator.admin.commands;

import com.google.protobuf.ByteString;
import io.cairn.admin.answer.AnswerPage;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Body.OptionalField;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.inspection.ClientQuestions;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.AgentId;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP route through which the program that has submitted a job talks to that job. The leader
 * passes bytes between the program and the agents, and does not know what they mean.
 */
public final class ClientCommands {
  /** The longest wait for an answer. It leaves time for two heartbeats of a long lease. */
  private static final Duration PATIENCE = Duration.ofSeconds(22);

  private final ReplicatedState replica;
  private final ClientQuestions questions;
  private final LeaderRoute route;
  private final Executor writers;

  private record Asked(@OptionalField String request, @OptionalField @Nullable Integer offset) {}

  /** Creates the route. Answers are encoded on {@code writers}, not on the sessions' thread. */
  public ClientCommands(
      ReplicatedState replica, ClientQuestions questions, LeaderRoute route, Executor writers) {
    this.replica = replica;
    this.questions = questions;
    this.route = route;
    this.writers = writers;
  }

  /** Answers with a page of the job's answer to a request, or of its result if there is none. */
  public CompletableFuture<Reply> ask(Call call) {
    Asked asked = Body.of(call).as(Asked.class);
    int offset = Objects.requireNonNullElse(asked.offset(), 0);
    if (offset < 0) {
      throw Body.wrong("offset", "should not be negative");
    }
    Optional<ByteString> request =
        Optional.of(asked.request()).filter(text -> !text.isEmpty()).map(ClientCommands::decode);
    return route.workOnLeader(call, term -> ask(call.segment(1), request, offset));
  }

  private static ByteString decode(String text) {
    try {
      return ByteString.copyFrom(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException e) {
      throw Body.wrong("request", "should be in Base64");
    }
  }

  private CompletableFuture<Reply> ask(String typedJob, Optional<ByteString> request, int offset) {
    ClusterState state = replica.state();
    JobState job = JobLookup.find(state, typedJob);
    return questions
        .ask(
            new ClientQuestions.Question(job.id(), job.attemptNumber(), request, offset),
            request.isPresent() ? agentOfFirstTask(job) : registeredAgents(state))
        .orElseThrow(
            () -> ProblemException.of(429, "overloaded", "too many requests wait; try again soon"))
        .completeOnTimeout(Optional.empty(), PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .thenApplyAsync(page -> Reply.ok(view(page)), writers);
  }

  private static Set<AgentId> agentOfFirstTask(JobState job) {
    AttemptState attempt = job.attempt();
    return attempt == null || !attempt.status().isLive() || job.status().isEnded()
        ? Set.of()
        : Set.of(attempt.placement().get(0).agent());
  }

  /** The task that has failed may have run anywhere, and an ended job has no placement. */
  private static Set<AgentId> registeredAgents(ClusterState state) {
    return StreamSupport.stream(state.agents().values().spliterator(), false)
        .filter(agent -> agent.status() == AgentStatus.REGISTERED)
        .map(AgentState::id)
        .collect(Collectors.toSet());
  }

  private static AnswerPage view(Optional<ClientQuestions.Page> page) {
    return page.map(
            found ->
                new AnswerPage(
                    true,
                    Base64.getEncoder().encodeToString(found.bytes().toByteArray()),
                    found.size(),
                    Integer.toUnsignedLong(found.checksum())))
        .orElse(new AnswerPage(false, "", 0, 0));
  }
}
