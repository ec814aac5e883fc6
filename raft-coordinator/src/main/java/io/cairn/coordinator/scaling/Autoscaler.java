package io.cairn.coordinator.scaling;

import io.cairn.coordinator.progress.ReportedProgress;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskPace;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobLoad;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Scaling;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.logging.LogFields;
import io.cairn.process.threads.Repeated;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the load of the jobs that have a range of parallelism, and proposes what {@link
 * ScalingRule} makes of it. It acts only on the leader. All that it keeps is the beginning of each
 * job's present measurement, so a change of leader costs at most one measurement. Only one thread
 * may use this class.
 */
public final class Autoscaler {
  /** The name that the history shows for its rescales. */
  private static final String WHO = "autoscaler";

  private static final long LOOK_MILLIS = 500;
  private static final Logger log = LoggerFactory.getLogger(Autoscaler.class);

  private final ReportedProgress reported;

  /** The counters of all tasks of a job at the beginning of its present measurement. */
  private Map<JobId, List<TaskCounters>> begun = new HashMap<>();

  public Autoscaler(ReportedProgress reported) {
    this.reported = reported;
  }

  /** Starts proposing to this replica, on a thread of its own. */
  public Repeated.Running start(ReplicatedState replica) {
    return new Repeated("measure the load", () -> look(replica))
        .start("autoscaler", LOOK_MILLIS, LOOK_MILLIS);
  }

  private void look(ReplicatedState replica) {
    Optional<Term> term = replica.leadership().readyTerm();
    if (term.isEmpty()) {
      begun.clear();
      return;
    }
    // If a proposal is lost, the next measurement replaces it.
    for (List<Event> events : step(replica.state())) {
      var unused = replica.propose(term.get(), events);
    }
  }

  /**
   * Returns the events for each job whose measurement has ended. The events of one job belong into
   * one log entry, so that a step is never remembered without being requested.
   */
  public List<List<Event>> step(ClusterState state) {
    List<List<Event>> proposals = new ArrayList<>();
    Map<JobId, List<TaskCounters>> next = new HashMap<>();
    for (JobState job : state.jobs().values()) {
      List<TaskCounters> now = isSteady(state, job) ? counters(job) : List.of();
      if (now.isEmpty()) {
        continue;
      }
      List<TaskCounters> before = begun.getOrDefault(job.id(), now);
      long millis = millisBetween(before, now);
      boolean ended = millis >= job.policy().get(Setting.SCALING_INTERVAL_MILLIS);
      next.put(job.id(), ended || millis < 0 ? now : before);
      if (ended) {
        JobLoad load = LoadMeasurement.between(job.spec().graph(), before, now);
        proposals.add(events(state, job, decide(state, job, load)));
      }
    }
    begun = next;
    return proposals;
  }

  /** A job that would lose its state in a rescale is treated as if it had asked only for advice. */
  private static Scaling decide(ClusterState state, JobState job, JobLoad load) {
    if (!job.spec().graph().beginsAgain()) {
      return ScalingRule.next(state, job, load);
    }
    var advised = job.withSchedule(job.schedule().with(Map.of(Setting.SCALING_ADVICE_ONLY, 1L)));
    Scaling advice = ScalingRule.next(state, advised, load);
    return advice.withReason(advice.reason() + "; a rescale would cost the job's state");
  }

  private static boolean isSteady(ClusterState state, JobState job) {
    return job.policy().isScaled()
        && job.status() == JobStatus.RUNNING
        && JobChange.requested(state, job).isEmpty();
  }

  /** Returns the newest counters of all tasks, or nothing while one has not reported. */
  private List<TaskCounters> counters(JobState job) {
    int tasks = job.spec().graph().taskCount();
    Collection<TaskPace> paces = reported.of(job.id()).headMap(tasks).values();
    return paces.size() < tasks ? List.of() : paces.stream().map(TaskPace::now).toList();
  }

  /** Returns the shortest time between two reports of a task, or -1 if one has restarted. */
  private static long millisBetween(List<TaskCounters> before, List<TaskCounters> now) {
    if (before.size() != now.size()) {
      return -1;
    }
    long shortest = Long.MAX_VALUE;
    for (int task = 0; task < now.size(); task++) {
      if (!now.get(task).follows(before.get(task))) {
        return -1;
      }
      shortest = Math.min(shortest, now.get(task).allMillis() - before.get(task).allMillis());
    }
    return shortest;
  }

  private static List<Event> events(ClusterState state, JobState job, Scaling scaling) {
    Event measured = new JobEvent.LoadMeasured(job.id(), job.attemptNumber(), scaling);
    if (scaling.step().isEmpty()) {
      return List.of(measured);
    }
    SortedMap<String, Integer> changed = new TreeMap<>();
    List<OperatorNode> operators = job.spec().graph().operators();
    for (int i = 0; i < operators.size(); i++) {
      if (operators.get(i).parallelism() != scaling.step().get(i)) {
        changed.put(operators.get(i).id(), scaling.step().get(i));
      }
    }
    if (changed.isEmpty()) {
      return List.of(measured);
    }
    log.atInfo()
        .addKeyValue(LogFields.JOB, job.id().value())
        .log("rescaling {}: {}", job.spec().name(), scaling.reason());
    String requestId = WHO + "-" + job.id().value() + "-" + state.elapsedMillis();
    return List.of(measured, new JobEvent.RescaleJob(requestId, job.id(), 0, changed, WHO));
  }
}
