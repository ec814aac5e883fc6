package io.cairn.coordinator.state.rules.slots;

import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Explains why a job lacks slots: its pool has no agent, or other jobs have the slots. */
public record SlotShortage(ClusterState state, SlotShares shares, JobState job) {
  /** So many jobs or pools are named, to keep the explanation on one line. */
  private static final int NAMED = 3;

  /** Returns the numbers, the cause and the remedy. */
  public String describe(int needed, long free) {
    // Below this level, the text may count for the state's hash, so it must stay as it was.
    return needed
        + " slots are needed, "
        + free
        + " are there for it"
        + (state.hasLevel(RuleLevel.POOLS) ? cause() : "")
        + "; start another agent first";
  }

  /** Returns what follows the number of free slots in a message. It may be empty. */
  public String cause() {
    Set<String> pools = new TreeSet<>();
    state.agents().values().forEach(agent -> pools.add(agent.pool()));
    boolean plain =
        job.pool().equals(Pools.DEFAULT) && pools.stream().allMatch(Pools.DEFAULT::equals);
    if (!plain && !pools.contains(job.pool())) {
      return "; no agent is in the pool "
          + job.pool()
          + (pools.isEmpty() ? "" : ", only in " + some(List.copyOf(pools)));
    }
    return (plain ? "" : " in the pool " + job.pool()) + holders();
  }

  private String holders() {
    JobState claimant = shares.claimant(job.pool());
    boolean newcomer = job.attempt() == null || !state.existing(job.id()).pool().equals(job.pool());
    if (claimant != null && newcomer) {
      return "; " + claimant.spec().name() + " waits to run again, and comes first";
    }
    List<String> holders =
        state.jobs().entries().values().stream()
            .filter(
                other ->
                    !other.id().equals(job.id())
                        && other.pool().equals(job.pool())
                        && shares.shareOf(other) > 0)
            .sorted(Comparator.comparingLong(shares::shareOf).reversed())
            .map(other -> other.spec().name() + " has " + shares.shareOf(other))
            .toList();
    return holders.isEmpty() ? "" : "; " + some(holders);
  }

  private static String some(List<String> all) {
    return String.join(", ", all.subList(0, Math.min(NAMED, all.size())))
        + (all.size() > NAMED ? " and " + (all.size() - NAMED) + " more" : "");
  }
}
