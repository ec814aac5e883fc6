package io.cairn.coordinator.admin;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.value.AgentId;
import java.util.concurrent.CompletableFuture;

/** Commands about agents. */
final class AgentCommands {
  private AgentCommands() {}

  /** Its tasks are to move off, and it gets no new ones; or it may get tasks again. */
  static CompletableFuture<Reply> drain(Command command, boolean draining) {
    Body body = command.body().empty();
    long now = System.currentTimeMillis();
    return command.propose(
        new Event.AgentDraining(body.requestId(), agent(command), draining, body.who(), now));
  }

  /** It is not expected back. */
  static CompletableFuture<Reply> remove(Command command) {
    Body body = command.body().empty();
    return command.propose(new Event.AgentRemoved(body.requestId(), agent(command), body.who()));
  }

  private static AgentId agent(Command command) {
    String id = command.call().segment(1);
    if (!AgentId.isOne(id)) {
      throw ProblemException.of(404, "not-found", "no agent " + id);
    }
    return new AgentId(id);
  }
}
