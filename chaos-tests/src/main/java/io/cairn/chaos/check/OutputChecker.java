package io.cairn.chaos.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Checks that a job keeps producing output as long as it has input and its operators do not block.
 * The harness repeatedly measures how much each job has written, and a {@link Flow} is one such
 * measurement. An injected fault can excuse a gap in the output, as {@link Excuse} describes.
 * Output that needs no commit must keep appearing even while no checkpoint can complete.
 *
 * <p>The checker times the gaps with its own clock and does not rely on what Cairn reports. This
 * class is thread-safe.
 */
public final class OutputChecker {
  /** How long a gap in the output may be. It is generous because the machine may be overloaded. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Map<String, FlowState> flows = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private Excuse excuse = Excuse.NONE;
  private boolean over;
  private long looks;
  private long longest;

  /** The kinds of output that are allowed to be missing because of the current fault. */
  public enum Excuse {
    /** There is no fault, so all output must appear. */
    NONE,
    /** No checkpoint can complete, so output that needs a commit may be missing. */
    COMMITS,
    /** Tasks may not be running, so any output may be missing. */
    ALL
  }

  /**
   * What the checker knows about one output.
   *
   * @param last the latest measurement
   * @param sinceMillis when the output last grew, or when a fault last excused it
   * @param grownMillis when the output last grew, or -1 if it has not grown since the first
   *     measurement
   * @param found whether the current gap has already been reported as a violation
   */
  private record FlowState(Flow last, long sinceMillis, long grownMillis, boolean found) {}

  /**
   * The longest current gap among the outputs of one job.
   *
   * @param millis how long the gap has lasted
   * @param allowedMillis how long the gap may last
   * @param excused whether a fault explains the gap
   */
  public record Stall(String job, long millis, long allowedMillis, boolean excused) {}

  /** Sets which missing output is excused, until the next call. */
  public synchronized void excuse(Excuse now) {
    excuse = now;
  }

  /** Stops checking, because the input is about to end. */
  public synchronized void over() {
    over = true;
  }

  /**
   * Checks one measurement of all outputs.
   *
   * @param status supplies Cairn's own status for the violation message; it is called only if an
   *     output has stalled
   */
  public void look(long nowMillis, List<Flow> all, Supplier<String> status) {
    for (Flow flow : all) {
      Optional<Long> since = stalledSince(nowMillis, flow);
      if (since.isPresent()) {
        add(
            "%s has input, but no output since %d ms; at %d ms the status was:%n%s"
                .formatted(flow.name(), since.get(), nowMillis, fetchStatus(status)));
      }
    }
  }

  /** Fetches the status. This can be slow, so the caller must not hold the lock. */
  private static String fetchStatus(Supplier<String> status) {
    try {
      return status.get().stripTrailing();
    } catch (RuntimeException e) {
      return "unavailable: " + e;
    }
  }

  private synchronized void add(String violation) {
    violations.add(violation);
  }

  /**
   * Records a measurement. If the output has stalled for too long, returns when the gap began. Each
   * gap is returned only once.
   */
  private synchronized Optional<Long> stalledSince(long now, Flow flow) {
    if (over) {
      return Optional.empty();
    }
    looks++;
    FlowState before = flows.get(flow.name());
    boolean grown = before != null && before.last().amount() < flow.amount();
    if (before == null || grown) {
      longest = Math.max(longest, before == null ? 0 : now - before.sinceMillis());
      flows.put(flow.name(), new FlowState(flow, now, grown ? now : -1, false));
      return Optional.empty();
    }
    if (isExcused(flow)) {
      flows.put(flow.name(), new FlowState(flow, now, before.grownMillis(), before.found()));
      return Optional.empty();
    }
    long since = before.sinceMillis();
    if (before.found() || now - since <= allowedMillis(flow)) {
      return Optional.empty();
    }
    flows.put(flow.name(), new FlowState(flow, since, before.grownMillis(), true));
    return Optional.of(since);
  }

  private boolean isExcused(Flow flow) {
    return excuse == Excuse.ALL || (excuse == Excuse.COMMITS && flow.committed());
  }

  private static long allowedMillis(Flow flow) {
    return PATIENCE.plus(flow.silence()).toMillis();
  }

  /** Returns how long each job has been without output. */
  synchronized Collection<Stall> stalls(long nowMillis) {
    Map<String, Stall> jobs = new TreeMap<>();
    for (FlowState each : over ? List.<FlowState>of() : flows.values()) {
      Flow flow = each.last();
      long millis = nowMillis - each.sinceMillis();
      Stall one = new Stall(flow.job(), millis, allowedMillis(flow), isExcused(flow));
      jobs.merge(flow.job(), one, (a, b) -> a.millis() > b.millis() ? a : b);
    }
    return jobs.values();
  }

  /**
   * Returns the name of an output that has not grown since {@code sinceMillis}, or an empty string
   * if there is none. Outputs that have already been reported as stalled are ignored.
   */
  public synchronized String awaited(long sinceMillis) {
    return flows.entrySet().stream()
        .filter(flow -> !flow.getValue().found() && flow.getValue().grownMillis() <= sinceMillis)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  /** Returns the verdict on all measurements so far. */
  public synchronized Verdict verdict() {
    return Verdict.of("output comes as long as there is input", looks, violations)
        .with("the longest gap was " + longest + " ms");
  }
}
