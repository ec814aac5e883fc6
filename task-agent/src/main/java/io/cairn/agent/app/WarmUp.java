package io.cairn.agent.app;

import io.cairn.agent.Directories;
import io.cairn.agent.OneLine;
import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.runtime.AttemptRuntime;
import io.cairn.agent.runtime.Orders;
import io.cairn.agent.runtime.RuntimeServices;
import io.cairn.agent.runtime.TaskDirectories;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.runtime.TaskListener;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.agent.runtime.UserMetrics;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.TaskPlace;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinition;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.Generator;
import io.cairn.process.threads.Daemons;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a small built-in job when the agent starts. A spare agent may get its first task when
 * another agent has died, and output stands still until that task runs. Without this job, most of
 * that time would go into loading classes and RocksDB's library.
 *
 * <p>The job runs twice. The first run takes a checkpoint and commits it, and the second restores
 * that checkpoint. Its snapshots are uploaded to memory, and its files are in one directory that is
 * deleted afterwards. The coordinators and the blob store know nothing of this job.
 */
final class WarmUp {
  private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

  /** The id of the warm-up job. No job of a cluster has this id. */
  private static final long JOB = 999_999_999_999L;

  private static final String ROOT = "warm-up";

  /**
   * The number of input records. Each record has a key of its own. That many keys make the state
   * use RocksDB's files.
   */
  private static final int RECORDS = 2_000;

  /** The longest wait for one step of the job, which takes milliseconds on an idle machine. */
  private static final Duration STEP_WITHIN = Duration.ofSeconds(30);

  private static final long STOP_MILLIS = 2_000;

  private final RuntimeServices services;
  private final Path directory;
  private final JobDefinition job;

  /** An element of the job's stream. It is a Java record because most jobs use Java records. */
  record Item(String key, long number) {}

  /** Prepares a warm-up that works in the given directory, which must not exist yet. */
  WarmUp(RuntimeServices shared, Path directory) {
    this.services =
        new RuntimeServices(
            shared.agentId(),
            shared.dataPlane(),
            shared.stateResources(),
            Map.of(),
            new UserMetrics(),
            shared.localStages(),
            shared.connectWithin());
    this.directory = directory;
    this.job = define(directory.resolve("output").toUri());
  }

  /**
   * Runs a warm-up on a thread of its own. Closing the result interrupts the thread, and waits
   * briefly for the thread to end.
   */
  static AutoCloseable start(RuntimeServices shared, Path directory) {
    Runnable work =
        () -> {
          var unused = new WarmUp(shared, directory).run();
        };
    Thread thread = Daemons.named("warm-up").newThread(work);
    thread.start();
    return () -> {
      thread.interrupt();
      thread.join(STOP_MILLIS);
    };
  }

  private static JobDefinition define(URI output) {
    JobBuilder job = new JobBuilder();
    job.source(
            "warm-up-source", Generator.of(n -> new Item("key" + n, n), Item.class).count(RECORDS))
        .keyBy(Item::key, String.class)
        .reduce("warm-up-state", (older, newer) -> newer)
        .sink("warm-up-sink", () -> new TransactionalFileSink<>(output, Item::key));
    return job.build();
  }

  /** Runs the job, and returns whether it has succeeded. A failure does the agent no harm. */
  boolean run() {
    long begun = System.nanoTime();
    try (InMemoryBlobStore store = new InMemoryBlobStore();
        SegmentUploader uploader = new SegmentUploader(store, UploadSettings.ofBytesPerSecond(0))) {
      uploader.start();
      Run first = new Run(1);
      Run second = new Run(2);
      first.toCheckpoint();
      for (Map.Entry<Integer, LocalSnapshot> task : first.snapshots.entrySet()) {
        LocalSnapshot local = task.getValue();
        UploadRequest upload =
            new UploadRequest(
                ROOT, 1, 1, services.agentId(), ROOT, local, null, UploadListener.NONE);
        StoredSnapshot stored =
            uploader.upload(upload).get(STEP_WITHIN.toSeconds(), TimeUnit.SECONDS);
        Path target = second.state(task.getKey());
        var unused =
            new SnapshotRestore(store)
                .restore(new RestoreRequest(ROOT, ROOT, stored, target, null));
      }
      second.toCheckpoint();
      log.debug("warmed up in {} ms", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
      return true;
    } catch (IOException | ExecutionException | TimeoutException | RuntimeException e) {
      log.info("the warm-up has failed, so the first task will start slowly: {}", OneLine.of(e));
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the agent is stopping
      return false;
    } finally {
      try {
        Directories.delete(directory);
      } catch (IOException e) {
        log.debug("cannot delete {}", directory, e);
      }
    }
  }

  /** One attempt of the job. Its checkpoint has the same number as the attempt. */
  private final class Run implements TaskListener, TaskDirectories {
    private final long number;
    private final Map<Integer, LocalSnapshot> snapshots = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> read = new CompletableFuture<>();
    private final CompletableFuture<Void> snapshotted = new CompletableFuture<>();
    private final CompletableFuture<Void> committed = new CompletableFuture<>();

    private Run(long number) {
      this.number = number;
    }

    /** Runs the tasks to the end of the input, and takes and commits a checkpoint. */
    private void toCheckpoint()
        throws IOException, ExecutionException, TimeoutException, InterruptedException {
      Files.createDirectories(directory);
      AttemptRuntime tasks = new AttemptRuntime(spec(), services, this, this);
      try {
        tasks.start();
        read.get(STEP_WITHIN.toSeconds(), TimeUnit.SECONDS);
        tasks.tell(Orders.NONE.trigger(new Barrier(number, false, false)));
        snapshotted.get(STEP_WITHIN.toSeconds(), TimeUnit.SECONDS);
        tasks.tell(Orders.NONE.settle(number, List.of()).complete(number));
        committed.get(STEP_WITHIN.toSeconds(), TimeUnit.SECONDS);
      } finally {
        var unused = tasks.stop(STEP_WITHIN);
      }
    }

    private AttemptSpec spec() {
      TaskPlace here = new TaskPlace(services.agentId(), new DataAddress("localhost", 1), 0);
      return new AttemptSpec(
          ROOT,
          JOB,
          number,
          job,
          JobArguments.of(Map.of()),
          number - 1,
          false,
          Collections.nCopies(job.plan().tasks(), here),
          0,
          InheritedStates.KEPT,
          FormatLevel.NEWEST,
          Map.of(),
          "",
          /* beginsName= */ false);
    }

    @Override
    public Path state(int task) {
      return directory.resolve("state-" + number + "-" + task);
    }

    @Override
    public Path snapshot(int task, long checkpointId) {
      return directory.resolve("snapshot-" + checkpointId + "-" + task);
    }

    @Override
    public void snapshot(int task, TaskSnapshot snapshot) {
      snapshots.put(task, snapshot.local());
      if (snapshots.size() == job.plan().tasks()) {
        snapshotted.complete(null);
      }
    }

    @Override
    public void running(int task) {}

    @Override
    public void endOfInput(int task) {
      read.complete(null);
    }

    @Override
    public void barrierTaken(int task, long checkpointId) {}

    @Override
    public void declined(int task, long checkpointId, String reason) {
      fail(reason);
    }

    @Override
    public void committed(int task, long checkpointId, long tookMillis) {
      if (checkpointId == number) {
        committed.complete(null);
      }
    }

    @Override
    public void failed(TaskFailure failure) {
      fail(failure.reason());
    }

    private void fail(String reason) {
      for (CompletableFuture<Void> step : List.of(read, snapshotted, committed)) {
        step.completeExceptionally(new IOException(reason));
      }
    }
  }
}
