package io.cairn.local;

import io.cairn.agent.snapshot.Directories;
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
 * Runs a job in this process, with the runtime, the state store and the channels of an agent: the
 * same classes see the same calls, on as many threads. A checkpoint is taken each second, in a
 * temporary directory that is deleted at the end, so that sinks commit as they do in a cluster. A
 * failure ends the run, with the exception of the job.
 *
 * <p>A {@code main} needs no more than {@code LocalJob.run(new WordCount(), Map.of("input", …))}.
 */
public final class LocalJob implements AutoCloseable {
  private static final Duration CHECKPOINT_EVERY = Duration.ofSeconds(1);
  private static final Duration FOR_EVER = Duration.ofMillis(Long.MAX_VALUE);

  private final Path directory;
  private final LocalAttempt tasks;
  private final Thread coordinator = new Thread(this::coordinate, "local-job");
  private final Thread cleaner = new Thread(this::deleteFiles, "local-job-files");
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  private LocalJob(JobDefinition job, JobArguments arguments, Duration every) throws IOException {
    directory = Files.createTempDirectory("cairn-local-");
    String run = UUID.randomUUID().toString(); // what sinks call their files is of this run alone
    tasks = new LocalAttempt(new LocalAttempt.Run(run, job, arguments, directory, every), 1, 0);
  }

  /**
   * Runs a job until its input ends and its output is committed.
   *
   * @param arguments as they are given with {@code --set} to {@code cairn job submit}
   * @throws LocalJobException if a task fails
   * @throws io.cairn.api.JobDefinitionException if the job cannot be defined with them
   * @throws IOException if there is no room for its files
   */
  public static void run(Job job, Map<String, String> arguments)
      throws LocalJobException, IOException, InterruptedException {
    run(job, arguments, CHECKPOINT_EVERY);
  }

  /** The same with a checkpoint that often. */
  public static void run(Job job, Map<String, String> arguments, Duration checkpointEvery)
      throws LocalJobException, IOException, InterruptedException {
    try (LocalJob running = start(job, arguments, checkpointEvery)) {
      running.awaitEnd();
    }
  }

  /** Starts a job, to be {@link #drain drained} or {@link #close closed}; returns at once. */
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

  /** Sources emit no more; what they have emitted is processed and committed. */
  public void drain() {
    tasks.drain();
  }

  /**
   * Waits until the input has ended and all output is committed.
   *
   * @throws LocalJobException if a task fails
   */
  public void awaitEnd() throws LocalJobException, InterruptedException {
    try {
      end.get();
    } catch (CancellationException e) {
      throw new LocalJobException("the job was closed before its end", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof LocalJobException failed) {
        throw failed;
      }
      throw new LocalJobException("the job cannot go on", e.getCause());
    }
  }

  /** Ends the tasks, wherever they are. Output since the last checkpoint is not committed. */
  @Override
  public void close() {
    coordinator.interrupt();
    tasks.close();
    deleteFiles();
    try {
      Runtime.getRuntime().removeShutdownHook(cleaner);
    } catch (IllegalStateException e) {
      // The process ends, and the hook with it.
    }
  }

  private void deleteFiles() {
    try {
      Directories.delete(directory);
    } catch (IOException e) {
      // In the directory for temporary files, which somebody clears.
    }
  }
}
