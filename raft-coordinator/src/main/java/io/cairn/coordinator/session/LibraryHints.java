package io.cairn.coordinator.session;

import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Library;
import io.cairn.protocol.v1.HeartbeatReply;
import io.cairn.protocol.v1.LibrariesInUse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells one agent which libraries the running jobs of its pool use. A library is a jar that a job
 * needs besides its own jar. The agent downloads the libraries in advance, so that it can take over
 * tasks of these jobs without waiting for hundreds of megabytes. Only the single thread that runs
 * all sessions may use this class.
 */
final class LibraryHints {
  /**
   * The number of heartbeats between two computations of the list of libraries. Each computation
   * has to visit all jobs.
   */
  static final int HEARTBEATS_APART = 8;

  /**
   * Only this many of the newest jobs count. Jobs with libraries mostly have the same libraries.
   */
  private static final int MAX_JOBS = 16;

  private List<Library> sent = List.of();
  private long heartbeats;

  /** Adds the libraries to the reply to a heartbeat, if they differ from those sent last. */
  void addTo(HeartbeatReply.Builder reply, ClusterState state, String pool) {
    if (heartbeats++ % HEARTBEATS_APART != 0) {
      return;
    }
    List<Library> now = inUse(state, pool);
    if (!now.equals(sent)) {
      sent = now;
      reply.setLibraries(LibrariesInUse.newBuilder().addAllLibraries(toWire(now)));
    }
  }

  static List<io.cairn.protocol.v1.Library> toWire(List<Library> libraries) {
    return libraries.stream()
        .map(library -> RecordCodec.encode(library, io.cairn.protocol.v1.Library.parser()))
        .toList();
  }

  /**
   * Returns the libraries of the newest jobs first. A job that has not run yet is left out, because
   * the agents that are deploying that job need their downloads more urgently.
   */
  private static List<Library> inUse(ClusterState state, String pool) {
    Deque<JobState> newest = new ArrayDeque<>();
    for (JobState job : state.jobs().values()) {
      boolean hasRun = job.status() == JobStatus.RUNNING || !job.newestCompleted().isNone();
      if (!job.spec().libraries().isEmpty()
          && !job.status().isEnded()
          && hasRun
          && job.pool().equals(pool)) {
        newest.addFirst(job);
      }
    }
    Map<String, Library> distinct = new LinkedHashMap<>();
    newest.stream()
        .limit(MAX_JOBS)
        .flatMap(job -> job.spec().libraries().stream())
        .forEach(library -> distinct.putIfAbsent(library.sha256(), library));
    return distinct.values().stream().limit(Library.MAX_PER_JOB).toList();
  }
}
