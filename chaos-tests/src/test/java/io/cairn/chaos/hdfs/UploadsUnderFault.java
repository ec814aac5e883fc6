package io.cairn.chaos.hdfs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.leader.store.OrphanPlan;
import io.cairn.coordinator.leader.store.OrphanSweep;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.store.MetadataFiles;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Checkpoints of a {@link LoggedJob} that are uploaded to a file system during a fault. Each
 * completes and restores byte for byte, or is aborted with its reason. Of the test's thread.
 */
final class UploadsUnderFault {
  /** A checkpoint's timeout here: long enough for most faults, so that retries are seen too. */
  private static final long TIMEOUT_SECONDS = 60;

  private static final int FILE_BYTES = 3 << 20;

  private final Path dir;
  private final BlobStore store;
  private final SegmentUploader uploader;
  private final LoggedJob log = new LoggedJob();
  private final Map<CheckpointId, List<Uploaded>> completed = new TreeMap<>();
  private int aborted;
  private int reached;

  private record Uploaded(LocalSnapshot local, StoredSnapshot stored) {}

  /** What happens to the file system in the middle of one checkpoint. */
  interface UploadFault {
    /** Told of an upload's progress by its thread. */
    void progress(long done, long total);

    /** Injects the fault when it is due, and heals it. Runs on its own thread. */
    void inject() throws Exception;

    /** The checkpoint has ended: there is nothing left to disturb. */
    void checkpointEnded();

    /** Returns whether the fault hit an upload. */
    boolean reached();
  }

  UploadsUnderFault(Path dir, BlobStore store, SegmentUploader uploader) {
    this.dir = dir;
    this.store = store;
    this.uploader = uploader;
  }

  int completed() {
    return completed.size();
  }

  int aborted() {
    return aborted;
  }

  int reached() {
    return reached;
  }

  /** What must be well again before a checkpoint is read back. */
  interface Mended {
    void await() throws Exception;
  }

  /** Takes this many checkpoints, each with its own fault, and checks their outcomes. */
  void run(int uploads, Random random, Supplier<UploadFault> faults, Mended mended)
      throws Exception {
    for (int i = 0; i < uploads; i++) {
      CheckpointId id = checkpoint(random, faults.get());
      mended.await();
      restore(id);
    }
    System.out.println(
        completed.size() + " completed, " + aborted + " aborted, " + reached + " faults reached");
    assertEquals(uploads, completed.size() + aborted);
    assertTrue(reached >= uploads / 2, "only " + reached + " were reached");
    assertTrue(!completed.isEmpty(), "no checkpoint completed");
    cleanUp();
  }

  /** Takes one checkpoint during a fault, and waits until the fault is over. */
  CheckpointId checkpoint(Random random, UploadFault fault) throws Exception {
    CheckpointId id = log.request();
    System.out.println("checkpoint " + id + ": " + fault);
    ExecutorService injector = Executors.newSingleThreadExecutor();
    try {
      Future<?> injected =
          injector.submit(
              () -> {
                fault.inject();
                return null;
              });
      upload(id, random, fault);
      injected.get(120, TimeUnit.SECONDS);
    } finally {
      injector.shutdownNow();
    }
    reached += fault.reached() ? 1 : 0;
    return id;
  }

  private void upload(CheckpointId id, Random random, UploadFault fault) throws Exception {
    List<LocalSnapshot> locals = new ArrayList<>();
    List<CompletableFuture<StoredSnapshot>> uploads = new ArrayList<>();
    for (int task = 0; task < LoggedJob.TASKS; task++) {
      LocalSnapshot local = SampleSnapshots.next(dir, id.value(), task, FILE_BYTES, random);
      locals.add(local);
      uploads.add(uploader.upload(request(id, task, local, fault)));
    }
    try {
      List<Uploaded> done = await(uploads, locals);
      for (int task = 0; task < done.size(); task++) {
        log.acknowledge(id, task, done.get(task).stored());
      }
      finish(id);
      completed.put(id, done);
    } catch (TimeoutException | ExecutionException e) {
      uploader.cancel(LoggedJob.ROOT, id.value());
      String reason = String.valueOf(e.getCause() == null ? e : e.getCause());
      log.abort(id, reason.substring(0, Math.min(200, reason.length())));
      aborted++;
      System.out.println("checkpoint " + id + " is aborted: " + reason);
    } finally {
      fault.checkpointEnded();
    }
  }

