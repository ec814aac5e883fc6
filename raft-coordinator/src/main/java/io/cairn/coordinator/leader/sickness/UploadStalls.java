package io.cairn.coordinator.leader.sickness;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.leader.agents.AgentSigns;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.sickness.Evidence;
import io.cairn.coordinator.sickness.WordedCauses;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.health.ProbeHistory;
import io.cairn.process.health.Reading;
import io.cairn.process.text.PrivateText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the agents that have snapshots on their disks, but upload nothing, or whose uploads the
 * store keeps refusing. Only the leader's thread may use this class.
 *
 * <p>A snapshot that is on the disk waits neither for a hot key nor for backpressure. The snapshot
 * of a sink is left out, because it waits for the sink's own store. A large upload counts as
 * progress for all snapshots of its agent, because they may be queued behind it.
 */
final class UploadStalls {
  /** An agent's snapshots are overdue when it has uploaded nothing for this long. */
  static final long OVERDUE_MILLIS = 20_000;

  /** A client may buffer what counts as uploaded. It gets the time to send that at 1 MB/s. */
  private static final long BYTES_PER_MILLI = 1_000;

  private static final long LONGEST_BUFFERING_MILLIS = 130_000;

  /** So many checkpoints of each job are searched for the peers' uploads. */
  private static final int RECENT_CHECKPOINTS = 3;

  private final Supplier<CompletableFuture<?>> writeTest;
  private Map<Upload, Long> highestBytes = Map.of();
  private final Map<AgentId, Long> dueMillis = new HashMap<>();
  private final Map<AgentId, Long> uploadedMillis = new HashMap<>();

  /**
   * When each agent's uploads were last overdue, if that was less than {@link #OVERDUE_MILLIS} ago.
   */
  private final Map<AgentId, Long> stalledMillis = new HashMap<>();

  private @Nullable ProbeHistory writes;
  private @Nullable CompletableFuture<?> writing;
  private long nextWriteMillis;
  private long nowMillis;

  private record Upload(
      AgentId agent, JobId job, CheckpointId checkpoint, int task, long sinceMillis) {}

  UploadStalls(Supplier<CompletableFuture<?>> writeTest) {
    this.writeTest = writeTest;
  }

  /** Returns how long snapshots have been overdue, by agent and job id. */
  Map<AgentId, Map<Long, Evidence.Stall>> update(LeaderView view) {
    nowMillis = view.nowMillis();
    Map<Upload, Long> highest = new LinkedHashMap<>();
    Set<AgentId> waiting = new HashSet<>();
    for (Upload upload : waiting(view)) {
      // A repeated try begins at zero, and is no progress until it gets further than the last.
      long before = highestBytes.getOrDefault(upload, 0L);
      AgentState agent = view.state().agent(upload.agent());
      var key = new AgentSigns.Upload(upload.job(), upload.checkpoint(), upload.task());
      long bytes = agent == null ? 0 : view.signs(agent).uploadedBytes().getOrDefault(key, 0L);
      highest.put(upload, Math.max(before, bytes));
      waiting.add(upload.agent());
      if (bytes > before || !dueMillis.containsKey(upload.agent())) {
        progressed(upload.agent(), bytes);
      }
    }
    highestBytes.keySet().stream()
        .filter(upload -> !highest.containsKey(upload))
        .forEach(ended -> progressed(ended.agent(), 0));
    highestBytes = highest;
    dueMillis.keySet().retainAll(waiting);
    Map<AgentId, Map<Long, Evidence.Stall>> stalls = new HashMap<>();
    boolean overdue = false;
    for (Upload upload : highest.keySet()) {
      if (!view.state().existing(upload.job()).spec().graph().isSink(upload.task())) {
        long millis = Math.max(0, nowMillis - dueMillis.getOrDefault(upload.agent(), nowMillis));
        overdue |= millis > 0;
        stalls
            .computeIfAbsent(upload.agent(), agent -> new TreeMap<>())
            .computeIfAbsent(
                upload.job().value(),
                job ->
                    new Evidence.Stall(
                        millis,
                        upload.sinceMillis(),
                        "its snapshots of checkpoint "
                            + upload.checkpoint()
                            + " do not reach the blob store"));
      }
    }
    for (JobState job : view.state().jobs().values()) {
      overdue |= addRefusals(view, job, stalls);
    }
    testWrites(overdue);
    stalls.forEach(
        (agent, own) -> {
          if (own.values().stream().anyMatch(stall -> stall.millis() > 0)) {
            stalledMillis.put(agent, nowMillis);
          }
        });
    stalledMillis.values().removeIf(last -> nowMillis - last >= OVERDUE_MILLIS);
    if (overdue) {
      view.state().jobs().values().forEach(this::noteUploads);
    } else {
      uploadedMillis.clear();
    }
    return stalls;
  }

