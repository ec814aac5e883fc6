package io.cairn.testing;

import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.runtime.Orders;
import io.cairn.agent.runtime.SteppedAttempt;
import io.cairn.agent.snapshot.Directories;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.Barrier;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskPlace;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.state.StateResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Runs a whole job in a test, in its thread, and in a time that only the test moves: with the
 * tasks, the channels and the state store of an agent. {@link StreamRun} is simpler where a part of
 * the job is enough.
 *
 * <p>What a task throws comes out of the call that made it work.
 */
public final class SteppedJob implements AutoCloseable {
  /** Longer than any task waits before it sends what it has. */
  private static final Duration QUIET = Duration.ofSeconds(1);

  /** A source is polled, then sends what it has, then tells the time. */
  private static final int QUIET_ROUNDS = 4;

  private static final int RECORDS_AT_ONCE = 1_000;

  private final Path directory;
  private final StateResources resources = StateResources.ofDefaultSizes();
  private JobDefinition job;
  private SteppedAttempt tasks;
  private TakenSnapshots running;
  private Optional<TakenSnapshots> complete = Optional.empty();
  private long attempts;
  private long checkpoints;
  private long nowMillis;
  private boolean clockRuns;

  private SteppedJob(JobDefinition job) throws Exception {
    this.job = job;
    this.directory = Files.createTempDirectory("cairn-test-");
    this.running = new TakenSnapshots(directory.resolve("0"), job);
    this.tasks = start(job, InheritedStates.KEPT);
  }

  /** A job that begins. */
  public static SteppedJob start(JobDefinition job) throws Exception {
    return new SteppedJob(job);
  }

  private SteppedAttempt start(JobDefinition next, InheritedStates inherited) throws Exception {
    attempts++;
    Path own = directory.resolve(Long.toString(attempts));
    if (complete.isPresent()) {
      complete.get().restore(next, resources, own);
    }
    running = new TakenSnapshots(own, next);
    AttemptSpec spec =
        new AttemptSpec(
            "test",
            1,
            attempts,
            next,
            JobArguments.none(),
            complete.map(TakenSnapshots::checkpoint).orElse(0L),
            false,
            Collections.nCopies(
                next.graph().tasks(), new TaskPlace("test", new DataAddress("localhost", 1), 0)),
            0,
            inherited,
            FormatLevel.NEWEST,
            Map.of());
    SteppedAttempt started = new SteppedAttempt(spec, resources, running, running);
    try {
      started.start(nowMillis);
      return started;
    } catch (Throwable e) {
      started.stop();
      throw e;
    }
  }

  /** Lets all tasks work until there is nothing to do. */
  public void settle() throws Exception {
    for (int quiet = 0; quiet < QUIET_ROUNDS; quiet++) {
      if (work() && !clockRuns) { // with a running clock, idle sources always have news
        quiet = 0;
      }
      pass(QUIET);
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
   * Sets the clock of the machine, and from now on lets it run while tasks work: by 4 seconds in
   * {@link #settle}, and by up to 100 ms for each turn in {@link #work(Random)}. For tests of idle
   * input and of timestamps that are ahead of the clock.
   */
  public void startClock(long millis) {
    clockRuns = true;
    nowMillis = millis;
    tasks.clock(millis);
  }

  /** The clock of the machine, in milliseconds since 1970. */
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

  /** Lets some tasks work a little, in an order drawn at random. */
  public void work(Random random) throws Exception {
    work(random, chain -> false);
  }

  /**
   * The same while some tasks stand still, as they do behind a slow operator or a slow network.
   *
   * @param stalled is given the number, from 0, of each group of tasks that share a thread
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

  /** Moves the clock of the machine on; timers that go by it fire. */
  public void advanceTo(long millis) throws Exception {
    if (millis < nowMillis) {
      throw new IllegalArgumentException("it is " + nowMillis + " already, not " + millis);
    }
    nowMillis = millis;
    tasks.clock(millis);
    settle();
  }

  /** Takes a checkpoint, to which a {@link #fail failure} leads back, and completes it. */
  public void checkpoint() throws Exception {
    take(false, false);
  }

  /**
   * Takes one in the middle of the tasks' work, in an order drawn at random; now and then its
   * barriers overtake records.
   */
  public void checkpoint(Random random) throws Exception {
    begin(new Barrier(checkpoints + 1, false));
    if (random.nextBoolean()) {
      tasks.tell(Orders.NONE.overtake(checkpoints, Duration.ZERO));
    }
    while (!running.isWhole()) {
      work(random);
    }
    completed();
  }

  private void take(boolean last, boolean halts) throws Exception {
    begin(new Barrier(checkpoints + 1, last, halts));
    settle();
    completed();
  }

  private void begin(Barrier barrier) {
    checkpoints = barrier.checkpointId();
    running.begin(checkpoints);
    tasks.tell(Orders.NONE.settle(checkpoints - 1, List.of(checkpoints)).trigger(barrier));
  }

  private void completed() throws Exception {
    complete = Optional.of(running.whole());
    tasks.tell(Orders.NONE.settle(checkpoints, List.of()).complete(checkpoints));
  }

  /** All tasks fail, and go on from the last checkpoint, or begin anew without one. */
  public void fail() throws Exception {
    tasks.stop();
    tasks = start(job, InheritedStates.KEPT);
  }

  /**
   * Goes on with another definition, from a checkpoint that is taken for it: at another
   * parallelism, or with a new version, which must declare the states of the old one.
   */
  public void goOn(JobDefinition next) throws Exception {
    take(false, true);
    tasks.stop();
    tasks = start(next, new InheritedStates(true, Set.of()));
    job = next;
  }

  /** All input was read: operators see the end of it, and sinks commit. */
  public void end() throws Exception {
    settle();
    take(true, false);
    settle();
  }

  JobDefinition job() {
    return job;
  }

  /**
   * Closes the code of all tasks and deletes their state.
   *
   * @throws IOException also for whatever else the code throws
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
