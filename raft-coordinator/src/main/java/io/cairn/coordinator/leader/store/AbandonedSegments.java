package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the open segments that checkpoints need, and that their writers have not closed. HDFS
 * restores no lost replica of an open file, and lists it with too short a length. It does not close
 * the file by itself while the writer's process has any other open file. Only one thread at a time
 * may use this class, and its methods block on the store.
 */
final class AbandonedSegments {
  /** A living agent closes the segments of an ended attempt within this time. */
  static final long AFTER_ATTEMPT_MILLIS = 3_000;

  /** An agent ends each segment after 30 s, so one that is older has no writer. */
  static final long AFTER_AGE_MILLIS = 45_000;

  /** Asking HDFS again any sooner would only begin its work anew. */
  static final long AGAIN_MILLIS = 10_000;

  private static final Logger log = LoggerFactory.getLogger(AbandonedSegments.class);

  private final BlobStore store;
  private Map<String, Watched> watched = Map.of();

  private static final class Watched {
    long dueMillis;
    boolean asked;
    boolean closed;

    Watched(long dueMillis) {
      this.dueMillis = dueMillis;
    }
  }

  AbandonedSegments(BlobStore store) {
    this.store = store;
  }

  /** Notes the segments that are needed now, and closes those that are due. */
  void look(ClusterState state, long nowMillis) {
    Map<String, Watched> needed = new HashMap<>();
    for (JobState job : state.jobs().values()) {
      for (SegmentPath segment : job.files().holders().keySet()) {
        if (segment.value().contains(AppendingStore.MARK)) {
          String path = StorePaths.segment(job.id(), segment);
          Watched one = watched.getOrDefault(path, new Watched(nowMillis + AFTER_AGE_MILLIS));
          if (!one.asked && !mayBeWritten(job, segment)) {
            one.dueMillis = Math.min(one.dueMillis, nowMillis + AFTER_ATTEMPT_MILLIS);
          }
          needed.put(path, one);
        }
      }
    }
    watched = needed;
    needed.forEach(
        (path, one) -> {
          if (!one.closed && nowMillis >= one.dueMillis) {
            one.asked = true;
            one.dueMillis = nowMillis + AGAIN_MILLIS;
            one.closed = close(path);
          }
        });
  }

  /** The agents of a failed attempt still upload the snapshots of a checkpoint that is salvaged. */
  private static boolean mayBeWritten(JobState job, SegmentPath segment) {
    AttemptState attempt = job.attempt();
    return attempt != null
        && segment.attempt().compareTo(attempt.regions().whole()) >= 0
        && (job.status().hasLiveAttempt() || !job.unfinished().isEmpty());
  }

  private boolean close(String path) {
    try {
      return AppendingStore.closeOpen(store, path);
    } catch (IOException e) {
      log.warn("{} may still be open, and cannot be closed now: {}", path, e.toString());
      return false;
    }
  }
}
