package io.cairn.coordinator.replication;

import com.alipay.sofa.jraft.util.timer.Timer;
import io.cairn.coordinator.replication.SleepingTimer.Occasion;
import io.cairn.process.Patience;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the election timers of one node of jraft when to come: a follower looks when its {@link
 * LeaderWatch} says so, a candidate waits for votes as long as the {@link Patience} is, and twice
 * as long each time after two elections in vain. Thread-safe.
 */
final class ElectionTimes {
  private static final int MAX_DOUBLINGS = 5;

  private final LeaderWatch watch;
  private final IntSupplier rank;
  private final LongSupplier nanoClock;
  private volatile @Nullable SleepingTimer following;

  /** Elections since a leader was heard last; written by the vote timer's thread only. */
  private volatile int vain;

  private volatile long vainNanos;

  /**
   * Of one node.
   *
   * @param rank how many stand for election before it
   */
  ElectionTimes(LeaderWatch watch, IntSupplier rank, LongSupplier nanoClock) {
    this.watch = watch;
    this.rank = rank;
    this.nanoClock = nanoClock;
  }

  Timer electionTimer(String name) {
    SleepingTimer made = new SleepingTimer(name, new Following());
    following = made;
    return made;
  }

  Timer voteTimer(String name) {
    return new SleepingTimer(name, new Standing());
  }

  /** Something has changed that may make this node stand for election sooner. */
  void look() {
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
      watch.stood(now); // it has just looked, and found it so
      return watch.againNanos(now);
    }

    @Override
    public void late(long nanos) {
      watch.patience().waited(nanos, nanoClock.getAsLong());
    }
  }

  private final class Standing implements SleepingTimer.Pace {
    @Override
    public long nanos(long askedNanos, Occasion occasion) {
      long needed = watch.patience().nanos(nanoClock.getAsLong()) / 2;
      int times = watch.heardNanos() - vainNanos > 0 ? 0 : vain;
      long longer = needed << Math.min(MAX_DOUBLINGS, Math.max(0, times - 1));
      long most = Math.max(needed, Patience.LONGEST.toNanos());
      return Math.min(most, longer + ThreadLocalRandom.current().nextLong(needed + 1));
    }

    @Override
    public void late(long nanos) {
      long now = nanoClock.getAsLong();
      vain = watch.heardNanos() - vainNanos > 0 ? 1 : vain + 1;
      vainNanos = now;
      watch.patience().waited(nanos, now);
    }
  }
}
