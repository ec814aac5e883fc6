package io.cairn.coordinator.replication.election;

import com.alipay.sofa.jraft.util.timer.Timer;
import io.cairn.coordinator.replication.election.SleepingTimer.Occasion;
import io.cairn.process.Patience;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the election timers of one jraft node fire. A follower's timer fires when the node's
 * {@link LeaderWatch} says that an election is due. A candidate's timer, the vote timer, limits how
 * long the candidate waits for votes. It fires at the deadline of the {@link OpenElection}, but not
 * before a minimum wait has passed. That minimum is random, and lies between half of the timeout
 * from {@link Patience} and all of it. From the second failed election in a row, each failure
 * doubles the lower bound. This class is thread-safe.
 */
public final class ElectionTimes {
  private static final int MAX_DOUBLINGS = 5;

  private final LeaderWatch watch;
  private final IntSupplier rank;
  private final LongSupplier nanoClock;
  private volatile @Nullable SleepingTimer following;
  private volatile @Nullable SleepingTimer standing;
  private volatile CompletableFuture<Boolean> released = CompletableFuture.completedFuture(true);

  /**
   * The number of failed elections since the last message from a leader. Only the vote timer's
   * thread writes this field.
   */
  private volatile int failedElections;

  private volatile long failedAtNanos;

  /**
   * Creates the timing for one node.
   *
   * @param rank supplies this replica's rank. Replicas start their elections one after another, and
   *     the rank is the number of replicas whose turn comes earlier.
   */
  public ElectionTimes(LeaderWatch watch, IntSupplier rank, LongSupplier nanoClock) {
    this.watch = watch;
    this.rank = rank;
    this.nanoClock = nanoClock;
  }

  /**
   * Keeps the timers that are created from now on from firing until {@link #releaseTimers}.
   *
   * <p>jraft starts these timers while it is still opening the node, and then lets an only voter
   * elect itself without looking at the node's state. If a timer has begun or ended an election in
   * between, jraft throws, and the replica does not open.
   */
  public void holdTimers() {
    released = new CompletableFuture<>();
  }

  /** Lets the timers fire. One that has become due meanwhile fires at once. */
  public void releaseTimers() {
    released.complete(true);
  }

  Timer electionTimer(String name) {
    SleepingTimer made = new SleepingTimer(name, new Following(), released);
    following = made;
    return made;
  }

  Timer voteTimer(String name) {
    SleepingTimer made = new SleepingTimer(name, new Standing(), released);
    standing = made;
    return made;
  }

  /** Records a denied vote, and reschedules the vote timer, which may now be due sooner. */
  void voteDenied(long askedNanos) {
    watch.voteDenied(askedNanos, nanoClock.getAsLong());
    rescheduleVoteTimer();
  }

  /** Reschedules the vote timer, because the open election may now end sooner. */
  public void rescheduleVoteTimer() {
    SleepingTimer timer = standing;
    if (timer != null) {
      timer.paceChanged();
    }
  }

  /** Reschedules the follower's timer, because an election may now be due sooner. */
  public void look() {
    SleepingTimer timer = following;
    if (timer != null) {
      timer.paceChanged();
    }
  }

  private final class Following implements SleepingTimer.Pace {
    @Override
    public long nanos(long askedNanos, Occasion occasion) {
      long now = nanoClock.getAsLong();
      if (occasion == Occasion.BEGINS) {
        watch.restarted(now);
      }
      long due = watch.untilDueNanos(now, rank.getAsInt());
      if (due > 0 || occasion != Occasion.REPEATED) {
        return Math.max(0, due);
      }
      watch.stood(now); // The timer has just fired and started an election.
      return watch.againNanos(now);
    }

    @Override
    public void late(long nanos) {
      watch.patience().waited(nanos, nanoClock.getAsLong());
    }
  }

  private final class Standing implements SleepingTimer.Pace {
    /** The time at which the timer is due. The timer's lock guards this field. */
    private long dueNanos;

    @Override
    public long nanos(long askedNanos, Occasion occasion) {
      long now = nanoClock.getAsLong();
      if (occasion == Occasion.BEGINS) {
        watch.votedForItself(now);
      }
      long wait = Math.max(watch.awaitsResultNanos(now), randomWait(now));
      if (occasion == Occasion.CHANGED) {
        // Never postpone the timer, or connections that close often could keep it from firing.
        wait = Math.min(wait, Math.max(0, dueNanos - now));
      }
      dueNanos = now + wait;
      return wait;
    }

    private long randomWait(long now) {
      long needed = watch.patience().nanos(now) / 2;
      int times = watch.heardNanos() - failedAtNanos > 0 ? 0 : failedElections;
      long longer = needed << Math.min(MAX_DOUBLINGS, Math.max(0, times - 1));
      long most = Math.max(needed, Patience.LONGEST.toNanos());
      return Math.min(most, longer + ThreadLocalRandom.current().nextLong(needed + 1));
    }

    @Override
    public void late(long nanos) {
      long now = nanoClock.getAsLong();
      failedElections = watch.heardNanos() - failedAtNanos > 0 ? 1 : failedElections + 1;
      failedAtNanos = now;
      watch.patience().waited(nanos, now);
    }
  }
}
