package io.cairn.local;

import io.cairn.agent.Directories;
import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.channel.DataPlane;
import io.cairn.agent.runtime.AttemptRuntime;
import io.cairn.agent.runtime.CopiedSnapshots;
import io.cairn.agent.runtime.OfflineJob;
import io.cairn.agent.runtime.Orders;
import io.cairn.agent.runtime.RuntimeServices;
import io.cairn.agent.runtime.SampledChain;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.runtime.TaskLoad;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.agent.runtime.UserMetrics;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.TaskPlace;
import io.cairn.api.GraphDescription;
import io.cairn.api.Internal;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.bare.BarrierKind;
import io.cairn.process.threads.Daemons;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.state.database.StateResources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/**
 * One attempt to run a job in this process. Each restart of the job is a new attempt. An attempt
 * starts from the beginning or from a checkpoint. It runs until all output has been committed or a
 * task has failed. {@link LocalJob} and {@code JobTrial} are built on this class.
 */
@Internal
public final class LocalAttempt implements AutoCloseable {
  private static final String HERE = "local";
  private static final Duration CONNECT_WITHIN = Duration.ofSeconds(10);
  private static final Duration STOP_WITHIN = Duration.ofSeconds(10);

  private final StateResources state = StateResources.ofDefaultSizes();
  private final ExecutorService localStages =
      Executors.newCachedThreadPool(Daemons.named("local-stage"));
  private final DataPlane channels;
  private final AttemptRuntime tasks;
  private final LocalCheckpoints checkpoints;
  private final LocalDirectories directories;
  private final GraphDescription graph;
  private final Start start;

  /**
   * A run of a job, which may take several attempts.
   *
   * @param run the name of the run; sinks use it in the names of their files and transactions
   * @param directory the directory for the run's state and checkpoints
   * @param checkpointEvery the pause between two checkpoints
   */
  public record Run(
      String run,
      JobDefinition job,
      JobArguments arguments,
      Path directory,
      Duration checkpointEvery) {}

  /**
   * Says where an attempt begins.
   *
   * @param attempt the number of the attempt, starting at 1
   * @param state the checkpoint to restore, or empty to start from the beginning
   * @param isOfOtherJob whether that checkpoint is the savepoint of another job
   * @param lastCheckpoint the highest checkpoint id that has been used
   */
  record Start(
      long attempt, Optional<LocalSavepoint> state, boolean isOfOtherJob, long lastCheckpoint) {
    static final Start EMPTY = new Start(1, Optional.empty(), false, 0);

    static Start ofOtherJob(LocalSavepoint savepoint) {
      return new Start(
          savepoint.attempt() + 1, Optional.of(savepoint), true, savepoint.checkpointId());
    }

    /** Returns the job's own checkpoint that is restored, or 0 if there is none. */
    long restored() {
      return isOfOtherJob ? 0 : state.map(LocalSavepoint::checkpointId).orElse(0L);
    }
  }

  /**
   * Prepares an attempt without starting its tasks.
   *
   * @param attempt the number of the attempt, starting at 1
   * @param restored the checkpoint to restore, or 0 to start from the beginning
   */
  public LocalAttempt(Run run, long attempt, long restored) throws IOException {
    this(run, attempt, restored, run.job().graph());
  }

  /**
   * Prepares an attempt whose parallelism may differ from that of the restored checkpoint.
   *
   * @param before the job's graph when that checkpoint was taken
   */
  public LocalAttempt(Run run, long attempt, long restored, GraphDescription before)
      throws IOException {
    this(run, ownStart(run, attempt, restored, before));
  }

  private static Start ownStart(Run run, long attempt, long restored, GraphDescription before) {
    Path saved = new LocalDirectories(run.directory(), attempt).ofCheckpoint(restored);
    LocalSavepoint state = new LocalSavepoint(saved, before, restored, attempt - 1);
    return new Start(attempt, Optional.of(state).filter(any -> restored > 0), false, restored);
  }