  /** A small snapshot travels in its ack, and so proves nothing about the store. */
  private void noteUploads(JobState job) {
    int left = RECENT_CHECKPOINTS;
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (left-- == 0 || !job.isLiveAttempt(checkpoint.attempt())) {
        return;
      }
      List<Placement> places = Slots.of(job);
      for (int task = 0; task < checkpoint.taskCount(); task++) {
        TaskProgress row = checkpoint.tasks().get(task);
        SnapshotHandle handle = row == null ? null : row.handle();
        if (handle != null && handle.segment().isPresent()) {
          uploadedMillis.merge(
              places.get(task).agent(), checkpoint.requestedElapsedMillis(), Math::max);
        }
      }
    }
  }

  /**
   * Returns {@link Evidence.Member#uploadedMillis}. It is known only while an upload stalls. The
   * first agent to recover from an outage proves nothing, until the others have had time to try
   * again.
   */
  long uploadedMillis(AgentId agent) {
    return stalledMillis.containsKey(agent) ? -1 : uploadedMillis.getOrDefault(agent, -1L);
  }

  /** Adds the agent that has lately failed several checkpoints in a row, if there is one. */
  private static boolean addRefusals(
      LeaderView view, JobState job, Map<AgentId, Map<Long, Evidence.Stall>> stalls) {
    AgentId agent = null;
    long lastMillis = 0;
    long spanMillis = 0;
    long sinceMillis = 0;
    int count = 0;
    for (CheckpointState checkpoint : job.checkpoints().all().descendingValues()) {
      if (checkpoint.status().isUnfinished()) {
        continue;
      }
      AgentId refused = refusedAgent(view.state(), job, checkpoint);
      if (refused == null || (agent != null && !agent.equals(refused))) {
        break;
      }
      agent = refused;
      sinceMillis = ++count <= 2 ? checkpoint.requestedElapsedMillis() : sinceMillis;
      lastMillis = Math.max(lastMillis, checkpoint.endedElapsedMillis());
      spanMillis = lastMillis - checkpoint.endedElapsedMillis();
    }
    if (agent == null || spanMillis == 0 || view.elapsedMillis() - lastMillis > OVERDUE_MILLIS) {
      return false;
    }
    stalls
        .computeIfAbsent(agent, id -> new TreeMap<>())
        .put(
            job.id().value(),
            new Evidence.Stall(spanMillis, sinceMillis, "the blob store refuses its snapshots"));
    return true;
  }

  private static @Nullable AgentId refusedAgent(
      ClusterState state, JobState job, CheckpointState checkpoint) {
    AbortCause cause = checkpoint.cause();
    return cause != null
            && cause.hasTask()
            && job.isLiveAttempt(checkpoint.attempt())
            && (state.hasLevel(SinceLevel.OUTCOMES)
                ? cause.uploadRefused()
                : WordedCauses.isRefusedUpload(PrivateText.plain(cause.detail())))
        ? Slots.of(job).get(cause.task()).agent()
        : null;
  }

  /** Returns whether the store has taken the leader's writes since a snapshot became overdue. */
  Reading writes() {
    return writes == null ? Reading.UNKNOWN : writes.reading();
  }

  private void progressed(AgentId agent, long bytes) {
    long buffering = Math.min(LONGEST_BUFFERING_MILLIS, bytes / BYTES_PER_MILLI);
    dueMillis.merge(agent, nowMillis + OVERDUE_MILLIS + buffering, Math::max);
  }

  /** Most checkpoints end within moments, and their tasks are not examined. */
  private static List<Upload> waiting(LeaderView view) {
    List<Upload> uploads = new ArrayList<>();
    for (JobState job : view.state().jobs().values()) {
      for (CheckpointState open : job.unfinished()) {
        if (job.isLiveAttempt(open.attempt())
            && view.elapsedMillis() - open.requestedElapsedMillis() > 2 * Examiner.RENEW_MILLIS) {
          List<Placement> places = Slots.of(job);
          for (int task = 0; task < open.taskCount(); task++) {
            TaskProgress row = open.tasks().get(task);
            if (row != null && row.phase() == SnapshotPhase.LOCAL) {
              uploads.add(
                  new Upload(
                      places.get(task).agent(),
                      job.id(),
                      open.id(),
                      task,
                      open.requestedElapsedMillis()));
            }
          }
        }
      }
    }
    return uploads;
  }

  private void testWrites(boolean wanted) {
    if (writing != null && writes != null) {
      if (writing.isDone()) {
        // The history forgives a slow first probe, but here it shows that the store was in trouble.
        boolean slow = writes.reading().why().equals(ProbeHistory.NO_ANSWER);
        writes.ended(slow || writing.isCompletedExceptionally() ? "the write has failed" : "");
        writing = null;
        nextWriteMillis = nowMillis + ProbeHistory.PAUSE_MILLIS;
      }
    } else if (!wanted) {
      writes = null;
    } else if (nowMillis >= nextWriteMillis) {
      writes =
          writes == null
              ? new ProbeHistory(() -> TimeUnit.MILLISECONDS.toNanos(nowMillis))
              : writes;
      writes.begun();
      writing = writeTest.get();
    }
  }
}
