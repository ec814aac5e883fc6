package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.slots.SlotShares;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The actions that the leader should begin now, and the time at which to plan again.
 *
 * @param actions the actions, the most urgent first
 * @param wakeInMillis the time after which to plan again even if nothing happens; at least 1
 */
public record Plan(List<Action> actions, long wakeInMillis) {
  /** The longest time between two plans, even if nothing is due. */
  public static final long MAX_WAKE_MILLIS = 1_000;

  public Plan {
    actions = List.copyOf(actions);
  }

  /** Collects the actions during one call of the {@code Reconciler}. */
  public static final class Builder {
    private final LeaderView view;
    private final LeaderMemory memory;
    private final List<Action> actions = new ArrayList<>();
    private long wakeInMillis = MAX_WAKE_MILLIS;
    private @Nullable SlotShares shares;
    private @Nullable Set<String> starting;
    private final Suspects suspects;

    public Builder(LeaderView view, LeaderMemory memory) {
      this.view = view;
      this.memory = memory;
      this.suspects = new Suspects(view);
    }

    public LeaderView view() {
      return view;
    }

    /** Returns the jobs' shares of the slots. They are computed only if a duty needs them. */
    public SlotShares shares() {
      if (shares == null) {
        shares = SlotShares.of(view.state());
      }
      return shares;
    }

    /**
     * Returns the pools in which the start of an attempt is under way. The caller adds a pool when
     * it offers such a start.
     */
    public Set<String> startingPools() {
      if (starting == null) {
        starting = new HashSet<>();
        for (JobState job : view.state().jobs().values()) {
          if (memory.underWay().contains(ActionKey.of(ActionKey.Kind.START, job.id()))) {
            starting.add(job.pool());
          }
        }
      }
      return starting;
    }

    /** Returns the jobs that may have killed agents. */
    public Suspects suspects() {
      return suspects;
    }

    /** Returns whether this action is running, or begins with this plan. */
    public boolean isBegun(ActionKey key) {
      return memory.underWay().contains(key)
          || actions.stream().anyMatch(action -> action.key().equals(key));
    }

    public LeaderMemory memory() {
      return memory;
    }

    /**
     * Adds the action, unless it is running or waiting for its retry. Returns whether it was added.
     */
    public boolean offer(Action action) {
      if (memory.isFree(action.key(), view.nowMillis())) {
        actions.add(action);
        return true;
      }
      LeaderMemory.Retry retry = memory.failures().get(action.key());
      if (retry != null && !memory.underWay().contains(action.key())) {
        wakeIn(retry.notBeforeMillis() - view.nowMillis());
      }
      return false;
    }

    public void wakeIn(long millis) {
      wakeInMillis = Math.min(wakeInMillis, Math.max(1, millis));
    }

    /**
     * Returns whether the clock in the replicated state, called the elapsed time, has reached this
     * value. If not, this method makes the leader plan again at that time.
     */
    public boolean isDue(long elapsedMillis) {
      long left = elapsedMillis - view.elapsedMillis();
      if (left > 0) {
        wakeIn(left);
      }
      return left <= 0;
    }

    public Plan build() {
      return new Plan(actions, wakeInMillis);
    }
  }
}