  /**
   * Prepares the attempt that follows {@link #stopWhen}. It may run another version of the job.
   *
   * @param inherited says whether the code is new, and which operators and states are dropped
   */
  public LocalAttempt(Run run, LocalSavepoint cut, InheritedStates inherited) throws IOException {
    this(run, new Start(cut.attempt() + 1, Optional.of(cut), false, cut.checkpointId()), inherited);
  }

  LocalAttempt(Run run, Start start) throws IOException {
    this(run, start, new InheritedStates(start.isOfOtherJob(), Set.of()));
  }

  private LocalAttempt(Run run, Start start, InheritedStates inherited) throws IOException {
    JobDefinition job = run.job();
    long restored = start.restored();
    this.start = start;
    graph = job.graph();
    directories = new LocalDirectories(run.directory(), start.attempt());
    if (start.state().isPresent()) {
      LocalSavepoint saved = start.state().get();
      try {
        StateRestore.from(saved).restore(graph, state, directories::state, inherited.dropped());
      } catch (IOException | RuntimeException e) {
        state.close();
        throw e;
      }
    }
    channels =
        DataPlane.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), HERE, () -> HERE);
    checkpoints =
        new LocalCheckpoints(
            graph,
            directories,
            run.checkpointEvery().toMillis(),
            new LocalCoordinator(start.attempt(), restored, start.lastCheckpoint()));
    TaskPlace place = new TaskPlace(HERE, new DataAddress("localhost", channels.port()), 0);
    AttemptSpec spec =
        new AttemptSpec(
            run.run(),
            1,
            start.attempt(),
            job,
            run.arguments(),
            restored,
            false,
            Collections.nCopies(job.graph().tasks(), place),
            0,
            withWholeJob(inherited, run.directory()),
            FormatLevel.NEWEST,
            Map.of(),
            "",
            /* beginsName= */ false);
    tasks =
        new AttemptRuntime(
            spec,
            new RuntimeServices(
                HERE, channels, state, Map.of(), new UserMetrics(), localStages, CONNECT_WITHIN),
            directories,
            checkpoints);
  }

  /** Uploads snapshots. It is called on several threads. */
  public interface Uploads {
    /** Returns a future that completes when the snapshot is durable. */
    CompletableFuture<?> upload(int task, TaskSnapshot snapshot);
  }

  /**
   * Makes checkpoints cost what they cost in a cluster, for benchmarks. A snapshot then counts only
   * when it is uploaded, and the interval runs from the beginning of one checkpoint to that of the
   * next. Call this method before {@link #start}.
   */
  public void uploadWith(Uploads uploads) {
    checkpoints.uploadWith(uploads);
  }

  /** Starts the tasks, and returns at once. */
  public void start() {
    tasks.start();
  }

  /**
   * Takes checkpoints until the input has ended and all output is committed.
   *
   * @param within the time limit
   * @throws LocalJobException if a task fails, or the time limit is exceeded
   */
  public void awaitEnd(Duration within) throws LocalJobException, InterruptedException {
    checkpoints.run(tasks, within);
  }

  /**
   * Takes checkpoints until a condition holds or the input has ended. It then stops the sources at
   * one more checkpoint, as a rescale does. The tasks do not learn that this checkpoint has
   * completed.
   *
   * @param due is asked between two checkpoints
   * @param within the time limit
   * @throws LocalJobException if a task fails, or the time limit is exceeded
   */
  public void suspendWhen(BooleanSupplier due, Duration within)
      throws LocalJobException, InterruptedException {
    checkpoints.takeUntil(tasks, due, within);
    checkpoints.completed(snapshots(BarrierKind.SUSPEND));
  }

  /**
   * Works like {@link #suspendWhen}, but also waits until the sinks have committed up to the last
   * checkpoint, as an upgrade does.
   *
   * @return that checkpoint, which stays in the run's directory until a later one is complete
   */
  public LocalSavepoint stopWhen(BooleanSupplier due, Duration within)
      throws LocalJobException, InterruptedException {
    checkpoints.takeUntil(tasks, due, within);
    long id = snapshots(BarrierKind.SUSPEND);
    complete(id);
    checkpoints.awaitCommits(id);
    return new LocalSavepoint(directories.ofCheckpoint(id), graph, id, start.attempt());
  }

  /** Stops the sources. The records that they have emitted are still processed and committed. */
  public void drain() {
    tasks.tell(Orders.NONE.drain());
  }

  /** Makes {@link #awaitEnd} fail at once, as if the process had died. Any thread may call it. */
  public void kill() {
    checkpoints.failed(new TaskFailure(-1, "killed", false));
  }

  /**
   * Returns the newest completed checkpoint, or 0 if there is none. Another attempt can restore
   * that checkpoint.
   */
  public long newestCheckpoint() {
    return checkpoints.complete();
  }

  LocalCheckpoints checkpoints() {
    return checkpoints;
  }

  /** Lets all tasks take a snapshot, and returns the id of the checkpoint, which still runs. */
  long snapshots(BarrierKind kind) throws LocalJobException, InterruptedException {
    return checkpoints.takeUntilWhole(tasks, kind, false);
  }

  /** Does the same as {@link #snapshots} for a user's savepoint. */
  long savepoint(BarrierKind kind) throws LocalJobException, InterruptedException {
    return checkpoints.takeUntilWhole(tasks, kind, true);
  }

  Optional<CompletableFuture<byte[]>> answer(byte[] request) {
    return tasks.answer(request);
  }

  /** Completes a checkpoint that {@link #snapshots} has returned. */
  void complete(long checkpointId) {
    checkpoints.complete(tasks, checkpointId);
  }

  /** Aborts a checkpoint that {@link #snapshots} has returned. */
  void abort(long checkpointId) {
    checkpoints.abort(tasks);
    directories.forget(checkpointId);
  }

  /** Copies the snapshots of a checkpoint into a new directory. */
  LocalSavepoint copy(long checkpointId, Path target) throws IOException {
    Directories.copy(directories.ofCheckpoint(checkpointId), target);
    return new LocalSavepoint(target, graph, checkpointId, start.attempt());
  }

  /** Returns where the next attempt begins. */
  Start next() {
    long newest = checkpoints.complete();
    if (newest == start.restored()) {
      return new Start(
          start.attempt() + 1, start.state(), start.isOfOtherJob(), checkpoints.last());
    }
    LocalSavepoint saved =
        new LocalSavepoint(directories.ofCheckpoint(newest), graph, newest, start.attempt());
    return new Start(start.attempt() + 1, Optional.of(saved), false, checkpoints.last());
  }

  List<TaskLoad> loads() {
    return tasks.loads();
  }

  List<SampledChain> sampledChains() {
    return tasks.sampledChains();
  }

  /** Stops the tasks at once. The output since the last checkpoint is not committed. */
  @Override
  public void close() {
    boolean stopped = tasks.stop(STOP_WITHIN);
    channels.close();
    localStages.shutdownNow();
    if (stopped) { // a task that has not stopped may still be reading its state
      state.close();
    }
  }

  /** Lets a job that assigns its state itself read all snapshots that other code has written. */
  private InheritedStates withWholeJob(InheritedStates inherited, Path directory) {
    if (!inherited.checked() || start.state().isEmpty()) {
      return inherited;
    }
    LocalSavepoint saved = start.state().get();
    GraphDescription old = saved.graph();
    Map<String, Integer> parallelisms = new HashMap<>();
    old.operators().forEach(operator -> parallelisms.put(operator.id(), operator.parallelism()));
    parallelisms.keySet().removeAll(inherited.dropped());
    OfflineJob.Snapshots snapshots =
        (id, instance, target) ->
            Directories.copy(saved.snapshot(old.firstTask(old.indexOf(id)) + instance), target);
    return inherited.with(
        new CopiedSnapshots(directory, state, old.keyGroups(), parallelisms, snapshots));
  }
}
