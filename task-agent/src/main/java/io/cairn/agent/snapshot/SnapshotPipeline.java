package io.cairn.agent.snapshot;

import io.cairn.agent.JobAttempts;
import io.cairn.agent.OneLine;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.api.SinceLevel;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.CheckpointKind;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.KeptSnapshots;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.protocol.v1.SnapshotStats;
import io.cairn.protocol.v1.UploadProgress;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.state.PendingSnapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Takes over each snapshot once it is complete on this machine. The pipeline records the snapshot
 * in the local journal, and reports to the coordinators that it is on this disk. It then uploads
 * the snapshot and sends the checkpoint ack. A snapshot takes these forms, in this order:
 *
 * <ol>
 *   <li>{@link PendingSnapshot} is the state as it was at the barrier, while the task continues.
 *   <li>{@link LocalSnapshot} is that state in files on this disk, or in memory if it is small.
 *   <li>{@link TaskSnapshot} adds the measurements, and is passed to {@link #taken}.
 *   <li>{@link JournalEntry} lets the next process of this agent find the snapshot.
 *   <li>{@link StoredSnapshot} is its location in the blob store. Later snapshots may build on it.
 *   <li>{@link SnapshotHandle}, or handle, is the form in which the ack, the Raft log and the
 *       checkpoint's metadata hold that location.
 * </ol>
 *
 * <p>An incremental snapshot builds on an earlier checkpoint, called its base. The ack may refer
 * only to newly uploaded files and to the files of that base. An upload therefore waits until a job
 * view has named the base. A job view is the message in which the leading coordinator tells the
 * agents the current state of a job. It may arrive later than the barrier. When a view shows that a
 * checkpoint has ended, its uploads are cancelled and its snapshots are deleted.
 *
 * <p>The threads that finish local snapshots call {@link #taken}. Unless noted otherwise, the other
 * methods must be called by the agent's decision thread, which owns this object's state. The worker
 * pool runs the deletions, and the journal writes that follow an upload.
 */
public final class SnapshotPipeline {

  private final String agentId;
  private final LocalSnapshots local;
  private final SegmentUploader uploader;
  private final SnapshotReports reports;
  private final Executor agentThread;
  private final Executor workers;

  private final KnownBases bases = new KnownBases();
  private final Announcements announcements = new Announcements();
  private final InheritedSnapshots inherited;
  private final CompletedSnapshots completedSnapshots;
  private final Map<Long, JobView> views = new HashMap<>();

  /** The highest checkpoint that a view has mentioned, by job. */
  private final Map<Long, Long> highestAnnounced = new HashMap<>();

  private final Map<SnapshotId, Upload> uploads = new LinkedHashMap<>();

  /** The number of snapshots that are being journalled and are not yet in {@link #uploads}. */
  private final AtomicInteger beingTaken = new AtomicInteger();

  /**
   * Creates an idle pipeline.
   *
   * @param agentThread the single thread that owns this pipeline's state
   * @param workers the threads for short blocking work
   */
  public SnapshotPipeline(
      String agentId,
      LocalSnapshots local,
      SegmentUploader uploader,
      SnapshotReports reports,
      Executor agentThread,
      Executor workers) {
    this.agentId = agentId;
    this.local = local;
    this.uploader = uploader;
    this.reports = reports;
    this.agentThread = agentThread;
    this.workers = workers;
    this.inherited = new InheritedSnapshots(local);
    this.completedSnapshots = new CompletedSnapshots(local, workers);
  }

  /**
   * Takes over a snapshot that is complete on this disk, or is small and in memory.
   *
   * @param taskName the task's name, as {@code operator/instance}
   * @throws IOException if the journal cannot be written; the snapshot then does not count
   */
  public void taken(SnapshotId id, String taskName, TaskSnapshot snapshot) throws IOException {
    Upload upload = new Upload(snapshot, taskName);
    beingTaken.incrementAndGet();
    try {
      local.record(id, snapshot.local());
      if (snapshot.recycler() != null) {
        local.recycleWith(id, snapshot.recycler());
      }
      Failpoint.AFTER_LOCAL.reached();
      reports.local(id);
    } catch (IOException | RuntimeException e) {
      beingTaken.decrementAndGet();
      throw e;
    }
    agentThread.execute(
        () -> {
          uploads.put(id, upload);
          beingTaken.decrementAndGet();
          beginUpload(id);
        });
  }

  /**
   * Reports that a task could not take its snapshot, so the checkpoint cannot complete. The task
   * keeps running. Any thread may call this method.
   */
  public void declined(SnapshotId id, String reason) {
    reports.declined(id, reason);
    workers.execute(() -> local.delete(id));
  }

  /**
   * Returns one snapshot of each job that has any on this disk. Any thread may call this method.
   */
  public Collection<SnapshotId> kept() {
    return local.oneOfEachJob();
  }

  /**
   * Returns the local snapshots of halted jobs, which are jobs whose tasks must not run for now.
   * Only the snapshots of each job's newest completed checkpoint are listed.
   */
  public List<KeptSnapshots> keptOfHeldJobs() {
    List<KeptSnapshots> kept = new ArrayList<>();
    for (JobView view : views.values()) {
      long completed = view.getCompletedCheckpoint();
      if (view.getHalted() && completed > 0) {
        List<Integer> tasks =
            local.ofJob(view.getJobId()).stream()
                .filter(id -> id.checkpointId() == completed)
                .map(SnapshotId::task)
                .toList();
        if (!tasks.isEmpty()) {
          kept.add(
              KeptSnapshots.newBuilder()
                  .setJobId(view.getJobId())
                  .setCheckpointId(completed)
                  .addAllTasks(tasks)
                  .build());
        }
      }
    }
    return kept;
  }

  /** Notes that a task has restored this snapshot, so that later snapshots may build on it. */
  public void restored(long jobId, int task, long checkpointId, StoredSnapshot snapshot) {
    bases.put(jobId, task, checkpointId, snapshot);
  }

  /** Works like {@link #restored} for a task that a rescale has built from these snapshots. */
  public void rescaled(long jobId, int task, long checkpointId, List<StoredSnapshot> old) {
    bases.put(jobId, task, checkpointId, new KnownBases.Reusable(null, List.copyOf(old)));
  }

  /**
   * Applies a job's new view. It starts the uploads whose base is now known, and cancels the
   * uploads of checkpoints that have ended.
   */
  public void view(JobView view) {
    long jobId = view.getJobId();
    if (view.getEnded()) {
      dropJob(jobId);
      return;
    }
    JobView before = views.put(jobId, view);
    if (before == null || before.getCompletedCheckpoint() != view.getCompletedCheckpoint()) {
      completedSnapshots.completed(jobId, view.getCompletedCheckpoint());
    }
    announcements.view(view, System.nanoTime());
    long highest = view.getSettledCheckpoint();
    for (RunningCheckpoint running : view.getRunningList()) {
      highest = Math.max(highest, running.getCheckpointId());
    }
    highestAnnounced.merge(jobId, highest, Math::max);
    uploader.cancelAttempts(JobPaths.root(jobId), JobAttempts.oldest(view) - 1);
    for (SnapshotId id : List.copyOf(uploads.keySet())) {
      if (id.jobId() == jobId && isOver(id, view)) {
        drop(id);
      }
    }
    long oldestNeeded = view.getCompletedCheckpoint();
    for (RunningCheckpoint running : view.getRunningList()) {
      if (running.getBaseCheckpoint() > 0) {
        oldestNeeded = Math.min(oldestNeeded, running.getBaseCheckpoint());
      }
    }
    bases.forgetBelow(jobId, oldestNeeded);
    prune(view);
    inherited.takeWanted(view).forEach(entry -> resume(entry, view));
    for (SnapshotId id : List.copyOf(uploads.keySet())) {
      beginUpload(id);
    }
  }

  /**
   * Takes over a snapshot that an earlier process of this agent has taken. The snapshot's ack has
   * not reached the coordinators' log.
   */
  private void resume(JournalEntry entry, JobView view) {
    SnapshotId id = entry.id();
    reports.resumed(id);
    if (entry.handle().isPresent()) {
      reports.complete(ack(id, entry.handle().get(), SnapshotStats.getDefaultInstance()));
      return;
    }
    for (RunningCheckpoint running : view.getRunningList()) {
      if (running.getCheckpointId() == id.checkpointId()) {
        long base = running.getBaseCheckpoint();
        inherited
            .stored(id.jobId(), id.task(), base)
            .ifPresent(stored -> bases.put(id.jobId(), id.task(), base, stored));
      }
    }
    workers.execute(() -> readInherited(entry));
  }

  /** Reads a snapshot of an earlier process, and queues its upload. This runs on a worker. */
  private void readInherited(JournalEntry entry) {
    SnapshotId id = entry.id();
    try {
      TaskSnapshot snapshot = new TaskSnapshot(id.checkpointId(), entry.snapshot(), 0, 0, 0);
      agentThread.execute(
          () -> {
            uploads.put(id, new Upload(snapshot, "task " + id.task()));
            beginUpload(id);
          });
    } catch (IOException e) {
      reports.declined(id, "its local snapshot cannot be read again: " + OneLine.of(e));
    }
  }

  /**
   * Notes that tasks of a job have stopped. If the job had ended before they did, this deletes the
   * snapshots that they have taken since.
   */
  public void stopped(long jobId) {
    if (!views.containsKey(jobId)) {
      dropJob(jobId);
    }
  }

  /** Returns whether no snapshot is being uploaded or waits for its upload. */
  public boolean isIdle() {
    return beingTaken.get() == 0 && uploads.isEmpty();
  }

  /** Returns the progress of the running uploads. */
  public List<UploadProgress> progress() {
    List<UploadProgress> running = new ArrayList<>();
    uploads.forEach(
        (id, upload) -> {
          if (upload.begun) {
            running.add(
                UploadProgress.newBuilder()
                    .setJobId(id.jobId())
                    .setCheckpointId(id.checkpointId())
                    .setTask(id.task())
                    .setUploadedBytes(upload.uploadedBytes)
                    .setTotalBytes(upload.totalBytes)
                    .setTrouble(upload.currentTrouble())
                    .addAllPublicRanges(Upload.ALL_PUBLIC)
                    .build());
          }
        });
    return running;
  }

  private void dropJob(long jobId) {
    views.remove(jobId);
    highestAnnounced.remove(jobId);
    announcements.forget(jobId);
    bases.forgetJob(jobId);
    inherited.forgetJob(jobId);
    uploads.keySet().stream().filter(id -> id.jobId() == jobId).toList().forEach(this::drop);
    uploader.cancelAttempts(JobPaths.root(jobId), Long.MAX_VALUE);
    Set<Long> running = Set.copyOf(views.keySet());
    workers.execute(
        () -> {
          local.ofJob(jobId).forEach(local::delete);
          local.deleteEmptyDirectories(running);
        });
  }

  /**
   * Returns whether the snapshot's checkpoint has ended, or the run of the job (attempt) that took
   * it. Checkpoints may end in any order. A checkpoint up to the highest announced id has ended
   * unless the view lists it as running. A checkpoint with a higher id has not ended; its barrier
   * has merely arrived before the view that announces it.
   */
  private boolean isOver(SnapshotId id, JobView view) {
    long checkpoint = id.checkpointId();
    if (JobAttempts.isOver(view, id.attempt()) || checkpoint <= view.getSettledCheckpoint()) {
      return true;
    }
    return checkpoint <= highestAnnounced.getOrDefault(id.jobId(), 0L)
        && view.getRunningList().stream().noneMatch(r -> r.getCheckpointId() == checkpoint);
  }

  private void drop(SnapshotId id) {
    Upload upload = uploads.remove(id);
    if (upload != null && upload.begun) {
      uploader.cancel(upload.root, id.checkpointId());
    }
  }

  /**
   * Deletes the local snapshots of ended checkpoints. Those of the newest completed checkpoint are
   * kept for restarts.
   */
  private void prune(JobView view) {
    List<SnapshotId> over =
        local.ofJob(view.getJobId()).stream()
            .filter(id -> isOver(id, view) && id.checkpointId() != view.getCompletedCheckpoint())
            .toList();
    if (!over.isEmpty()) {
      workers.execute(() -> over.forEach(local::delete));
    }
  }

  private void beginUpload(SnapshotId id) {
    Upload upload = uploads.get(id);
    JobView view = views.get(id.jobId());
    if (upload == null || upload.begun || view == null || view.getAttempt() < id.attempt()) {
      return;
    }
    if (isOver(id, view)) {
      drop(id);
      workers.execute(() -> local.delete(id));
      return;
    }
    for (RunningCheckpoint running : view.getRunningList()) {
      if (running.getCheckpointId() == id.checkpointId()) {
        upload.begun = true;
        upload.endsAttempt =
            running.getKind() == CheckpointKind.CHECKPOINT_KIND_RELOCATION
                || running.getKind() == CheckpointKind.CHECKPOINT_KIND_RESCALE
                || running.getKind() == CheckpointKind.CHECKPOINT_KIND_UPGRADE;
        upload.root = JobPaths.root(id.jobId(), running);
        upload.appends = running.getAppends();
        if (Failpoint.isAnyArmed()) {
          workers.execute(() -> uploadSoon(id, upload, running.getBaseCheckpoint()));
        } else {
          upload(id, upload, running.getBaseCheckpoint());
        }
        return;
      }
    }
  }

  /**
   * Starts an upload. This runs on a worker, because the failpoint, a hook for fault injection in
   * tests, may block.
   */
  private void uploadSoon(SnapshotId id, Upload upload, long baseCheckpoint) {
    Failpoint.BEFORE_UPLOAD.reached();
    agentThread.execute(
        () -> {
          if (uploads.get(id) == upload) {
            upload(id, upload, baseCheckpoint);
          }
        });
  }

  private void upload(SnapshotId id, Upload upload, long baseCheckpoint) {
    long begun = System.nanoTime();
    LocalSnapshot files = upload.snapshot.local();
    KnownBases.Reusable base = bases.find(id.jobId(), id.task(), baseCheckpoint);
    UploadRequest request =
        new UploadRequest(
            upload.root,
            id.checkpointId(),
            id.attempt(),
            agentId,
            upload.taskName,
            mayBecomeBase(id, upload) && !upload.endsAttempt ? files : files.withoutFilesAhead(),
            base.own(),
            upload);
    var unused =
        uploader
            .upload(request, base.rescaledFrom(), upload.appends)
            .whenCompleteAsync(
                (stored, failure) -> {
                  if (failure != null) {
                    agentThread.execute(() -> failed(id, failure));
                  } else {
                    finishOrFail(id, upload, stored, Duration.ofNanos(System.nanoTime() - begun));
                  }
                },
                workers);
  }

  /**
   * Finishes an upload, and declines the checkpoint if that throws. The future would otherwise
   * swallow the exception, and the checkpoint would wait for its timeout.
   */
  private void finishOrFail(SnapshotId id, Upload upload, StoredSnapshot stored, Duration took) {
    try {
      finish(id, upload, stored, took);
    } catch (RuntimeException | Error e) {
      agentThread.execute(() -> failed(id, e));
    }
  }

  /** Writes the handle to the journal, which must happen before the ack. This runs on a worker. */
  private void finish(SnapshotId id, Upload upload, StoredSnapshot stored, Duration took) {
    SnapshotHandle handle = SnapshotHandles.toWire(stored);
    Failpoint.AFTER_UPLOAD.reached();
    try {
      local.recordHandle(id, handle);
    } catch (IOException e) {
      agentThread.execute(() -> failed(id, e));
      return;
    }
    Failpoint.BEFORE_ACK.reached();
    agentThread.execute(() -> acknowledge(id, upload, stored, took));
  }

  private void acknowledge(SnapshotId id, Upload upload, StoredSnapshot stored, Duration took) {
    if (!uploads.remove(id, upload)) {
      return; // the checkpoint has ended in the meantime
    }
    if (mayBecomeBase(id, upload)) {
      bases.put(id.jobId(), id.task(), id.checkpointId(), stored);
    }
    reports.uploaded(id, stored.uploadedBytes(), took);
    JobView view = views.get(id.jobId());
    boolean counts = view != null && view.getFormatLevel() >= SinceLevel.COUNTED_REPLICAS;
    SnapshotStats stats =
        SnapshotStats.newBuilder()
            .setAlignMillis(upload.snapshot.alignMillis())
            .setBarrierMillis(announcements.millisUntil(id, upload.begunNanos))
            .setOvertakenBytes(upload.snapshot.inFlightBytes())
            .setLocalMillis(upload.snapshot.localMillis())
            .setUploadMillis(took.toMillis())
            .setUploadedBytes(stored.uploadedBytes())
            .setCostMicros(upload.snapshot.cost().micros(uploader.nanosFor(stored.uploadedBytes())))
            .setUnderReplicatedFiles(counts ? uploader.underReplicated(upload.root, stored) : 0)
            .build();
    reports.complete(ack(id, SnapshotHandles.toWire(stored), stats));
  }

  /** Returns false for a savepoint, which has a directory of its own and is never a base. */
  private static boolean mayBecomeBase(SnapshotId id, Upload upload) {
    return upload.root.equals(JobPaths.root(id.jobId()));
  }

  private static CheckpointComplete ack(SnapshotId id, SnapshotHandle handle, SnapshotStats stats) {
    return CheckpointComplete.newBuilder()
        .setJobId(id.jobId())
        .setAttempt(id.attempt())
        .setTask(id.task())
        .setCheckpointId(id.checkpointId())
        .setHandle(handle)
        .setStats(stats)
        .build();
  }

  private void failed(SnapshotId id, @Nullable Throwable failure) {
    Upload upload = uploads.remove(id);
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (upload != null && !(cause instanceof CancellationException)) {
      reports.declined(
          id, "its snapshot cannot be uploaded: " + (cause == null ? "?" : OneLine.of(cause)));
    }
  }
}
