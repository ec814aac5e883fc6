package io.cairn.local;

import io.cairn.agent.Directories;
import io.cairn.agent.runtime.ReleaseHooks;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.process.logging.JobLevels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Runs a job in this process, without a cluster. Use it to debug a job in an IDE, or to test a job
 * from its input to its output:
 *
 * <pre>{@code
 * public static void main(String[] args) throws Exception {
 *   LocalJob.run(
 *       new WordCount(),
 *       Map.of("input", "file:///tmp/words.txt", "output", "file:///tmp/counts"));
 * }
 * }</pre>
 *
 * <p>The job runs on the same runtime, state store and channels as on an agent, and with the same
 * number of threads. A checkpoint is taken every second, so sinks commit as they do in a cluster.
 * State and checkpoints are kept in a temporary directory, which is deleted at the end.
 *
 * <p>The job is not restarted after a failure. The run ends with a {@link LocalJobException}.
 */
public final class LocalJob implements AutoCloseable {
  private static final Duration CHECKPOINT_EVERY = Duration.ofSeconds(1);
  private static final Duration FOR_EVER = Duration.ofMillis(Long.MAX_VALUE);

  private final Path directory;
  private final LocalAttempt tasks;
  private final Thread coordinator = new Thread(this::coordinate, "local-job");
  private final Thread cleaner = new Thread(this::deleteFiles, "local-job-files");
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private final Runnable releaseClasses;

  private LocalJob(JobDefinition job, JobArguments arguments, Duration every) throws IOException {
    directory = Files.createTempDirectory("cairn-local-");
    String run = UUID.randomUUID().toString(); // makes the names of the sinks' files unique
    tasks = new LocalAttempt(new LocalAttempt.Run(run, job, arguments, directory, every), 1, 0);
    releaseClasses = ReleaseHooks.retain(Thread.currentThread().getContextClassLoader());
  }

  /**
   * Runs a job until its input has ended and its output is committed.
   *
   * @param arguments the job's arguments, like those that you pass to {@code cairn job submit} with
   *     {@code --set}
   * @throws LocalJobException if a task fails
   * @throws io.cairn.api.JobDefinitionException if the job cannot be defined with these arguments
   * @throws IOException if the temporary directory cannot be written
   */
  public static void run(Job job, Map<String, String> arguments)
      throws LocalJobException, IOException, InterruptedException {
    run(job, arguments, CHECKPOINT_EVERY);
  }

  /** Runs a job as {@link #run(Job, Map)} does, but with the given checkpoint interval. */
  public static void run(Job job, Map<String, String> arguments, Duration checkpointEvery)
      throws LocalJobException, IOException, InterruptedException {
    try (LocalJob running = start(job, arguments, checkpointEvery)) {
      running.awaitEnd();
    }
  }

  /**
   * Starts a job and returns at once. Use this method for a job whose input is unbounded, and end
   * the job with {@link #drain} or {@link #close}. Even after {@code drain}, you must close the
   * returned object.
   */
  public static LocalJob start(Job job, Map<String, String> arguments) throws IOException {
    return start(job, arguments, CHECKPOINT_EVERY);
  }

  private static LocalJob start(Job job, Map<String, String> arguments, Duration every)
      throws IOException {
    JobLevels.show(job.getClass().getName());
    JobArguments given = JobArguments.of(arguments);
    LocalJob started = new LocalJob(JobDefinition.of(job, given), given, every);
    Runtime.getRuntime().addShutdownHook(started.cleaner);
    started.tasks.start();
    started.coordinator.setDaemon(true);
    started.coordinator.start();
    return started;
  }

  private void coordinate() {
    try {
      tasks.awaitEnd(FOR_EVER);
      end.complete(null);
    } catch (InterruptedException e) {
      end.cancel(false);
    } catch (LocalJobException | RuntimeException e) {
      end.completeExceptionally(e);
    }
  }

  /**
   * Stops the sources. The records that they have emitted are still processed and committed; {@link
   * #awaitEnd} waits for that.
   */
  public void drain() {
    tasks.drain();
  }

  /**
   * Waits until the input has ended and all output is committed.
   *
   * @throws LocalJobException if a task fails, or the job is closed first
   */
  public void awaitEnd() throws LocalJobException, InterruptedException {
    try {
      end.get();
    } catch (CancellationException e) {
      throw new LocalJobException("the job was closed before it finished", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof LocalJobException failed) {
        throw failed;
      }
      throw new LocalJobException("the job cannot continue", e.getCause());
    }
  }

  /**
   * Stops the tasks at once, and deletes their state. The output since the last checkpoint is not
   * committed.
   */
  @Override
  public void close() {
    coordinator.interrupt();
    tasks.close();
    releaseClasses.run();
    deleteFiles();
    try {
      Runtime.getRuntime().removeShutdownHook(cleaner);
    } catch (IllegalStateException e) {
      // The JVM is shutting down, so the hook need not be removed.
    }
  }

  private void deleteFiles() {
    try {
      Directories.delete(directory);
    } catch (IOException e) {
      // The files are in the temporary directory, which the operating system cleans up.
    }
  }
}
