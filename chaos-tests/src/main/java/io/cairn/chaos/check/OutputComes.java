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
 * As long as there is input and operators return, output comes: whether or not checkpoints
 * complete. Counts by its own clock how much has come, and knows nothing of the product. Any
 * thread.
 */
public final class OutputComes {
  /** For processes that share few processors with much else. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Map<String, Standing> flows = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private Excuse excuse = Excuse.NONE;
  private boolean over;
  private long looks;
  private long longest;

  /** What a fault explains. */
  public enum Excuse {
    /** Nothing. */
    NONE,
    /** That no checkpoint completes, so that nothing is committed. */
    COMMITS,
    /** That tasks do not run. */
    ALL
  }

  /**
   * How much there is of a flow.
   *
   * @param last what was seen of it
   * @param sinceMillis when it came, or was last excused
   * @param grownMillis when it came; -1: only the first look found it
   */
  private record Standing(Flow last, long sinceMillis, long grownMillis, boolean found) {}

  /**
   * A job, by that of its parts which has had no output for longest.
   *
   * @param allowedMillis so long it may have none
   * @param excused whether a fault explains it
   */
  public record Still(String job, long millis, long allowedMillis, boolean excused) {}

  /** From now on, until it is called again. */
  public synchronized void excuse(Excuse now) {
    excuse = now;
  }

  /** The input ends now: nothing is judged any more. */
  public synchronized void over() {
    over = true;
  }

  /**
   * Looks once.
   *
   * @param status what the product says of itself now; asked for only if something stands still
   */
  public void look(long nowMillis, List<Flow> all, Supplier<String> status) {
    for (Flow flow : all) {
      Optional<Long> since = standsSince(nowMillis, flow);
      if (since.isPresent()) {
        add(
            "%s has input, and no output since %d ms; at %d ms the status was:%n%s"
                .formatted(flow.name(), since.get(), nowMillis, said(status)));
      }
    }
  }

  /** Takes its time. */
  private static String said(Supplier<String> status) {
    try {
      return status.get().stripTrailing();
    } catch (RuntimeException e) {
      return "not to be had: " + e;
    }
  }

  private synchronized void add(String violation) {
    violations.add(violation);
  }

  /** Since when a flow stands for too long; only the first time that this is so. */
  private synchronized Optional<Long> standsSince(long now, Flow flow) {
    if (over) {
      return Optional.empty();
    }
    looks++;
    Standing before = flows.get(flow.name());
    boolean grown = before != null && before.last().amount() < flow.amount();
    if (before == null || grown) {
      longest = Math.max(longest, before == null ? 0 : now - before.sinceMillis());
      flows.put(flow.name(), new Standing(flow, now, grown ? now : -1, false));
      return Optional.empty();
    }
    if (isExcused(flow)) {
      flows.put(flow.name(), new Standing(flow, now, before.grownMillis(), before.found()));
      return Optional.empty();
    }
    long since = before.sinceMillis();
    if (before.found() || now - since <= allowedMillis(flow)) {
      return Optional.empty();
    }
    flows.put(flow.name(), new Standing(flow, since, before.grownMillis(), true));
    return Optional.of(since);
  }

  private boolean isExcused(Flow flow) {
    return excuse == Excuse.ALL || (excuse == Excuse.COMMITS && flow.committed());
  }

  private static long allowedMillis(Flow flow) {
    return PATIENCE.plus(flow.silence()).toMillis();
  }

  /** How long each job has had no output. */
  synchronized Collection<Still> still(long nowMillis) {
    Map<String, Still> jobs = new TreeMap<>();
    for (Standing each : over ? List.<Standing>of() : flows.values()) {
      Flow flow = each.last();
      long millis = nowMillis - each.sinceMillis();
      Still one = new Still(flow.job(), millis, allowedMillis(flow), isExcused(flow));
      jobs.merge(flow.job(), one, (a, b) -> a.millis() > b.millis() ? a : b);
    }
    return jobs.values();
  }

  /** A flow of which nothing has come since then, unless it was found to stand still; or "". */
  public synchronized String awaited(long sinceMillis) {
    return flows.entrySet().stream()
        .filter(flow -> !flow.getValue().found() && flow.getValue().grownMillis() <= sinceMillis)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  /** What was found. */
  public synchronized Verdict verdict() {
    return Verdict.of("output comes as long as there is input", looks, violations)
        .with("the longest time without was " + longest + " ms");
  }
}
