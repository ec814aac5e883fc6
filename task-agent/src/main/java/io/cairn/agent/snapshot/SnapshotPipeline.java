package io.cairn.agent.snapshot;

import io.cairn.agent.Thrown;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.agent.uploads.AckGroups;
import io.cairn.agent.uploads.JobAttempts;
import io.cairn.agent.uploads.JobUploads;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.api.SinceLevel;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.KeptSnapshots;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.protocol.v1.SnapshotStats;
import io.cairn.protocol.v1.UploadProgress;
import io.cairn.storage.blob.StoreTrouble;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.PendingSnapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Takes over each snapshot once it is complete on this machine. The pipeline records the snapshot
 * in a receipt, and reports to the coordinators that it is on this disk. It then uploads the
 * snapshot and sends the checkpoint ack. A snapshot takes these forms, in this order:
 *
 * <ol>
 *   <li>{@link PendingSnapshot} is the state as it was at the barrier, while the task continues.
 *   <li>{@link LocalSnapshot} is that state in files on this disk, or in memory if it is small.
 *   <li>{@link TaskSnapshot} adds the measurements, and is passed to {@link #taken}.
 *   <li>{@link Receipt} lets the next process of this agent find the snapshot.
 *   <li>{@link StoredSnapshot} is its location in the blob store. Later snapshots may build on it.
 *   <li>{@link SnapshotHandle}, or handle, is the form in which the ack, the Raft log and the
 *       checkpoint's metadata hold that location.
 * </ol>
 *
 * <p>This class decides nothing. It feeds each job's {@link JobUploads}, and carries out the
 * actions of that state machine.
 *
 * <p>The threads that finish local snapshots call {@link #taken}. Unless noted otherwise, the other
 * methods must be called by the agent's decision thread, which owns this object's state. The worker
 * pool runs the deletions, and the receipt writes that follow an upload.
 */
public final class SnapshotPipeline {

  private final UploadRequests requests;
  private final LocalSnapshots local;
  private final SegmentUploader uploader;
  private final SnapshotReports reports;
  private final Executor agentThread;
  private final Executor workers;

  private final Announcements announcements = new Announcements();
  private final CompletedSnapshots completedSnapshots;
  private final Map<Long, JobUploads<Reusable>> jobs = new HashMap<>();
  private final JobUploads.Actions<Reusable> actions = new Carrier();

  private final Map<SnapshotId, Upload> uploads = new LinkedHashMap<>();
  private final AckGroups<UploadRequests.Due> groups = new AckGroups<>(this::uploadWithAcks);

  /**
   * The number of snapshots that are getting their receipts and are not yet in {@link #uploads}.
   */
  private final AtomicInteger beingTaken = new AtomicInteger();

  /**
   * Creates an idle pipeline, which inherits the snapshots on the disk. No task may have run yet.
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
    this.requests = new UploadRequests(agentId, uploader);
    this.local = local;
    this.uploader = uploader;
    this.reports = reports;
    this.agentThread = agentThread;
    this.workers = workers;
    this.completedSnapshots = new CompletedSnapshots(local, workers);
    for (SnapshotId any : local.oneOfEachJob()) {
      for (SnapshotId id : local.ofJob(any.jobId())) {
        Optional<SnapshotHandle> handle = local.entry(id).flatMap(Receipt::handle);
        job(id.jobId())
            .inherited(id, handle.map(SnapshotHandles::fromWire).map(Reusable::of).orElse(null));
      }
    }
  }

  private JobUploads<Reusable> job(long jobId) {
    return jobs.computeIfAbsent(jobId, absent -> new JobUploads<>());
  }

  private @Nullable JobView viewOf(long jobId) {
    JobUploads<Reusable> job = jobs.get(jobId);
    return job == null ? null : job.view();
  }

  /**
   * Takes over a snapshot that is complete on this disk, or is small and in memory.
   *
   * @param taskName the task's name, as {@code operator/instance}
   * @throws IOException if the receipt cannot be written; the snapshot then does not count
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
          job(id.jobId()).taken(id, actions);
          delete(job(id.jobId()), List.of(id));
        });
  }

  /**
   * Reports that a task could not take its snapshot, so the checkpoint cannot complete. The task
   * keeps running. Any thread may call this method.
   */
  public void declined(SnapshotId id, String reason) {
    reports.declined(id, reason, new SnapshotReports.Blame(false, false));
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
    for (JobUploads<Reusable> job : jobs.values()) {
      JobView view = job.view();
      long completed = view == null ? 0 : view.getCompletedCheckpoint();
      if (view != null && view.getHalted() && completed > 0) {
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
    job(jobId).restored(checkpointId, task, Reusable.of(snapshot));
  }

  /** Works like {@link #restored} for a task that a rescale has built from these snapshots. */
  public void rescaled(long jobId, int task, long checkpointId, List<StoredSnapshot> old) {
    job(jobId).restored(checkpointId, task, new Reusable(null, List.copyOf(old)));
  }

  /**
   * Applies a job's new view. It starts the uploads whose base is now known, and cancels the
   * uploads of checkpoints that have ended.
   *
   * @param tasks counts the tasks that run here after this view
   */
  public void view(JobView view, AckGroups.Tasks tasks) {
    long jobId = view.getJobId();
    if (view.getEnded()) {
      dropJob(jobId);
      groups.view(view, tasks);
      return;
    }
    JobView before = viewOf(jobId);
    // A frequent checkpoint replaces the completed one in a moment, so a sync would gain nothing.
    boolean lasts =
        view.getIdle()
            || view.getRunningList().stream().noneMatch(RunningCheckpoint::getStoresAcks);
    if (lasts
        && (before == null || before.getCompletedCheckpoint() != view.getCompletedCheckpoint())) {
      completedSnapshots.completed(jobId, view.getCompletedCheckpoint());
    }
    announcements.view(view, System.nanoTime());
    uploader.cancelAttempts(JobPaths.root(jobId), JobAttempts.oldest(view) - 1);
    job(jobId).view(view, actions);
    groups.view(view, tasks);
    delete(job(jobId), local.ofJob(jobId));
  }

  private void delete(JobUploads<Reusable> job, List<SnapshotId> unlessKept) {
    List<SnapshotId> over = unlessKept.stream().filter(id -> !job.keeps(id)).toList();
    if (!over.isEmpty()) {
      workers.execute(() -> over.forEach(local::delete));
    }
  }

  /**
   * Notes that tasks of a job have stopped. If the job had ended before they did, this deletes the
   * snapshots that they have taken since.
   */
  public void stopped(long jobId) {
    if (viewOf(jobId) == null) {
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
    jobs.remove(jobId);
    announcements.forget(jobId);
    uploads.keySet().stream().filter(id -> id.jobId() == jobId).toList().forEach(actions::cancel);
    uploader.cancelAttempts(JobPaths.root(jobId), Long.MAX_VALUE);
    Set<Long> running = Set.copyOf(jobs.keySet());
    workers.execute(
        () -> {
          local.ofJob(jobId).forEach(local::delete);
          local.deleteEmptyDirectories(running);
        });
  }

  /** Carries out the actions of all jobs. An inherited snapshot is not yet in {@link #uploads}. */
  private final class Carrier implements JobUploads.Actions<Reusable> {
    @Override
    public void upload(SnapshotId id, RunningCheckpoint checkpoint, @Nullable Reusable base) {
      Upload upload = uploads.get(id);
      Reusable reusable = base == null ? Reusable.NONE : base;
      if (upload == null) {
        resume(id, checkpoint, reusable);
      } else {
        begin(id, upload, checkpoint, reusable);
      }
    }

    @Override
    public void acknowledge(SnapshotId id, Reusable snapshot) {
      StoredSnapshot stored = Objects.requireNonNull(snapshot.own());
      Upload upload = uploads.remove(id);
      if (upload == null) {
        reports.resumed(id);
      } else {
        reports.uploaded(id, stored.uploadedBytes(), upload.took);
      }
      reports.complete(
          CheckpointComplete.newBuilder()
              .setJobId(id.jobId())
              .setAttempt(id.attempt())
              .setTask(id.task())
              .setCheckpointId(id.checkpointId())
              .setHandle(SnapshotHandles.toWire(stored))
              .setStats(
                  upload == null ? SnapshotStats.getDefaultInstance() : stats(id, upload, stored))
              .build());
    }

    @Override
    public void cancel(SnapshotId id) {
      groups.cancel(id);
      Upload upload = uploads.remove(id);
      if (upload != null && upload.begun) {
        uploader.cancel(upload.root, id.checkpointId());
      }
    }
  }

  /** Reads a snapshot of an earlier process on a worker, and then begins its upload. */
  private void resume(SnapshotId id, RunningCheckpoint checkpoint, Reusable base) {
    reports.resumed(id);
    workers.execute(
        () -> {
          try {
            Receipt entry =
                local.entry(id).orElseThrow(() -> new IOException("it has been deleted"));
            TaskSnapshot snapshot = new TaskSnapshot(id.checkpointId(), entry.snapshot(), 0, 0, 0);
            agentThread.execute(
                () -> {
                  if (isUploading(id)) {
                    Upload upload = new Upload(snapshot, "task " + id.task());
                    upload.isInherited = true;
                    uploads.put(id, upload);
                    begin(id, upload, checkpoint, base);
                  }
                });
          } catch (IOException e) {
            agentThread.execute(() -> failed(id, false, e));
          }
        });
  }

  private boolean isUploading(SnapshotId id) {
    JobUploads<Reusable> job = jobs.get(id.jobId());
    return job != null && job.isUploading(id);
  }

  private void begin(SnapshotId id, Upload upload, RunningCheckpoint running, Reusable base) {
    upload.begun = true;
    upload.root = JobPaths.root(id.jobId(), running);
    if (!Failpoint.isAnyArmed()) {
      upload(id, upload, running, base);
      return;
    }
    // The failpoint, a hook for fault injection in tests, may block.
    workers.execute(
        () -> {
          Failpoint.BEFORE_UPLOAD.reached();
          agentThread.execute(
              () -> {
                if (isUploading(id)) {
                  upload(id, upload, running, base);
                }
              });
        });
  }

  private void upload(SnapshotId id, Upload upload, RunningCheckpoint running, Reusable base) {
    var due = new UploadRequests.Due(upload, running, base);
    if (running.getStoresAcks()
        && !upload.isInherited
        && (id.task() > 0 || !running.getMetadataTemplate().isEmpty())) {
      groups.add(id, due);
    } else {
      await(id, upload, requests.alone(id, due));
    }
  }

  private void uploadWithAcks(Map<SnapshotId, UploadRequests.Due> group) {
    var results = requests.withAcks(group);
    group.forEach(
        (id, due) -> await(id, due.upload(), Objects.requireNonNull(results.get(id.task()))));
  }

  private void await(SnapshotId id, Upload upload, CompletableFuture<StoredSnapshot> result) {
    long begun = System.nanoTime();
    var unused =
        result.whenCompleteAsync(
            (stored, failure) -> {
              if (failure != null) {
                agentThread.execute(() -> failed(id, true, failure));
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
    } catch (IOException | RuntimeException | Error e) {
      agentThread.execute(() -> failed(id, true, e));
    }
  }

  /** Writes the handle to the receipt, which must happen before the ack. This runs on a worker. */
  private void finish(SnapshotId id, Upload upload, StoredSnapshot stored, Duration took)
      throws IOException {
    Failpoint.AFTER_UPLOAD.reached();
    local.recordHandle(id, SnapshotHandles.toWire(stored));
    Failpoint.BEFORE_ACK.reached();
    agentThread.execute(
        () -> {
          upload.took = took;
          JobUploads<Reusable> job = jobs.get(id.jobId());
          if (job != null) {
            job.uploaded(id, Reusable.of(stored), actions);
          }
        });
  }

  private SnapshotStats stats(SnapshotId id, Upload upload, StoredSnapshot stored) {
    JobView view = viewOf(id.jobId());
    int level = view == null ? 0 : view.getFormatLevel();
    boolean counts = level >= SinceLevel.COUNTED_REPLICAS;
    return SnapshotStats.newBuilder()
        .setAlignMillis(upload.snapshot.alignMillis())
        .setBarrierMillis(announcements.millisUntil(id, upload.begunNanos))
        .setOvertakenBytes(upload.snapshot.inFlightBytes())
        .setLocalMillis(upload.snapshot.localMillis())
        .setUploadMillis(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - upload.takenNanos))
        .setHeldMillis(level >= SinceLevel.CRITICAL_PATHS ? upload.snapshot.heldMillis() : 0)
        .setStoredAcks(upload.storesAck ? 1 : 0)
        .setIdleTasks(upload.snapshot.idle() && level >= SinceLevel.IDLE_JOBS ? 1 : 0)
        .setUploadedBytes(stored.uploadedBytes())
        .setCostMicros(upload.snapshot.cost().micros(uploader.nanosFor(stored.uploadedBytes())))
        .setUnderReplicatedFiles(counts ? uploader.underReplicated(upload.root, stored) : 0)
        .build();
  }

  private void failed(SnapshotId id, boolean uploading, Throwable failure) {
    uploads.remove(id);
    JobUploads<Reusable> job = jobs.get(id.jobId());
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (job != null && job.failed(id) && !(cause instanceof CancellationException)) {
      Thrown.ByJob copy = Thrown.copyOf(cause == null ? failure : cause);
      String what =
          uploading ? "its snapshot cannot be uploaded" : "its local snapshot cannot be read again";
      Optional<StoreTrouble> trouble = copy.storeTrouble();
      boolean refused = uploading && trouble.filter(StoreTrouble::isLimit).isEmpty();
      reports.declined(
          id, what + ": " + copy.line(), new SnapshotReports.Blame(trouble.isPresent(), refused));
    }
  }
}
