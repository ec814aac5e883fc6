package io.cairn.agent.app;

import io.cairn.agent.JobAttempts;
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
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tasks on this agent, in parts that exchange no records, brought to what the coordinators say
 * again and again: a part that is not to run is stopped, one that is to run and does not is
 * started.
 *
 * <p>Of the agent's thread.
 */
public final class HostedJobs {

  private static final Logger log = LoggerFactory.getLogger(HostedJobs.class);

  private final Function<Deploy, List<Host>> maker;
  private final Consumer<JobView> afterwards;

  /** By job, then by part. */
  private final Map<Long, Map<Integer, Host>> hosts = new HashMap<>();

  private final Map<Long, JobView> views = new HashMap<>();
  private boolean stopped;

  /** Tasks of a job on this agent that exchange records: what happens to one happens to all. */
  public interface Host {
    /** Of the job. */
    long jobId();

    /** Which part of the job: as in the deployment. */
    int part();

    /** With which attempt the tasks begin. */
    long attempt();

    /** How many tasks of the part the deployment places here. */
    int taskCount();

    /** Prepares and starts the tasks, once what was there before is gone. */
    void begin(CompletableFuture<Void> after);

    /** How the job stands; these tasks are to run. */
    void view(JobView now);

    /** Its tasks here that have some barriers of a checkpoint and await others. */
    default List<AlignmentProgress> aligning() {
      return List.of();
    }

    /** Whether its tasks here get on. */
    default List<TaskActivity> movement() {
      return List.of();
    }

    /** Its sinks here whose stores do not take their output: why, for each open checkpoint. */
    default List<UploadProgress> waiting() {
      return List.of();
    }

    /** Stops the tasks, if any; the future completes when they are gone, never exceptionally. */
    CompletableFuture<Void> stop();
  }

  /**
   * Hosts nothing yet.
   *
   * @param maker of what runs a deployment, one for each part that begins here; starts nothing
   * @param afterwards told of each view when the hosts have been
   */
  public HostedJobs(Function<Deploy, List<Host>> maker, Consumer<JobView> afterwards) {
    this.maker = maker;
    this.afterwards = afterwards;
  }

  /** Tasks to run. Known ones are left as they are. */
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
      if (goingOn.getOrDefault(host.part(), 0L) == host.attempt()) {
        next.put(host.part(), host);
      } else {
        stopping.add(host.stop());
      }
    }
    begun.forEach(host -> next.put(host.part(), host));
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
    boolean held = view.getHeld() && attempt <= view.getAttempt();
    return !view.getEnded() && !held && attempt >= view.getAttempt();
  }

  /** The parts that run already, each with its attempt. */
  private static Map<Integer, Long> goingOn(Deploy deploy) {
    Map<Integer, Long> parts = new HashMap<>();
    for (TaskPlace place : deploy.getPlacesList()) {
      if (place.getAttempt() > 0) {
        parts.put(place.getPart(), place.getAttempt());
      }
    }
    return parts;
  }

  /** How a job must look here. */
  public void view(JobView view) {
    long jobId = view.getJobId();
    if (view.getEnded()) {
      views.remove(jobId);
    } else {
      views.put(jobId, view);
    }
    Map<Integer, Host> here = hosts.getOrDefault(jobId, Map.of());
    for (Host host : List.copyOf(here.values())) {
      if (!JobAttempts.mayRun(view, host.part(), host.attempt())) {
        here.remove(host.part());
        var unused = host.stop();
      } else if (host.attempt() <= view.getAttempt()) {
        host.view(view);
      }
    }
    hosts.remove(jobId, Map.of());
    afterwards.accept(view);
  }

  private Stream<Host> all() {
    return hosts.values().stream().flatMap(parts -> parts.values().stream());
  }

  /** The attempts that are here, for the heartbeat. */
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

  /** How many tasks of this attempt are here; 0 when it is over. */
  public int tasks(long jobId, long attempt) {
    return hosts.getOrDefault(jobId, Map.of()).values().stream()
        .filter(host -> host.attempt() == attempt)
        .mapToInt(Host::taskCount)
        .sum();
  }

  /** Tasks on this agent that have some barriers of a checkpoint and await others. */
  public List<AlignmentProgress> aligning() {
    return all().flatMap(host -> host.aligning().stream()).toList();
  }

  /** Whether the tasks on this agent get on. */
  public List<TaskActivity> movement() {
    return all().flatMap(host -> host.movement().stream()).toList();
  }

  /** Sinks on this agent whose stores do not take their output. */
  public List<UploadProgress> waiting() {
    return all().flatMap(host -> host.waiting().stream()).toList();
  }

  /** Stops everything, for good; the future completes when all tasks are gone. */
  public CompletableFuture<Void> stopAll() {
    stopped = true;
    CompletableFuture<?>[] stopping = all().map(Host::stop).toArray(CompletableFuture<?>[]::new);
    hosts.clear();
    return CompletableFuture.allOf(stopping);
  }
}
