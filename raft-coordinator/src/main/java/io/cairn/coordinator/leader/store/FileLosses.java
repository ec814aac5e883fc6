package io.cairn.coordinator.leader.store;

import io.cairn.admin.answer.ReplicaInfo.UnreadableFile;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers why files of jobs are of no use, for the alarms. A job replaces lost state within
 * seconds, but the cause is probably still there. So a loss is reported for some more rounds of the
 * search. This class is thread-safe.
 */
final class FileLosses {
  /** With the default interval of the search, a loss is reported for another hour. */
  static final int REMEMBERED_ROUNDS = 6;

  /** The most losses that are reported, so that a coordinator's status stays small. */
  private static final int MAX_REPORTED = 100;

  /** The kinds of file that can be lost. The HTTP API shows their names. */
  enum Kind {
    STATE,
    CODE,
    METADATA
  }

  private record Key(JobId job, Kind kind) {}

  /**
   * The loss of one file, which stands for all of its job and kind.
   *
   * @param age the number of rounds since the loss was last seen
   * @param segment the lost file, if it is a segment
   */
  private record Loss(String why, int age, @Nullable SegmentPath segment) {}

  private final Map<Key, Loss> losses = new HashMap<>();

  /** Replaces the losses of the last round with those of a new one, in one step. */
  synchronized void endRound(Round round) {
    losses.replaceAll((key, loss) -> new Loss(loss.why(), loss.age() + 1, loss.segment()));
    losses.values().removeIf(loss -> loss.age() > REMEMBERED_ROUNDS);
    losses.putAll(round.found);
  }

  /** The losses that one round finds. Only one thread may use it. */
  static final class Round {
    private final Map<Key, Loss> found = new HashMap<>();

    void ofSegment(JobId job, SegmentPath segment, String why) {
      found.putIfAbsent(new Key(job, Kind.STATE), new Loss(why, 0, segment));
    }

    boolean hasSegmentOf(JobId job) {
      return found.containsKey(new Key(job, Kind.STATE));
    }

    void ofJar(JobId job, String why) {
      found.putIfAbsent(new Key(job, Kind.CODE), new Loss(why, 0, null));
    }

    void ofMetadata(JobId job, String why, boolean replaced) {
      found.put(new Key(job, Kind.METADATA), new Loss(why, replaced ? 1 : 0, null));
    }
  }

  /** Returns the losses of the jobs that have not ended. */
  synchronized List<UnreadableFile> of(ClusterState state) {
    List<UnreadableFile> files = new ArrayList<>();
    losses.forEach(
        (key, loss) -> {
          JobState job = state.job(key.job());
          if (job != null && !job.status().isEnded() && files.size() < MAX_REPORTED) {
            files.add(
                new UnreadableFile(
                    job.spec().name(), loss.why(), key.kind().name(), isReplaced(job, loss)));
          }
        });
    return files;
  }

  private static boolean isReplaced(JobState job, Loss loss) {
    SegmentPath segment = loss.segment();
    return loss.age() > 0
        || (segment != null && !job.files().isLive(segment) && job.files().missing().size() == 0);
  }
}
