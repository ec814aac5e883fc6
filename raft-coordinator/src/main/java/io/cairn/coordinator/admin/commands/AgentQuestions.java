package io.cairn.coordinator.admin.commands;

import com.google.protobuf.ByteString;
import io.cairn.admin.Answers;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.inspection.ClientQuestions;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** Asks agents about their processes, and reads their answers. It works only on the leader. */
record AgentQuestions(LiveProgress live, Executor readers) {
  /**
   * The longest wait beyond a profile's duration. It leaves time for two heartbeats of a long
   * lease.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(22);

  /** Returns the incarnations of the agents that are neither lost nor stopped. */
  static List<Placement> registered(ClusterState state) {
    return state.agents().entries().values().stream()
        .filter(agent -> agent.status() == AgentStatus.REGISTERED)
        .map(agent -> new Placement(agent.id(), agent.incarnation()))
        .toList();
  }

  /** Returns whether an agent has named its release. Older agents do not know these questions. */
  boolean canAnswer(Placement agent) {
    return live.releases().all().containsKey(agent);
  }

  /** Returns the answers by the agents' ids. An agent that cannot or does not answer is absent. */
  <R extends Record> CompletableFuture<Map<String, R>> ask(
      ClientQuestions.AboutProcess question, List<Placement> agents, Class<R> type) {
    Set<AgentId> asked =
        agents.stream().filter(this::canAnswer).map(Placement::agent).collect(Collectors.toSet());
    return live.clients()
        .askEach(question, asked, PATIENCE.plusSeconds(question.seconds()))
        .orElseThrow(
            () -> ProblemException.of(429, "overloaded", "too many requests wait; try again soon"))
        .thenApplyAsync(pages -> read(pages, type), readers);
  }

  private static <R extends Record> Map<String, R> read(
      Map<AgentId, ByteString> pages, Class<R> type) {
    Map<String, R> answers = new TreeMap<>();
    pages.forEach(
        (agent, page) ->
            AgentJson.parse(page.toStringUtf8())
                .ifPresent(json -> answers.put(agent.value(), Answers.read(json, type))));
    return answers;
  }

  /** Returns the ids of the agents that are not among those that have answered. */
  static List<String> missing(List<Placement> agents, Set<String> answered) {
    return agents.stream()
        .map(place -> place.agent().value())
        .filter(id -> !answered.contains(id))
        .sorted()
        .toList();
  }
}
