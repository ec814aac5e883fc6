package io.cairn.agent.hosting;

import io.cairn.agent.runtime.SampledChain;
import io.cairn.agent.task.TapPoint;
import io.cairn.agent.uploads.JobAttempts;
import io.cairn.process.logging.LogFields;
import io.cairn.protocol.v1.AlignmentProgress;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.HostedAttempt;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.TaskActivity;
import io.cairn.protocol.v1.TaskPlace;
import io.cairn.protocol.v1.UploadProgress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the tasks on this agent, as the deployments and job views from the coordinators
 * require. It works per failover region: it stops each region that must not run, and starts each
 * missing region that should run.
 *
 * <p>A job view is the message in which the leading coordinator tells the agents the current state
 * of a job.
 *
 * <p>Only the agent's decision thread may use this class.
 */
public final class HostedJobs {

  private static final Logger log = LoggerFactory.getLogger(HostedJobs.class);

  private final Function<Deploy, List<Host>> maker;
  private final Consumer<JobView> afterwards;

  /** The hosts by job id, and then by failover region. */
  private final Map<Long, Map<Integer, Host>> hosts = new HashMap<>();

  private final Map<Long, JobView> views = new HashMap<>();
  private boolean stopped;

  /** The tasks of one failover region on this agent. They start, fail and stop together. */
  public interface Host {
    /** Returns the job's id. */
    long jobId();

    /** Returns the number of the failover region, as in the deployment. */
    int region();

    /** Returns the number of the attempt that these tasks belong to. */
    long attempt();

    /** Returns how many tasks of the region the deployment places on this agent. */
    int taskCount();

    /**
     * Prepares and starts the tasks once {@code after} has completed. That future completes when
     * the tasks of the previous attempt have ended.
     */
    void begin(CompletableFuture<Void> after);

    /**
     * Passes the job's newest view to the tasks. It is called only with views that allow these
     * tasks to run.
     */
    void view(JobView now);

    /**
     * Returns the tasks that have received some barriers of a checkpoint and are waiting for
     * others.
     */
    default List<AlignmentProgress> aligning() {
      return List.of();
    }

    /** Tells tasks that keep running of a deployment that restarts other failover regions. */
    default void othersRestart(Deploy deploy) {}

    /** Returns whether the tasks run new code, which has completed no checkpoint yet. */
    default boolean isOnProbation() {
      return false;
    }

    /** Returns the progress of the tasks. */
    default List<TaskActivity> activity() {
      return List.of();
    }

    /**
     * Returns the errors of sinks that cannot write to their external systems. Each error is listed
     * once for every checkpoint that is in progress.
     */
    default List<UploadProgress> waiting() {
      return List.of();
    }

    /** Returns the places at which the tasks' records can be tapped. */
    default List<TapPoint<?>> tapPoints() {
      return List.of();
    }

    /** Returns the operator chains that a profile can sample. */
    default List<SampledChain> sampledChains() {
      return List.of();
    }

    /** Passes a request of the job's client to the job's first task, if that runs here. */
    default Optional<CompletableFuture<byte[]>> answer(byte[] request) {
      return Optional.empty();
    }

    /** Stops the tasks. The future completes when they have ended, and never fails. */
    CompletableFuture<Void> stop();
  }

  /**
   * Creates an instance without any jobs.
   *
   * @param maker creates a {@link Host} for each failover region that a deployment starts on this
   *     agent; it must not start the hosts
   * @param afterwards receives each view after the hosts have received it
   */
  public HostedJobs(Function<Deploy, List<Host>> maker, Consumer<JobView> afterwards) {
    this.maker = maker;
    this.afterwards = afterwards;
  }

  /**
   * Starts the tasks of a deployment. A deployment that is already known or outdated is ignored.
   */
  public void deploy(Deploy deploy) {
    long jobId = deploy.getJobId();
    long attempt = deploy.getAttempt();
    Map<Integer, Host> current = hosts.getOrDefault(jobId, Map.of());
    JobView view = views.get(jobId);
    if (stopped
        || current.values().stream().anyMatch(host -> host.attempt() >= attempt)
        || (view != null && !mayBegin(view, attempt))) {
      return;
    }
    Map<Integer, Host> next = new TreeMap<>();
    List<CompletableFuture<Void>> stopping = new ArrayList<>();
    Map<Integer, Long> goingOn = goingOn(deploy);
    List<Host> begun = maker.apply(deploy);
    if (begun.isEmpty() && goingOn.isEmpty()) {
      log.atWarn()
          .addKeyValue(LogFields.JOB, jobId)
          .log("job-{} attempt {} has no task for this agent", jobId, attempt);
      return;
    }
    for (Host host : current.values()) {
      if (goingOn.getOrDefault(host.region(), 0L) == host.attempt()) {
        next.put(host.region(), host);
        host.othersRestart(deploy);
      } else {
        stopping.add(host.stop());
      }
    }
    begun.forEach(host -> next.put(host.region(), host));
    hosts.put(jobId, next);
    CompletableFuture<Void> before =
        CompletableFuture.allOf(stopping.toArray(CompletableFuture<?>[]::new));
    for (Host host : begun) {
      if (view != null && view.getAttempt() == attempt) {
        host.view(view);
      }
      host.begin(before);
    }
  }

