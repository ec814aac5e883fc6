package io.cairn.testing;

import io.cairn.agent.Directories;
import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.runtime.Orders;
import io.cairn.agent.runtime.SteppedAttempt;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskPlace;
import io.cairn.api.Internal;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.OperatorCode;
import io.cairn.api.bare.BarrierKind;
import io.cairn.local.LocalCoordinator;
import io.cairn.local.StateRestore;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.state.database.StateResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Runs a whole job in the test's thread, with the same tasks, channels and state store as on an
 * agent. Time advances only when the test advances it. {@link StreamRun} is built on this class,
 * and Cairn's own randomized tests use it directly.
 *
 * <p>If a task throws, the exception comes out of the method of this class that was running the
 * task.
 */
@Internal
public final class SteppedJob implements AutoCloseable {
  /** A pause that is longer than any task waits before it flushes its buffers. */
  private static final Duration FLUSH_PAUSE = Duration.ofSeconds(1);

  /**
   * The job has nothing left to do after this many consecutive rounds without work. In one round,
   * every operator chain gets a turn. One round is not enough, because a source needs separate
   * rounds to be polled, to flush its records, and to send its watermark.
   */
  private static final int IDLE_ROUNDS = 4;

  private static final int RECORDS_AT_ONCE = 1_000;
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);
  private static final Duration LOOK_EVERY = Duration.ofMillis(1);

  private final Path directory;
  private final StateResources resources = StateResources.ofDefaultSizes();
  private final LocalCoordinator coordinator = new LocalCoordinator();
  private JobDefinition job;
  private SteppedAttempt tasks;
  private TakenSnapshots running;
  private Optional<TakenSnapshots> complete = Optional.empty();
  private long nowMillis;
  private boolean clockRuns;

  private SteppedJob(JobDefinition job) throws Exception {
    this.job = job;
    this.directory = Files.createTempDirectory("cairn-test-");
    this.running = new TakenSnapshots(directory.resolve("0"), job, coordinator);
    this.tasks = start(job, InheritedStates.KEPT);
  }

  /** Starts a job with empty state. */
  public static SteppedJob start(JobDefinition job) throws Exception {
    return new SteppedJob(job);
  }

  private SteppedAttempt start(JobDefinition next, InheritedStates inherited) throws Exception {
    if (complete.isPresent()) {
      complete
          .get()
          .restore(next, resources, directory.resolve(Long.toString(coordinator.attempt())));
    }
    return startRestored(next, inherited);
  }

  private SteppedAttempt startRestored(JobDefinition next, InheritedStates inherited)
      throws Exception {
    Path own = directory.resolve(Long.toString(coordinator.attempt()));
    running = new TakenSnapshots(own, next, coordinator);
    AttemptSpec spec =
        new AttemptSpec(
            "test",
            1,
            coordinator.attempt(),
            next,
            JobArguments.none(),
            coordinator.restorePoint(),
            false,
            Collections.nCopies(
                next.graph().tasks(), new TaskPlace("test", new DataAddress("localhost", 1), 0)),
            0,
            inherited,
            FormatLevel.NEWEST,
            Map.of(),
            "",
            /* beginsName= */ false);
    SteppedAttempt started = new SteppedAttempt(spec, resources, running, running);
    try {
      started.start(nowMillis);
      return started;
    } catch (Throwable e) {
      started.stop();
      throw e;
    }
  }

  /** Lets all tasks work until none has anything left to do. */
  public void settle() throws Exception {
    for (int idle = 0; idle < IDLE_ROUNDS; idle++) {
      // After startClock, idle sources never stop sending idle markers, so their work must not
      // reset the count.
      if (work() && !clockRuns) {
        idle = 0;
      }
      pass(FLUSH_PAUSE);
    }
  }

  private void pass(Duration time) {
    tasks.pass(time);
    if (clockRuns) {
      nowMillis += time.toMillis();
      tasks.clock(nowMillis);
    }
  }

  /**
   * Sets processing time. From now on, processing time also advances by itself while tasks work. It
   * advances by 4 seconds in {@link #settle}. In {@link #work(Random)}, it advances by up to 100 ms
   * each time an operator chain gets a turn. Use this method to test idle inputs, or timestamps
   * that lie in the future.
   */
  public void startClock(long millis) {
    clockRuns = true;
    nowMillis = millis;
    tasks.clock(millis);
  }

  /** Returns the processing time, in milliseconds since 1970. */
  public long nowMillis() {
    return nowMillis;
  }

  private boolean work() throws Exception {
    boolean worked = false;
    boolean more = true;
    while (more) {
      more = false;
      for (int chain = 0; chain < tasks.chains(); chain++) {
        more |= turn(chain, RECORDS_AT_ONCE);
      }
      worked |= more;
    }
    return worked;
  }

  /** Lets some tasks process a few records, in a random order. */
  public void work(Random random) throws Exception {
    work(random, chain -> false);
  }

  /**
   * Lets some tasks process a few records while others stall, as they would behind a slow operator
   * or a slow network.
   *
   * @param stalled returns whether the operator chain with a given index is stalled
   */
  public void work(Random random, IntPredicate stalled) throws Exception {
    for (int left = random.nextInt(4 * tasks.chains()); left > 0; left--) {
      int chain = random.nextInt(tasks.chains());
      int records = 1 + random.nextInt(20);
      if (!stalled.test(chain)) {
        var unused = turn(chain, records);
      }
      pass(Duration.ofMillis(random.nextInt(100)));
    }
  }

  private boolean turn(int chain, int records) throws Exception {
    try {
      return tasks.turn(chain, records);
    } catch (TaskException e) {
      throw e.getCause() instanceof Exception thrown ? thrown : e;
    }
  }

  /** Advances processing time, and fires the processing-time timers that are due. */
  public void advanceTo(long millis) throws Exception {
    if (millis < nowMillis) {
      throw new IllegalArgumentException("time cannot go back from " + nowMillis + " to " + millis);
    }
    nowMillis = millis;
    tasks.clock(millis);
    settle();
  }

  /** Takes and completes a checkpoint, which {@link #fail} restores. */
  public void checkpoint() throws Exception {
    take(BarrierKind.CONTINUE);
  }

  /**
   * Takes and completes a checkpoint while the tasks work in a random order. About half of these
   * checkpoints are unaligned.
   */
  public void checkpoint(Random random) throws Exception {
    long id = beginCheckpoint(BarrierKind.CONTINUE);
    if (random.nextBoolean()) {
      tasks.tell(Orders.NONE.unalignAfter(id, Duration.ZERO));
    }
    while (!running.isWhole()) {
      work(random);
    }
    completeCheckpoint();
  }

  private void take(BarrierKind kind) throws Exception {
    var unused = beginCheckpoint(kind);
    settle();
    if (job.plan().isBare()) {
      settleUntil(this::hasAllSnapshots);
    }
    completeCheckpoint();
  }

  /**
   * Lets all tasks work until a condition holds. Use this method for bare operators that have
   * threads of their own, because {@link #settle} does not wait for those threads.
   *
   * @throws IllegalStateException if the condition does not hold within a minute
   */
  public void settleUntil(BooleanSupplier condition) throws Exception {
    long begun = System.nanoTime();
    for (settle(); !condition.getAsBoolean(); settle()) {
      if (System.nanoTime() - begun > LONGEST_WAIT.toNanos()) {
        throw new IllegalStateException("the tasks are idle, but the condition does not hold");
      }
      LockSupport.parkNanos(LOOK_EVERY.toNanos());
    }
  }

  /** Triggers a checkpoint and returns its id, without letting any task work. */
  public long beginCheckpoint(BarrierKind kind) {
    long id = coordinator.request(kind, false, job.graph().tasks());
    running.begin();
    tasks.tell(coordinator.orders());
    return id;
  }

  /** Returns whether all tasks have taken their snapshots for the newest checkpoint. */
  public boolean hasAllSnapshots() {
    return running.isWhole();
  }

  /** Aborts the running checkpoint, if there is one. */
  public void abortCheckpoint() {
    coordinator.abort();
    tasks.tell(coordinator.orders());
  }

  /** Orders the sources of the current tasks to end their input. */
  public void drain() {
    tasks.tell(Orders.NONE.drain());
  }

  /** Returns whether all sources have reported the end of their input. */
  public boolean isExhausted() {
    return running.isExhausted();
  }

  /** Returns whether all sinks have confirmed that they have committed up to a checkpoint. */
  public boolean hasCommitted(long checkpointId) {
    return running.hasCommitted(checkpointId);
  }

  /** Completes the running checkpoint, for which all tasks must have taken their snapshots. */
  public void completeCheckpoint() {
    TakenSnapshots whole = running.whole();
    coordinator.complete(coordinator.last());
    complete = Optional.of(whole);
    tasks.tell(coordinator.orders());
  }

  /**
   * Simulates a failure. All tasks restore the last checkpoint, or start with empty state if there
   * is no checkpoint.
   */
  public void fail() throws Exception {
    tasks.stop();
    coordinator.restart();
    tasks = start(job, InheritedStates.KEPT);
  }

  /**
   * Takes a checkpoint, and restores it with a different definition of the job. The new definition
   * may change the parallelism, or may be a new version that declares all states of the old one.
   */
  public void goOn(JobDefinition next) throws Exception {
    take(BarrierKind.SUSPEND);
    // After a cut, the only unfinished work that a task can give up is its undeclared timers.
    restart(
        next,
        next.plan().nodes().stream()
            .filter(node -> node.code() instanceof OperatorCode.OfKeyed<?, ?, ?>)
            .map(node -> node.id() + InheritedStates.UNFINISHED)
            .collect(Collectors.toSet()));
  }

  /** Restores the last checkpoint with another definition of the job; see {@link #goOn}. */
  public void restart(JobDefinition next) throws Exception {
    restart(next, Set.of());
  }

  /** Does the same without some states, each named as {@code operator/state}. */
  public void restart(JobDefinition next, Set<String> dropped) throws Exception {
    tasks.stop();
    coordinator.restart();
    tasks = start(next, new InheritedStates(true, dropped));
    job = next;
  }

  /** Copies a task's snapshot in the last checkpoint to a directory that does not exist yet. */
  public void copySnapshot(int task, Path target) throws IOException {
    complete.orElseThrow().place(task, target);
  }

  /** Works like {@link #fail}, but restores these snapshots in place of the last checkpoint's. */
  public void restore(StateRestore.Snapshots snapshots) throws Exception {
    tasks.stop();
    coordinator.restart();
    Path next = directory.resolve(Long.toString(coordinator.attempt()));
    new StateRestore(job.graph(), snapshots)
        .restore(job.graph(), resources, new TakenSnapshots(next, job, coordinator)::state);
    tasks = startRestored(job, InheritedStates.KEPT);
  }

  /** Takes the final checkpoint, so that operators see the end of the input and sinks commit. */
  public void end() throws Exception {
    settle();
    take(BarrierKind.END_OF_INPUT);
    settle();
    if (job.plan().isBare()) {
      settleUntil(() -> hasCommitted(coordinator.last()));
    }
  }

  JobDefinition job() {
    return job;
  }

  /**
   * Closes the code of all tasks and deletes their state.
   *
   * @throws IOException if the state cannot be deleted, or the code throws a checked exception
   */
  @Override
  public void close() throws IOException {
    try {
      tasks.stop();
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IOException("the job cannot be closed: " + e, e);
    } finally {
      resources.close();
      Directories.delete(directory);
    }
  }
}
