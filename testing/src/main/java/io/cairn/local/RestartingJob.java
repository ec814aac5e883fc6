package io.cairn.local;

import io.cairn.agent.Directories;
import io.cairn.agent.runtime.ReleaseHooks;
import io.cairn.agent.runtime.SampledChain;
import io.cairn.agent.runtime.TaskLoad;
import io.cairn.api.Internal;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.bare.BarrierKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs a job in this process as {@link LocalJob} does, and lets a test do what users and failures
 * do in a cluster: take checkpoints and savepoints, kill the tasks, rescale, and stop.
 *
 * <pre>{@code
 * try (RestartingJob job = RestartingJob.of(new Counts(), arguments).maxRestarts(3).start()) {
 *   job.checkpoint();
 *   job.kill();
 *   job.rescale(3);
 *   job.awaitEnd();
 * }
 * }</pre>
 *
 * <p>A thread of this class takes the place of the coordinators. It defines the job anew for each
 * attempt, and never uses a checkpoint id twice. Each method waits until its request is done, and
 * the request is repeated if a task fails meanwhile. A method throws a {@link LocalJobException} if
 * the job ends first, or if the time limit has passed. This class is thread-safe.
 */
@Internal
public final class RestartingJob implements AutoCloseable {
  private final Builder settings;
  private final Path directory;
  private final String run = UUID.randomUUID().toString();
  private final Thread coordinator = new Thread(this::coordinate, "restarting-job");
  private final Queue<Request<?>> requests = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private final List<LocalJobException> failures = new CopyOnWriteArrayList<>();
  private final Runnable releaseClasses;
  private final AtomicInteger unalignedRestores = new AtomicInteger();
  private volatile @Nullable LocalAttempt current;
  private volatile Optional<byte[]> result = Optional.empty();

  // Only the coordinator's thread uses the following fields.
  private LocalAttempt.Start start;
  private ToIntFunction<JobPlan.Node> parallelism = JobPlan.Node::parallelism;
  private boolean draining;

  /** Whether the running attempt is to be replaced. */
  private boolean restarts;

  /** The id of the completed savepoint with which the job stops, or 0 if there is none. */
  private long stopsAt;

  /** The settings of a job that has not been started yet. */
  public static final class Builder {
    private final Job job;
    private final JobArguments arguments;
    private Duration checkpointEvery = Duration.ofDays(1);
    private Duration timeLimit = Duration.ofMinutes(5);
    private int maxRestarts;
    private Optional<Duration> alignmentTimeout = Optional.empty();
    private Duration restartDelay = Duration.ZERO;
    private Optional<LocalSavepoint> savepoint = Optional.empty();

    private Builder(Job job, JobArguments arguments) {
      this.job = job;
      this.arguments = arguments;
    }

    /** Takes periodic checkpoints. By default, there are only those that the test requests. */
    public Builder checkpointEvery(Duration pause) {
      checkpointEvery = pause;
      return this;
    }

    /** Lets checkpoints become unaligned after this time. By default, they stay aligned. */
    public Builder unalignAfter(Duration timeout) {
      alignmentTimeout = Optional.of(timeout);
      return this;
    }

    /** Sets how often tasks may fail by themselves before the job fails. The default is 0. */
    public Builder maxRestarts(int count) {
      maxRestarts = count;
      return this;
    }

    /** Sets the pause between a task's failure and the restart. By default, there is none. */
    public Builder restartDelay(Duration pause) {
      restartDelay = pause;
      return this;
    }

    /** Sets the longest time for which one method waits. The default is 5 minutes. */
    public Builder timeLimit(Duration limit) {
      timeLimit = limit;
      return this;
    }

    /** Starts from the savepoint of another job, whose parallelism may differ. */
    public Builder from(LocalSavepoint state) {
      savepoint = Optional.of(state);
      return this;
    }

    /**
     * Starts the job and returns at once. The tasks get the calling thread's context class loader.
     *
     * @throws io.cairn.api.JobDefinitionException if the job cannot be defined
     */
    public RestartingJob start() throws IOException {
      var unused = JobDefinition.of(job, arguments);
      RestartingJob started = new RestartingJob(this);
      started.coordinator.setDaemon(true);
      started.coordinator.start();
      return started;
    }
  }

  private interface Action<T> {
    T run(LocalAttempt attempt) throws LocalJobException, InterruptedException, IOException;
  }

  private record Request<T>(Action<T> action, CompletableFuture<T> result) {
    void run(LocalAttempt attempt) throws LocalJobException, InterruptedException, IOException {
      result.complete(action.run(attempt));
    }
  }

  private RestartingJob(Builder settings) throws IOException {
    this.settings = settings;
    this.directory = Files.createTempDirectory("cairn-local-");
    this.start =
        settings.savepoint.map(LocalAttempt.Start::ofOtherJob).orElse(LocalAttempt.Start.EMPTY);
    this.releaseClasses = ReleaseHooks.retain(Thread.currentThread().getContextClassLoader());
  }

