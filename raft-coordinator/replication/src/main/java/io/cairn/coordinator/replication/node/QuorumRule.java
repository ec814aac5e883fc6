package io.cairn.coordinator.replication.node;

import io.cairn.process.HostPort;
import java.util.Collection;
import java.util.Optional;

/**
 * Checks that a majority of the voters would still be alive after a membership change. This class
 * has no side effects.
 */
public final class QuorumRule {
  private QuorumRule() {}

  /**
   * Returns the reason why the change must be refused, or empty if it is safe.
   *
   * @param voters the current voters
   * @param alive the voters that respond to the leader, including the leader itself
   * @param adding the new voter. It counts as alive, because it must catch up before it votes.
   */
  public static Optional<String> refusal(
      Collection<HostPort> voters,
      Collection<HostPort> alive,
      Optional<HostPort> removing,
      Optional<HostPort> adding) {
    int more = adding.isPresent() ? 1 : 0;
    long remaining = voters.stream().filter(v -> !removing.equals(Optional.of(v))).count() + more;
    long answering = alive.stream().filter(v -> !removing.equals(Optional.of(v))).count() + more;
    if (remaining == 0) {
      return Optional.of("this is the only replica, so it cannot be removed");
    }
    if (answering < remaining / 2 + 1) {
      return Optional.of(
          "only "
              + answering
              + " of the "
              + remaining
              + " voters after this change are responding, which is no majority; start "
              + "the others, or first remove the dead ones");
    }
    return Optional.empty();
  }
}
