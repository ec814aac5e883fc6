package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.value.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a job remembers of the speed of its checkpoints. No rule decides anything by it, so it is
 * not part of the state's hash.
 *
 * @param goalMillis the commit goal for which the leader has last chosen an interval, or 0
 * @param intervalMillis that interval
 * @param slowest the slowest checkpoint of each recent period, oldest first. There are at most 30 +
 *     12 + 24 of them, with about 250 bytes each in a snapshot.
 */
public record CheckpointTimings(
    @Field(1) long goalMillis,
    @Field(2) long intervalMillis,
    @Field(3) List<CheckpointDigest> slowest) {

  /** The value of a job that has completed no checkpoint. */
  public static final CheckpointTimings NONE = new CheckpointTimings(0, 0, List.of());

  /** The history of a job with a longer interval covers a minute or more by itself. */
  private static final long FREQUENT_MILLIS = 3_000;

  private static final List<Periods> PERIODS =
      List.of(new Periods(10_000, 30), new Periods(300_000, 12), new Periods(3_600_000, 24));

  /** So many of the newest periods of this length keep their slowest checkpoint. */
  private record Periods(long millis, int count) {
    long of(long wallMillis) {
      return wallMillis / millis;
    }
  }

  /** Copies the list. */
  public CheckpointTimings {
    slowest = List.copyOf(slowest);
  }

  /** Returns the chosen interval, unless it was chosen for another goal. */
  public OptionalLong intervalFor(long goal) {
    return goal == goalMillis ? OptionalLong.of(intervalMillis) : OptionalLong.empty();
  }

  /** Returns a copy with the interval that the leader has chosen for a goal. */
  public CheckpointTimings withInterval(long goal, long interval) {
    return new CheckpointTimings(goal, interval, slowest);
  }

  /** Returns the digest of a checkpoint, if it is among the slowest. */
  public Optional<CheckpointDigest> digestOf(CheckpointId id) {
    return slowest.stream().filter(digest -> digest.id().equals(id)).findAny();
  }

  /** Considers a checkpoint of the job that has completed, or whose commit has taken longer. */
  public CheckpointTimings with(JobState job, CheckpointState checkpoint) {
    boolean frequent = job.policy().nominalIntervalMillis() < FREQUENT_MILLIS;
    List<Periods> periods = PERIODS.subList(frequent ? 0 : 1, PERIODS.size());
    long at = checkpoint.requestedWallMillis();
    long millis = CriticalPath.totalMillis(checkpoint);
    Periods shortest = periods.get(0);
    for (CheckpointDigest other : slowest) {
      if (shortest.of(other.requestedWallMillis()) == shortest.of(at)
          && other.totalMillis() >= millis) {
        return this;
      }
    }
    List<CheckpointDigest> all = new ArrayList<>(slowest);
    all.removeIf(digest -> digest.id().equals(checkpoint.id()));
    // A wide job reports many commits, and each must not cost a pass over all its tasks.
    all.add(
        digestOf(checkpoint.id())
            .map(known -> known.withCommitOf(job, checkpoint))
            .orElseGet(() -> CheckpointDigest.of(job, checkpoint, true)));
    all.sort(Comparator.comparing(CheckpointDigest::id));
    return new CheckpointTimings(goalMillis, intervalMillis, slowestOf(all, periods));
  }

  /** Periods count back from the newest checkpoint, so a date in the future goes at once. */
  private static List<CheckpointDigest> slowestOf(
      List<CheckpointDigest> all, List<Periods> periods) {
    long now = all.get(all.size() - 1).requestedWallMillis();
    Set<CheckpointId> kept = new TreeSet<>();
    for (Periods kind : periods) {
      Map<Long, CheckpointDigest> byAge = new TreeMap<>();
      for (CheckpointDigest digest : all) {
        long age = kind.of(now) - kind.of(digest.requestedWallMillis());
        if (age >= 0 && age < kind.count()) {
          byAge.merge(
              age, digest, (one, other) -> other.totalMillis() > one.totalMillis() ? other : one);
        }
      }
      byAge.values().forEach(digest -> kept.add(digest.id()));
    }
    return all.stream().filter(digest -> kept.contains(digest.id())).toList();
  }
}
