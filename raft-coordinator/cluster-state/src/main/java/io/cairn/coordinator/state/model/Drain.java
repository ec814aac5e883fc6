package io.cairn.coordinator.state.model;

/**
 * A user's request to move all tasks off an agent. It stays in force across restarts of the agent,
 * until a user withdraws it.
 *
 * @param who the user's name, which is not empty
 * @param wallMillis the time of the request, by the leader's clock
 */
public record Drain(String who, long wallMillis) {
  /** Checks that the user's name is given. */
  public Drain {
    if (who.isEmpty()) {
      throw new IllegalArgumentException("the name of the user who drains the agent is empty");
    }
  }
}
