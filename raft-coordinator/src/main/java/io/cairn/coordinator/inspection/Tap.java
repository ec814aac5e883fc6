package io.cairn.coordinator.inspection;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * One tap on the leader: the agents that serve it, the entries that wait for its reader, and its
 * end. The lock of {@link Taps} guards it.
 */
final class Tap {
  /** The most entries that wait for the reader: five seconds at the highest rate. */
  static final int MAX_WAITING = 500;

  /** The room for notices beyond {@link #MAX_WAITING}, so that records do not displace them. */
  private static final int MAX_NOTICES = 50;

  private final TapRequest request;
  private final LongSupplier wallClock;
  private final long openedNanos;
  private final ArrayDeque<TapEntry> waiting = new ArrayDeque<>();

  /** The agents that have refused the current attempt's tasks, which the reader has been told. */
  private final Set<AgentId> refusing = new HashSet<>();

  private Set<AgentId> agents = Set.of();
  private Attempt attempt = Attempt.NONE;
  private boolean waitsForJob;
  private long readNanos;

  /** The number of entries that the reader has confirmed, and that are therefore gone. */
  private long confirmed;

  private int records;
  private Taps.End end = Taps.End.NONE;
  private String reason = "";

  Tap(TapRequest request, long nowNanos, LongSupplier wallClock) {
    this.request = request;
    this.wallClock = wallClock;
    this.openedNanos = nowNanos;
    this.readNanos = nowNanos;
  }

  TapRequest request() {
    return request;
  }

  boolean isOpen() {
    return end == Taps.End.NONE;
  }

  long unreadNanos(long nowNanos) {
    return nowNanos - readNanos;
  }

  /** Returns the records per second that an agent may sample, or 0 if it has nothing to sample. */
  int rateOf(AgentId agent) {
    return isOpen() && agents.contains(agent)
        ? (request.rate() + agents.size() - 1) / agents.size()
        : 0;
  }

  /** Ends the tap if its time is up or its operator is gone, and follows the job's restarts. */
  void observe(ClusterState state, long nowNanos) {
    if (TimeUnit.NANOSECONDS.toMillis(nowNanos - openedNanos) >= request.forMillis()) {
      end(Taps.End.TIME, "the tap's time is up");
    }
    if (!isOpen()) {
      return;
    }
    JobState job = state.job(request.job());
    if (job == null || job.status().isEnded()) {
      end(Taps.End.JOB, job == null ? "the job is gone" : "the job is " + job.status());
      return;
    }
    AttemptState now = job.attempt();
    if (now != null && !now.number().equals(attempt) && now.status().isLive()) {
      follow(job, now);
    }
    boolean waits = !job.status().hasLiveAttempt();
    if (waits && !waitsForJob) {
      notice("the job is " + job.status() + "; the tap waits for its tasks");
    }
    waitsForJob = waits;
  }

  private void follow(JobState job, AttemptState now) {
    JobGraph graph = job.spec().graph();
    OperatorNode operator = graph.operator(request.operator());
    if (operator == null || request.instance().orElse(0) >= operator.parallelism()) {
      end(Taps.End.FAILED, "the job has restarted without the tapped task");
      return;
    }
    if (!attempt.equals(Attempt.NONE)) {
      notice(
          "the job has restarted as attempt %d; the tap follows it, and records may repeat"
              .formatted(now.number().value()));
    }
    int first = graph.firstTask(operator.id()) + request.instance().orElse(0);
    int count = request.instance().isPresent() ? 1 : operator.parallelism();
    attempt = now.number();
    refusing.clear();
    agents =
        now.placement().subList(first, first + count).stream()
            .map(Placement::agent)
            .collect(Collectors.toSet());
  }

  /** Adds an agent's samples, as far as the tap's rate and limit allow. */
  void add(AgentId agent, List<TapEntry> samples, long nowNanos) {
    long seconds = 1 + TimeUnit.NANOSECONDS.toSeconds(nowNanos - openedNanos);
    for (TapEntry sample : samples) {
      if (rateOf(agent) == 0
          || records >= seconds * request.rate()
          || waiting.size() >= MAX_WAITING) {
        return;
      }
      waiting.add(sample);
      records++;
      if (records == request.limit()) {
        end(Taps.End.LIMIT, "the tap has reached its limit");
      }
    }
  }

  /** Tells the reader why an agent samples nothing. The tap fails if no agent is left. */
  void refused(AgentId agent, String why) {
    if (rateOf(agent) == 0 || !refusing.add(agent)) {
      return;
    }
    String line = "agent " + agent + " samples nothing: " + why;
    if (refusing.containsAll(agents)) {
      end(Taps.End.FAILED, line);
    } else {
      notice(line);
    }
  }

  /** Forgets the first {@code after} entries of the tap, and returns the others. */
  Taps.Page read(long after, long nowNanos) {
    readNanos = nowNanos;
    for (; confirmed < after && !waiting.isEmpty(); confirmed++) {
      waiting.remove();
    }
    return new Taps.Page(request, List.copyOf(waiting), confirmed + waiting.size(), end, reason);
  }

  private void notice(String text) {
    if (waiting.size() < MAX_WAITING + MAX_NOTICES) {
      waiting.add(TapEntry.notice(wallClock.getAsLong(), text));
    }
  }

  private void end(Taps.End how, String why) {
    if (isOpen()) {
      end = how;
      reason = why;
    }
  }
}
