package io.cairn.local;

import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.channel.DataPlane;
import io.cairn.agent.runtime.AttemptRuntime;
import io.cairn.agent.runtime.Orders;
import io.cairn.agent.runtime.RuntimeServices;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.runtime.UserMetrics;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.TaskPlace;
import io.cairn.api.Internal;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.process.Daemons;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.state.StateResources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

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
   * Prepares an attempt without starting its tasks.
   *
   * @param attempt the number of the attempt, starting at 1
   * @param restored the checkpoint to restore, or 0 to start from the beginning
   */
  public LocalAttempt(Run run, long attempt, long restored) throws IOException {
    JobDefinition job = run.job();
    LocalDirectories directories = new LocalDirectories(run.directory(), attempt);
    for (int task = 0; task < job.graph().tasks() && restored > 0; task++) {
      directories.restore(task, restored);
    }
    channels =
        DataPlane.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), HERE, () -> HERE);
    checkpoints =
        new LocalCheckpoints(job.graph(), directories, run.checkpointEvery().toMillis(), restored);
    TaskPlace place = new TaskPlace(HERE, new DataAddress("localhost", channels.port()), 0);
    AttemptSpec spec =
        new AttemptSpec(
            run.run(),
            1,
            attempt,
            job,
            run.arguments(),
            restored,
            false,
            Collections.nCopies(job.graph().tasks(), place),
            0,
            InheritedStates.KEPT,
            FormatLevel.NEWEST,
            Map.of());
    tasks =
        new AttemptRuntime(
            spec,
            new RuntimeServices(
                HERE, channels, state, Map.of(), new UserMetrics(), localStages, CONNECT_WITHIN),
            directories,
            checkpoints);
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
}
