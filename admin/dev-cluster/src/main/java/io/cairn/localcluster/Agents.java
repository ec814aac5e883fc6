package io.cairn.localcluster;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.AgentInfo;
import java.time.Duration;

/** Waits for the states of agents by asking the coordinators. */
public final class Agents {
  private Agents() {}

  /** Waits until an agent is in a state, such as {@code REGISTERED} or {@code LOST}. */
  public static void awaitState(Duration bound, AdminClient admin, String id, String state) {
    Await.value(
        bound,
        () -> admin.agent(id).map(AgentInfo::state).orElse("unknown"),
        state::equals,
        id + " is " + state);
  }

  /** Waits until exactly this many agents are registered. */
  public static void awaitRegistered(Duration bound, AdminClient admin, int count) {
    Await.value(
        bound,
        admin::agents,
        all -> all.stream().filter(agent -> agent.state().equals("REGISTERED")).count() == count,
        count + " agents are registered");
  }
}
