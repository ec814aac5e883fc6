package io.cairn.coordinator.progress;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The troubles of one job, each kept for a while after it was last found. So an alarm stays while
 * the job restarts and its tasks measure from zero, and while a store that is hardly well takes a
 * little output. Immutable.
 */
public final class TroubleMemory {
  /** Longer than a sink needs after a restart to find that its store is still away. */
  static final long KEPT_MILLIS = 10_000;

  /** Of a job that has had none. */
  public static final TroubleMemory EMPTY = new TroubleMemory(List.of());

  private final List<Kept> kept;

  private record Kept(Trouble trouble, long sinceMillis, long foundAtMillis) {}

  private TroubleMemory(List<Kept> kept) {
    this.kept = kept;
  }

  /**
   * The memory after the job was judged.
   *
   * @param nowMillis by a clock that only goes forward, as in all methods
   */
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

  /** The memory while the job cannot be judged, which is no proof that anything is over. */
  public TroubleMemory unchanged(long nowMillis) {
    return new TroubleMemory(
        kept.stream().map(old -> new Kept(old.trouble(), old.sinceMillis(), nowMillis)).toList());
  }

  /** The troubles in the order of their kinds, each with the time since it began. */
  public List<Trouble> troubles(long nowMillis) {
    return kept.stream().map(one -> one.trouble().lasting(nowMillis - one.sinceMillis())).toList();
  }
}
