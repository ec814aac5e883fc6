package io.cairn.localcluster;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.JobRequest;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.wanted.JobSubmission;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Drives one job on a cluster, for tests, the chaos harness and benchmarks. An instance is
 * immutable and thread-safe.
 *
 * <pre>{@code
 * JobHandle job = JobHandle.submit(cluster, submission);
 * job.awaitRunning();
 * long checkpoint = job.triggerCheckpoint();
 * cluster.kill(leader);
 * job.awaitSucceeded(checkpoint);
 * job.drain();
 * }</pre>
 *
 * <ul>
 *   <li>A <em>query</em> asks once. It throws an {@link AdminException} if there is no answer.
 *   <li>A <em>command</em> is repeated with the same request id until the cluster answers, so it
 *       outlasts a failover. It throws an {@link AdminException} if the cluster refuses it.
 *   <li>A <em>wait</em> also outlasts a failover. It throws an {@link AssertionError} that
 *       describes the job if the time limit passes, or as soon as the job has ended in vain.
 * </ul>
 */
public final class JobHandle {
  /** The default time limit of a command or a wait. It allows for an overloaded machine. */
  public static final Duration BOUND = Duration.ofSeconds(90);

  /** How many of the newest checkpoints {@link #checkpoints} returns. */
  private static final int CHECKPOINTS = 40;

  private static final int ANY_RESTARTS = Integer.MAX_VALUE;

  private final Cluster cluster;
  private final long id;
  private final String name;
  private final Duration bound;
  private final int maxRestarts;

  /** The cluster that a job runs on. */
  @FunctionalInterface
  public interface Cluster {
    /** Returns a client of the current coordinators. */
    AdminClient admin();

    /** Returns the names of the processes that have ended, for error messages. */
    default List<String> dead() {
      return List.of();
    }
  }

  /** One request to the cluster. */
  @FunctionalInterface
  public interface Request<C, R> {
    R send(C client) throws IOException, InterruptedException;
  }

  private JobHandle(Cluster cluster, long id, String name, Duration bound, int maxRestarts) {
    this.cluster = cluster;
    this.id = id;
    this.name = name;
    this.bound = bound;
    this.maxRestarts = maxRestarts;
  }

  /** Submits a job, and returns without waiting for it to run. */
  @CanIgnoreReturnValue
  public static JobHandle submit(Cluster cluster, JobSubmission job) {
    return submit(cluster, job.name(), admin -> job.submit(admin).jobId());
  }

  /** Submits a job whose jar is in the cluster, and returns without waiting for it to run. */
  public static JobHandle submit(Cluster cluster, JobRequest job) {
    return submit(cluster, job.name(), admin -> admin.submit(job).jobId());
  }

  private static JobHandle submit(
      Cluster cluster, String name, Request<AdminClient, Long> request) {
    long id = repeat(cluster, BOUND, "the submission of " + name, request);
    return new JobHandle(cluster, id, name, BOUND, ANY_RESTARTS);
  }

  /** Returns the handle of the job with this id. */
  public static JobHandle of(Cluster cluster, long id) {
    return new JobHandle(cluster, id, "job-" + id, BOUND, ANY_RESTARTS);
  }

  /** Returns the handle of the newest job with this name. The job must exist. */
  public static JobHandle of(Cluster cluster, String name) {
    long id =
        repeat(cluster, BOUND, "the search for " + name, admin -> admin.job(name).info().id());
    return new JobHandle(cluster, id, name, BOUND, ANY_RESTARTS);
  }

  /** Returns a copy with another time limit for each command and each wait. */
  public JobHandle within(Duration limit) {
    return new JobHandle(cluster, id, name, limit, maxRestarts);
  }

  /**
   * Returns a copy whose waits also give up if the job is HELD, or restarts more often than this.
   */
  public JobHandle givingUpAfter(int restarts) {
    return new JobHandle(cluster, id, name, bound, restarts);
  }

  public long id() {
    return id;
  }

  /** Returns the job's name, or a name such as {@code job-7} if the handle was made from an id. */
  public String name() {
    return name;
  }

  /** Returns a client for the queries that this class lacks. */
  public JobClient client() {
    return cluster.admin().job(id);
  }

  /** Returns the job as it is now. */
  public JobInfo info() throws InterruptedException {
    return client().info();
  }

  /** Returns the number of the job's attempt, which is 1 until a task restarts. */
  public long attempt() throws InterruptedException {
    return info().attempt();
  }

