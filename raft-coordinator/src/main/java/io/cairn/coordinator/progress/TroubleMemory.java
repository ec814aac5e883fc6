package io.cairn.coordinator.progress;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Remembers each {@link Trouble} of a job for a short time after it was last detected. A trouble is
 * a problem, such as a sink that cannot write to its external store, for which an alarm is raised.
 * Remembering it keeps the alarm raised while the job restarts and its counters begin again at
 * zero. The alarm also stays raised when a failing store briefly accepts some output.
 *
 * <p>This class is immutable. All times that are passed to it must come from one monotonic clock.
 */
public final class TroubleMemory {
  /**
   * How long a trouble is remembered. This is long enough for a restarted sink to notice that its
   * store is still unavailable.
   */
  static final long KEPT_MILLIS = 10_000;

  /** The memory of a job without troubles. */
  public static final TroubleMemory EMPTY = new TroubleMemory(List.of());

  private final List<Kept> kept;

  private record Kept(Trouble trouble, long sinceMillis, long foundAtMillis) {}

  private TroubleMemory(List<Kept> kept) {
    this.kept = kept;
  }

  /** Returns a copy that includes the troubles just found and omits those that have timed out. */
  public TroubleMemory with(List<Trouble> found, long nowMillis) {
    List<Kept> next = new ArrayList<>();
    for (Trouble trouble : found) {
      long since = nowMillis - trouble.forMillis();
      for (Kept old : kept) {
        if (old.trouble().is(trouble.kind(), trouble.operator())) {
          since = Math.min(since, old.sinceMillis());
        }
      }
      next.add(new Kept(trouble, since, nowMillis));
    }
    for (Kept old : kept) {
      Trouble was = old.trouble();
      if (nowMillis - old.foundAtMillis() < KEPT_MILLIS
          && found.stream().noneMatch(trouble -> trouble.is(was.kind(), was.operator()))) {
        next.add(old);
      }
    }
    next.sort(
        Comparator.comparing((Kept one) -> one.trouble().kind())
            .thenComparing(one -> one.trouble().operator()));
    return new TroubleMemory(next);
  }

  /**
   * Returns a copy in which every trouble counts as just found. Callers use this while the job
   * cannot be checked, because missing metrics do not prove that a trouble is over.
   */
  public TroubleMemory unchanged(long nowMillis) {
    return new TroubleMemory(
        kept.stream().map(old -> new Kept(old.trouble(), old.sinceMillis(), nowMillis)).toList());
  }

  /** Returns the troubles ordered by kind, each with the time since it began. */
  public List<Trouble> troubles(long nowMillis) {
    return kept.stream().map(one -> one.trouble().lasting(nowMillis - one.sinceMillis())).toList();
  }
}