  private static boolean mayBegin(JobView view, long attempt) {
    boolean halted = view.getHalted() && attempt <= view.getAttempt();
    return !view.getEnded() && !halted && attempt >= view.getAttempt();
  }

  /**
   * Returns the failover regions that the deployment does not restart, each with the attempt in
   * which it keeps running.
   */
  private static Map<Integer, Long> goingOn(Deploy deploy) {
    Map<Integer, Long> regions = new HashMap<>();
    for (TaskPlace place : deploy.getPlacesList()) {
      if (place.getAttempt() > 0) {
        regions.put(place.getPart(), place.getAttempt());
      }
    }
    return regions;
  }

  /** Applies a job's newest view, and stops the regions that must no longer run. */
  public void view(JobView view) {
    long jobId = view.getJobId();
    if (view.getEnded()) {
      views.remove(jobId);
    } else {
      views.put(jobId, view);
    }
    Map<Integer, Host> here = hosts.getOrDefault(jobId, Map.of());
    for (Host host : List.copyOf(here.values())) {
      if (!JobAttempts.mayRun(view, host.region(), host.attempt())) {
        here.remove(host.region());
        var unused = host.stop();
      } else if (host.attempt() <= view.getAttempt()) {
        host.view(view);
      }
    }
    hosts.remove(jobId, Map.of());
    afterwards.accept(view);
  }

  private Stream<Host> all() {
    return hosts.values().stream().flatMap(regions -> regions.values().stream());
  }

  /** Returns the attempts on this agent, for the heartbeat. */
  public List<HostedAttempt> hosted() {
    return all()
        .map(
            host ->
                HostedAttempt.newBuilder()
                    .setJobId(host.jobId())
                    .setAttempt(host.attempt())
                    .build())
        .distinct()
        .toList();
  }

  /** Returns how many tasks of this attempt are on this agent, or 0 if the attempt is over. */
  public int tasks(long jobId, long attempt) {
    return hosts.getOrDefault(jobId, Map.of()).values().stream()
        .filter(host -> host.attempt() == attempt)
        .mapToInt(Host::taskCount)
        .sum();
  }

  /**
   * Returns the tasks on this agent that have received some barriers of a checkpoint and are
   * waiting for others.
   */
  public List<AlignmentProgress> aligning() {
    return all().flatMap(host -> host.aligning().stream()).toList();
  }

  /** Returns the progress of the tasks whose code is on probation. */
  public List<TaskActivity> activityOnProbation() {
    return all().filter(Host::isOnProbation).flatMap(host -> host.activity().stream()).toList();
  }

  /** Returns the progress of the tasks on this agent. */
  public List<TaskActivity> activity() {
    return all().flatMap(host -> host.activity().stream()).toList();
  }

  /** Returns the places at which the records of a job's tasks on this agent can be tapped. */
  public List<TapPoint<?>> tapPoints(long jobId) {
    return hosts.getOrDefault(jobId, Map.of()).values().stream()
        .flatMap(host -> host.tapPoints().stream())
        .toList();
  }

  /** Returns a job's operator chains on this agent, for a profile. */
  public List<SampledChain> sampledChains(long jobId) {
    return hosts.getOrDefault(jobId, Map.of()).values().stream()
        .flatMap(host -> host.sampledChains().stream())
        .toList();
  }

  /** Passes a request of a job's client to the job's first task, if that runs on this agent. */
  public Optional<CompletableFuture<byte[]>> answer(long jobId, byte[] request) {
    return hosts.getOrDefault(jobId, Map.of()).values().stream()
        .flatMap(host -> host.answer(request).stream())
        .findFirst();
  }

  /** Returns the errors of this agent's sinks that cannot write to their external systems. */
  public List<UploadProgress> waiting() {
    return all().flatMap(host -> host.waiting().stream()).toList();
  }

  /** Stops all tasks for good. The future completes when they have ended. */
  public CompletableFuture<Void> stopAll() {
    stopped = true;
    CompletableFuture<?>[] stopping = all().map(Host::stop).toArray(CompletableFuture<?>[]::new);
    hosts.clear();
    return CompletableFuture.allOf(stopping);
  }
}