  /** Returns the id of the newest completed checkpoint, or 0 if there is none. */
  public long lastCompleted() throws InterruptedException {
    return info().lastCompleted();
  }

  /** Returns the recent checkpoints without their tasks, newest first. */
  public List<CheckpointInfo> checkpoints() throws InterruptedException {
    return client().checkpoints(CHECKPOINTS).checkpoints();
  }

  /** Returns a checkpoint with its tasks. */
  public CheckpointInfo checkpoint(long checkpoint) throws InterruptedException {
    return client().checkpoint(checkpoint);
  }

  /** Returns the agent of a task. The task must be placed. */
  public String agentOf(String operator, int instance) throws InterruptedException {
    return info().placement().stream()
        .filter(task -> task.operator().equals(operator) && task.instance() == instance)
        .map(JobInfo.Task::agent)
        .findFirst()
        .orElseThrow(() -> new AssertionError(operator + "/" + instance + " is on no agent"));
  }

  /** Returns the agents that have tasks of an operator whose id contains this text. */
  public SortedSet<String> agentsOf(String operator) throws InterruptedException {
    return info().placement().stream()
        .filter(task -> task.operator().contains(operator) && !task.agent().isEmpty())
        .map(JobInfo.Task::agent)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Sends any one command about the job, and returns the answer. */
  @CanIgnoreReturnValue
  public <R> R command(Request<JobClient, R> command) {
    return repeat(cluster, bound, "a command for " + name, admin -> command.send(admin.job(id)));
  }

  private static <R> R repeat(
      Cluster cluster, Duration bound, String what, Request<AdminClient, R> request) {
    String requestId = UUID.randomUUID().toString();
    return Await.poll(
        bound,
        () -> request.send(cluster.admin().withRequestId(requestId)),
        any -> true,
        failure -> failure instanceof AdminException admin && !admin.isRefusal(),
        none -> "an answer to " + what + deadProcesses(cluster));
  }

  /** Begins a checkpoint once the job runs, and returns its id without waiting for it. */
  @CanIgnoreReturnValue
  public long triggerCheckpoint() {
    awaitRunning();
    return command(JobClient::triggerCheckpoint).checkpointId();
  }

  /** Takes a checkpoint, which must complete, and returns its id. */
  @CanIgnoreReturnValue
  public long takeCheckpoint() {
    long checkpoint = triggerCheckpoint();
    awaitSucceeded(checkpoint);
    return checkpoint;
  }

  /** Changes one setting. */
  public void set(String setting, long value) {
    set(Map.of(setting, value));
  }

  /** Changes all of these settings at once. */
  public void set(Map<String, Long> settings) {
    command(job -> job.changeSettings(settings));
  }

  /** Gives this parallelism to all operators that allow it, and waits until the job runs again. */
  public void rescale(int parallelism) {
    long before = awaitRunning().attempt();
    command(job -> job.rescale(parallelism));
    awaitAttemptAfter(before);
  }

  /** Ends the job's input, and waits until all output is committed. */
  public void drain() {
    command(JobClient::drain);
    awaitFinished();
  }

  /** Stops the job with a savepoint of this name, and waits until the job has finished. */
  public void stopWithSavepoint(String savepoint) {
    command(job -> job.stopWithSavepoint(savepoint));
    awaitFinished();
  }

  /** Ends the job without a final checkpoint. */
  public void cancel() {
    command(JobClient::cancel);
    awaitState("CANCELLED");
  }

  /** Waits until the job fulfils a condition, and returns the job as it was then. */
  @CanIgnoreReturnValue
  public JobInfo await(String what, Predicate<JobInfo> condition) {
    return watch(what, job -> Optional.of(job).filter(condition));
  }

  /**
   * Waits for any condition, which must hold before the job has ended or at that moment. An {@link
   * AdminException} means "not yet", and any other exception of the condition ends the wait.
   */
  public void await(String what, Await.Condition condition) {
    watch(what, job -> condition.holds() ? Optional.of(job) : Optional.empty());
  }

  /** Waits until the job is in this state. */
  @CanIgnoreReturnValue
  public JobInfo awaitState(String state) {
    return await("it is " + state, job -> job.state().equals(state));
  }

  /** Waits until all tasks run. */
  @CanIgnoreReturnValue
  public JobInfo awaitRunning() {
    return awaitState("RUNNING");
  }

  /** Waits until the job has finished and has committed all its output. */
  @CanIgnoreReturnValue
  public JobInfo awaitFinished() {
    return awaitState("FINISHED");
  }

  /** Waits until an attempt after the given one runs. */
  @CanIgnoreReturnValue
  public JobInfo awaitAttemptAfter(long attempt) {
    return await(
        "an attempt after " + attempt + " runs",
        job -> job.attempt() > attempt && job.state().equals("RUNNING"));
  }

  /** Waits until this checkpoint or a later one has completed. */
  public void awaitCompleted(long checkpoint) {
    await(
        "checkpoint " + checkpoint + " or a later one completes",
        job -> job.lastCompleted() >= checkpoint);
  }

  /** Waits until at least this many checkpoints have completed since the job was submitted. */
  public void awaitCompletedCount(long count) {
    await(count + " checkpoints have completed", job -> job.counts().completed() >= count);
  }

  /** Waits until a periodic checkpoint has completed that began after this call. */
  public void awaitNextCheckpoint() {
    JobInfo now = await("the cluster answers", job -> true);
    awaitCompleted(now.running().stream().reduce(now.lastCompleted(), Math::max) + 1);
  }

  /** Waits until a checkpoint fulfils a condition, and returns the checkpoint as it was then. */
  @CanIgnoreReturnValue
  public CheckpointInfo awaitCheckpoint(
      long checkpoint, String what, Predicate<CheckpointInfo> condition) {
    return Await.value(
        bound,
        () -> checkpoint(checkpoint),
        condition,
        "checkpoint " + checkpoint + " of " + name + " " + what);
  }

  /** Waits until the newest checkpoint fulfils a condition, and returns it as it was then. */
  @CanIgnoreReturnValue
  public CheckpointInfo awaitNewestCheckpoint(String what, Predicate<CheckpointInfo> condition) {
    return watch(
        "its newest checkpoint " + what,
        job -> client().checkpoints(1).checkpoints().stream().filter(condition).findFirst());
  }

  /** Waits until a checkpoint has completed or is aborted, and returns it. */
  @CanIgnoreReturnValue
  public CheckpointInfo awaitDecided(long checkpoint) {
    return awaitCheckpoint(checkpoint, "is decided", CheckpointInfo::hasEnded);
  }

  /** Waits until a checkpoint has completed under its own id, and fails if it is aborted. */
  public void awaitSucceeded(long checkpoint) {
    CheckpointInfo decided = awaitDecided(checkpoint);
    if (!decided.hasSucceeded()) {
      throw new AssertionError("a checkpoint of " + name + " was aborted: " + decided);
    }
  }

  /** Looks for a result while the job is in a given state. */
  private interface Look<T> {
    Optional<T> at(JobInfo job) throws Exception;
  }

  @CanIgnoreReturnValue
  private <T> T watch(String what, Look<T> look) {
    List<JobInfo> firstAndLast = new ArrayList<>();
    Supplier<String> described =
        () ->
            name
                + ": "
                + what
                + firstAndLast.stream()
                    .skip(1)
                    .map(JobHandle::describe)
                    .collect(Collectors.joining())
                + deadProcesses(cluster);
    Callable<Optional<T>> poll =
        () -> {
          // The job is read first, so a job that ends during the look gets one more look.
          JobInfo job = info();
          JobInfo first = firstAndLast.isEmpty() ? job : firstAndLast.get(0);
          firstAndLast.clear();
          firstAndLast.addAll(List.of(first, job));
          Optional<T> found = look.at(job);
          if (found.isEmpty() && isHopeless(first, job)) {
            throw new AssertionError("waited in vain for " + described.get());
          }
          return found;
        };
    return Await.poll(
            bound,
            poll,
            Optional::isPresent,
            AdminException.class::isInstance,
            last -> described.get())
        .orElseThrow();
  }

  private boolean isHopeless(JobInfo first, JobInfo now) {
    return now.hasEnded()
        || (maxRestarts != ANY_RESTARTS
            && (now.state().equals("HELD") || now.attempt() - first.attempt() > maxRestarts));
  }

  private static String describe(JobInfo job) {
    return "; it is %s in attempt %d, its last completed checkpoint is %d: %s %s"
        .formatted(
            job.state(),
            job.attempt(),
            job.lastCompleted(),
            job.reason(),
            Objects.requireNonNullElse(job.waitsFor(), ""));
  }

  private static String deadProcesses(Cluster cluster) {
    List<String> dead = cluster.dead();
    return dead.isEmpty() ? "" : "; dead processes: " + dead;
  }
}
