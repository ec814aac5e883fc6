package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.value.AgentId;
import java.util.concurrent.CompletableFuture;

/** The HTTP commands that drain, readmit and remove agents. */
public final class AgentCommands {
  private AgentCommands() {}

  /**
   * Starts or ends the draining of an agent. A draining agent gets no new tasks, and its tasks are
   * moved to other agents.
   */
  public static CompletableFuture<Reply> drain(Command command, boolean draining) {
    Body body = command.body().empty();
    long now = System.currentTimeMillis();
    return command.begin(
        new AgentEvent.AgentDraining(body.requestId(), agent(command), draining, body.who(), now));
  }

  /** Lifts the exclusions of an agent that the cluster has found sick. */
  public static CompletableFuture<Reply> readmit(Command command) {
    Body body = command.body().empty();
    return command.propose(
        new HealthEvent.AgentReadmitted(body.requestId(), agent(command), body.who()));
  }

  /** Removes a lost agent that is not expected to come back. */
  public static CompletableFuture<Reply> remove(Command command) {
    Body body = command.body().empty();
    return command.propose(
        new AgentEvent.AgentRemoved(body.requestId(), agent(command), body.who()));
  }

  private static AgentId agent(Command command) {
    String id = command.call().segment(1);
    if (!AgentId.isOne(id)) {
      throw ProblemException.of(404, "not-found", "no agent " + id);
    }
    return new AgentId(id);
  }
}