  /** Prepares a job with these arguments. */
  public static Builder of(Job job, Map<String, String> arguments) {
    return new Builder(job, JobArguments.of(arguments));
  }

  /** Waits until all tasks run. */
  public void awaitRunning() throws LocalJobException, InterruptedException {
    request(attempt -> true);
  }

  /** Takes and completes a checkpoint, and returns its id. The tasks commit afterwards. */
  public long checkpoint() throws LocalJobException, InterruptedException {
    return request(attempt -> complete(attempt, BarrierKind.CONTINUE));
  }

  /** Lets all tasks take their snapshots, aborts the checkpoint, and returns its id. */
  public long abortedCheckpoint() throws LocalJobException, InterruptedException {
    return request(
        attempt -> {
          long id = attempt.snapshots(BarrierKind.CONTINUE);
          attempt.abort(id);
          return id;
        });
  }

  /** Kills all tasks. They restart from the newest completed checkpoint. */
  public void kill() throws LocalJobException, InterruptedException {
    request(attempt -> restarts = true);
  }

  /** Completes a checkpoint, and kills all tasks before they learn of its completion. */
  public void killBeforeCommit() throws LocalJobException, InterruptedException {
    request(attempt -> restartAt(attempt, BarrierKind.CONTINUE));
  }

  /** Works like {@link #killBeforeCommit}, and restarts the tasks with another parallelism. */
  public void killAndRescale(int tasks) throws LocalJobException, InterruptedException {
    request(
        attempt -> {
          long id = restartAt(attempt, BarrierKind.CONTINUE);
          parallelism = node -> node.traits().keepsParallelism() ? node.parallelism() : tasks;
          return id;
        });
  }

  /**
   * Completes a checkpoint, and copies it into a new directory so that another job can continue.
   */
  public LocalSavepoint retainedCheckpoint(Path target)
      throws LocalJobException, InterruptedException {
    return request(attempt -> attempt.copy(complete(attempt, BarrierKind.CONTINUE), target));
  }

  /** Returns how many attempts have left a checkpoint with in-flight records to the next one. */
  public int unalignedRestores() {
    return unalignedRestores.get();
  }

  /** Gives this parallelism to each operator that is not excluded from rescales. */
  public void rescale(int tasks) throws LocalJobException, InterruptedException {
    rescale(node -> node.traits().keepsParallelism() ? node.parallelism() : tasks);
  }

  /**
   * Restarts the job from a new checkpoint with another parallelism. As may happen in a cluster,
   * the old tasks do not learn that the checkpoint has completed.
   *
   * @param wanted returns the parallelism for an operator of the job's own definition
   */
  public void rescale(ToIntFunction<JobPlan.Node> wanted)
      throws LocalJobException, InterruptedException {
    request(
        attempt -> {
          long id = restartAt(attempt, BarrierKind.SUSPEND);
          parallelism = wanted;
          return id;
        });
  }

  /**
   * Takes a savepoint into a new directory. The job continues, and commits nothing for the
   * savepoint.
   */
  public LocalSavepoint savepoint(Path target) throws LocalJobException, InterruptedException {
    return request(
        attempt -> {
          long id = attempt.savepoint(BarrierKind.CONTINUE);
          LocalSavepoint saved = attempt.copy(id, target);
          attempt.abort(id);
          return saved;
        });
  }

  /** Stops the job with a savepoint in a new directory, and waits until its output is committed. */
  public LocalSavepoint stopWithSavepoint(Path target)
      throws LocalJobException, InterruptedException {
    return stop(target, false);
  }

  /**
   * Stops the job as {@link #stopWithSavepoint} does, but kills the tasks before they learn that
   * the savepoint has completed. The tasks restart from the savepoint only to commit their output.
   */
  public LocalSavepoint stopWithSavepointAndKill(Path target)
      throws LocalJobException, InterruptedException {
    return stop(target, true);
  }

  private LocalSavepoint stop(Path target, boolean kills)
      throws LocalJobException, InterruptedException {
    LocalSavepoint saved =
        request(
            attempt -> {
              stopsAt = attempt.savepoint(BarrierKind.SUSPEND);
              restarts = kills;
              if (kills) {
                attempt.checkpoints().completed(stopsAt);
              } else {
                attempt.complete(stopsAt);
              }
              return attempt.copy(stopsAt, target);
            });
    awaitEnd();
    return saved;
  }

  /** Makes the sources end their input. {@link #awaitEnd} waits for the end of the job. */
  public void drain() throws LocalJobException, InterruptedException {
    request(
        attempt -> {
          attempt.drain();
          draining = true;
          return true;
        });
  }

  /** Waits until the input has ended and all output is committed. */
  public void awaitEnd() throws LocalJobException, InterruptedException {
    await(end);
  }

  /** Returns whether the job has finished or has failed for good. */
  public boolean hasEnded() {
    return end.isDone();
  }

  /** Returns the id of the cluster that the job's tasks see. */
  public String clusterId() {
    return run;
  }