  private UploadRequest request(CheckpointId id, int task, LocalSnapshot local, UploadFault fault) {
    CheckpointId base = log.job().newestCompleted();
    return new UploadRequest(
        LoggedJob.ROOT,
        id.value(),
        log.attempt(),
        "a1",
        "task/" + task,
        local,
        base.isNone() ? null : completed.get(base).get(task).stored(),
        fault::progress);
  }

  private static List<Uploaded> await(
      List<CompletableFuture<StoredSnapshot>> uploads, List<LocalSnapshot> locals)
      throws InterruptedException, ExecutionException, TimeoutException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    List<Uploaded> done = new ArrayList<>();
    for (int task = 0; task < uploads.size(); task++) {
      long left = Math.max(1, deadline - System.nanoTime());
      done.add(new Uploaded(locals.get(task), uploads.get(task).get(left, TimeUnit.NANOSECONDS)));
    }
    return done;
  }

  /** As the leader does: tried again until it is durable or the checkpoint's time is up. */
  private void finish(CheckpointId id) throws TimeoutException {
    byte[] bytes = MetadataCodec.encode(log.state(), LoggedJob.JOB, id);
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (true) {
      try {
        new MetadataFiles(store).writePending(directory(id), bytes);
        log.complete(id, MetadataCodec.stampOf(bytes));
        return;
      } catch (IOException e) {
        if (System.nanoTime() > deadline) {
          throw new TimeoutException("metadata: " + e);
        }
      }
    }
  }

  /** Compares what is restored with what was taken, if the checkpoint completed. */
  void restore(CheckpointId id) throws IOException {
    List<Uploaded> tasks = completed.getOrDefault(id, List.of());
    for (int task = 0; task < tasks.size(); task++) {
      Uploaded one = tasks.get(task);
      Path target = dir.resolve("restored-" + id + "-" + task);
      new SnapshotRestore(store)
          .restore(new RestoreRequest(LoggedJob.ROOT, "task/" + task, one.stored(), target, null));
      for (SnapshotFile file : one.local().files()) {
        assertArrayEquals(
            Files.readAllBytes(one.local().directory().resolve(file.name())),
            Files.readAllBytes(target.resolve(file.name())),
            file.name());
      }
      Directories.delete(target);
    }
  }

  /** What the reconciler deletes, then the orphans; then only what is retained is there. */
  void cleanUp() throws Exception {
    List<SegmentPath> condemned = List.copyOf(log.job().files().condemned().all());
    List<CheckpointId> over =
        log.job().discardable().stream().map(checkpoint -> checkpoint.id()).toList();
    for (SegmentPath path : condemned) {
      store.delete(LoggedJob.ROOT + "/" + path);
    }
    for (CheckpointId id : over) {
      new MetadataFiles(store).deleteCheckpoint(directory(id));
    }
    if (!condemned.isEmpty() || !over.isEmpty()) {
      log.deleted(condemned, over);
    }
    try (OrphanSweep sweep = new OrphanSweep(log, store)) {
      OrphanSweep.Swept swept = sweep.run().get(60, TimeUnit.SECONDS);
      System.out.println(swept.deleted().size() + " orphans were left and are deleted");
      OrphanPlan plan = sweep.plan().get(60, TimeUnit.SECONDS);
      assertEquals(List.of(), plan.delete());
      assertEquals(List.of(), plan.keep());
    }
    TreeSet<String> found = new TreeSet<>();
    for (BlobInfo file : store.list(LoggedJob.ROOT + "/segments")) {
      found.add("segments/" + file.name());
    }
    TreeSet<String> live = new TreeSet<>();
    log.job().files().holders().keySet().forEach(path -> live.add(path.value()));
    assertEquals(live, found);
    for (var checkpoint : log.job().retained()) {
      restore(checkpoint.id());
    }
  }

  private static String directory(CheckpointId id) {
    return LoggedJob.ROOT + "/checkpoints/" + id.value();
  }
}
