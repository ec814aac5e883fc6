package io.cairn.coordinator.leader.plan;

import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import java.util.Map;
import java.util.function.BiPredicate;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * What a leader remembers in addition to the replicated state. It is forgotten when the leadership
 * ends. Losing it only causes repeated work, and never a wrong result. This class is immutable.
 *
 * @param underWay the leader's actions, such as writing or deleting a file, that have begun and not
 *     ended
 * @param failures the actions that failed and will be retried
 * @param published the completed checkpoints whose {@code _metadata} file is known to exist
 * @param graces for each job with a short interval, the files that are next to be deleted
 * @param marked for each job that waits for its attempt, what the store shows as given up
 */
public record LeaderMemory(
    PSet<ActionKey> underWay,
    PMap<ActionKey, Retry> failures,
    PSet<Checkpoint> published,
    Map<JobId, ReadGrace> graces,
    PMap<JobId, GivenUp> marked) {
  private static final long FIRST_BACKOFF_MILLIS = 100;
  private static final int MAX_DOUBLINGS = 6;

  public static final LeaderMemory EMPTY =
      new LeaderMemory(
          HashTreePSet.empty(),
          HashTreePMap.empty(),
          HashTreePSet.empty(),
          Map.of(),
          HashTreePMap.empty());

  /** A checkpoint of a job. */
  public record Checkpoint(JobId job, CheckpointId checkpoint) {}

  /**
   * A failed action.
   *
   * @param times how often it has failed in a row
   * @param notBeforeMillis the earliest time of the retry, by the leader's monotonic clock
   * @param why the reason for the last failure
   */
  public record Retry(int times, long notBeforeMillis, String why) {}

  /** Returns whether the action is neither running nor waiting for its retry. */
  public boolean isFree(ActionKey key, long nowMillis) {
    Retry retry = failures.get(key);
    return !underWay.contains(key) && (retry == null || retry.notBeforeMillis() <= nowMillis);
  }

  public LeaderMemory begun(ActionKey key) {
    return new LeaderMemory(underWay.plus(key), failures, published, graces, marked);
  }

  public LeaderMemory succeeded(ActionKey key) {
    return new LeaderMemory(underWay.minus(key), failures.minus(key), published, graces, marked);
  }

  /** Records a failure. The first retry comes after 100 ms, and the delay doubles up to 6.4 s. */
  public LeaderMemory failed(ActionKey key, long nowMillis, String why) {
    Retry last = failures.get(key);
    int times = last == null ? 1 : last.times() + 1;
    long wait = FIRST_BACKOFF_MILLIS << Math.min(times - 1, MAX_DOUBLINGS);
    return new LeaderMemory(
        underWay.minus(key),
        failures.plus(key, new Retry(times, nowMillis + wait, why)),
        published,
        graces,
        marked);
  }

  /**
   * Begins the next {@link ReadGrace} of each job whose last one is over. Call it before a plan.
   */
  public LeaderMemory withGraces(LeaderView view) {
    return new LeaderMemory(underWay, failures, published, ReadGrace.renewed(graces, view), marked);
  }

  public LeaderMemory publishedToo(JobId job, CheckpointId checkpoint) {
    return new LeaderMemory(
        underWay, failures, published.plus(new Checkpoint(job, checkpoint)), graces, marked);
  }

  /** Records that the store shows these checkpoints as given up. */
  public LeaderMemory markedToo(JobId job, GivenUp ids) {
    return new LeaderMemory(underWay, failures, published, graces, marked.plus(job, ids));
  }

  /** Forgets the marks of the jobs that run again, or have ended. */
  public LeaderMemory withoutOldMarks(ClusterState state) {
    PMap<JobId, GivenUp> kept = marked;
    for (JobId id : marked.keySet()) {
      JobState job = state.job(id);
      if (job == null || job.status().hasLiveAttempt() || job.status().isEnded()) {
        kept = kept.minus(id);
      }
    }
    return new LeaderMemory(underWay, failures, published, graces, kept);
  }

  /**
   * Forgets the published checkpoints that are no longer retained, so that the set stays bounded.
   */
  public LeaderMemory keepPublished(BiPredicate<JobId, CheckpointId> retained) {
    PSet<Checkpoint> kept = published;
    for (Checkpoint one : published) {
      if (!retained.test(one.job(), one.checkpoint())) {
        kept = kept.minus(one);
      }
    }
    return new LeaderMemory(underWay, failures, kept, graces, marked);
  }

  /**
   * Forgets the failures whose retry was due long ago. If such an action has not been retried by
   * now, it is no longer needed.
   */
  public LeaderMemory withoutOldFailures(long nowMillis) {
    PMap<ActionKey, Retry> kept = failures;
    for (var failure : failures.entrySet()) {
      if (nowMillis - failure.getValue().notBeforeMillis() > FIRST_BACKOFF_MILLIS << 8) {
        kept = kept.minus(failure.getKey());
      }
    }
    return new LeaderMemory(underWay, kept, published, graces, marked);
  }
}