  /** Returns the failures of tasks so far. Kills by this class are not among them. */
  public List<LocalJobException> failures() {
    return List.copyOf(failures);
  }

  /** Passes a request to the job's first task. Returns nothing if that task does not run now. */
  public Optional<CompletableFuture<byte[]>> answer(byte[] request) {
    LocalAttempt attempt = current;
    return attempt == null ? Optional.empty() : attempt.answer(request);
  }

  /** Returns the result that the last ended attempt has left for the job's client. */
  public Optional<byte[]> result() {
    return result;
  }

  /** Returns the counters of the running tasks, as an agent reports them. */
  public List<TaskLoad> loads() {
    LocalAttempt attempt = current;
    return attempt == null ? List.of() : attempt.loads();
  }

  /** Returns the running operator chains, as a profile samples them. */
  public List<SampledChain> sampledChains() {
    LocalAttempt attempt = current;
    return attempt == null ? List.of() : attempt.sampledChains();
  }

  private <T> T request(Action<T> action) throws LocalJobException, InterruptedException {
    Request<T> request = new Request<>(action, new CompletableFuture<>());
    requests.add(request);
    LocalAttempt attempt = current;
    if (attempt != null) {
      attempt.checkpoints().wake();
    }
    await(CompletableFuture.anyOf(request.result(), end));
    if (!request.result().isDone()) {
      throw new LocalJobException("the job has finished before the request", null);
    }
    return request.result().join();
  }

  private void await(CompletableFuture<?> result) throws LocalJobException, InterruptedException {
    try {
      result.get(settings.timeLimit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new LocalJobException(
          "the job has not responded within " + settings.timeLimit.toSeconds() + " s", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof LocalJobException failed) {
        throw failed;
      }
      throw new LocalJobException("the job cannot continue", e.getCause());
    }
  }

  private long complete(LocalAttempt attempt, BarrierKind kind)
      throws LocalJobException, InterruptedException {
    long id = attempt.snapshots(kind);
    attempt.complete(id);
    return id;
  }

  private long restartAt(LocalAttempt attempt, BarrierKind kind)
      throws LocalJobException, InterruptedException {
    long id = attempt.snapshots(kind);
    attempt.checkpoints().completed(id);
    restarts = true;
    return id;
  }

  private void coordinate() {
    try {
      while (!runAttempt()) {
        if (!restarts) {
          TimeUnit.NANOSECONDS.sleep(settings.restartDelay.toNanos());
        }
        restarts = false;
      }
      end.complete(null);
    } catch (InterruptedException e) {
      end.completeExceptionally(new LocalJobException("the job was closed before it finished", e));
    } catch (LocalJobException | IOException | RuntimeException | Error e) {
      end.completeExceptionally(e);
    }
  }

  /** Runs one attempt, and returns whether the job has finished. */
  private boolean runAttempt() throws LocalJobException, InterruptedException, IOException {
    JobDefinition defined = JobDefinition.of(settings.job, settings.arguments);
    JobDefinition job =
        defined.withParallelism(
            defined.plan().nodes().stream().map(parallelism::applyAsInt).toList());
    LocalAttempt attempt =
        new LocalAttempt(
            new LocalAttempt.Run(run, job, settings.arguments, directory, settings.checkpointEvery),
            start);
    try (attempt) {
      current = attempt;
      settings.alignmentTimeout.ifPresent(attempt.checkpoints()::unalignAfter);
      if (draining || stopsAt > 0) {
        attempt.drain();
      }
      attempt.start();
      return serve(attempt);
    } catch (LocalJobException e) {
      failures.add(e);
      if (e.fatal || failures.size() > settings.maxRestarts) {
        throw e;
      }
      return false;
    } finally {
      current = null;
      start = attempt.next();
      unalignedRestores.addAndGet(attempt.checkpoints().inFlightBytes() > 0 ? 1 : 0);
      result = attempt.checkpoints().result();
    }
  }

  private boolean serve(LocalAttempt attempt)
      throws LocalJobException, InterruptedException, IOException {
    LocalCheckpoints checkpoints = attempt.checkpoints();
    checkpoints.awaitRunning();
    while (!restarts) {
      if (stopsAt > 0) {
        checkpoints.awaitCommits(stopsAt);
        return true;
      }
      boolean atEnd = checkpoints.awaitEndOfInput(() -> !requests.isEmpty());
      Request<?> request = requests.peek();
      if (request != null) {
        request.run(attempt);
        requests.remove();
      } else if (atEnd) {
        checkpoints.awaitCommits(complete(attempt, BarrierKind.END_OF_INPUT));
        return true;
      } else {
        var unused = complete(attempt, BarrierKind.CONTINUE);
      }
    }
    return false;
  }

  /** Stops the tasks at once, and deletes their state. Savepoints stay. */
  @Override
  public void close() throws IOException {
    coordinator.interrupt();
    try {
      coordinator.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    releaseClasses.run();
    Directories.delete(directory);
  }
}
