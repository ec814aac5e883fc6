package io.cairn.api;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Into which spans of time the records of a key are divided. Immutable.
 *
 * <p>Records are kept aggregated in <em>panes</em>: the largest spans of which every window is
 * made. A pane of a session is the session.
 */
public final class Windows {
  private final long sizeMillis;

  /** From the start of a window to that of the next; 0: sessions. */
  private final long stepMillis;

  private final long paneMillis;
  private final boolean clock;

  private Windows(long sizeMillis, long stepMillis, boolean clock) {
    this.sizeMillis = sizeMillis;
    this.stepMillis = stepMillis;
    this.paneMillis = stepMillis == 0 ? sizeMillis : greatestCommonPart(sizeMillis, stepMillis);
    this.clock = clock;
  }

  private static long greatestCommonPart(long one, long other) {
    return other == 0 ? one : greatestCommonPart(other, one % other);
  }

  /** One after the other, from 1970 on in UTC: {@code tumbling(Duration.ofHours(1))}. */
  public static Windows tumbling(Duration size) {
    return sliding(size, size);
  }

  /** Each so long, and one beginning at each step: a record is in several. */
  public static Windows sliding(Duration size, Duration step) {
    if (step.toMillis() < 1 || size.compareTo(step) < 0) {
      throw new JobDefinitionException("windows of " + size + " each " + step + " leave gaps");
    }
    return new Windows(size.toMillis(), step.toMillis(), false);
  }

  /** From a key's first record until none has come for so long. */
  public static Windows session(Duration gap) {
    if (gap.toMillis() < 1) {
      throw new JobDefinitionException("a session ends after a silence of " + gap);
    }
    return new Windows(gap.toMillis(), 0, false);
  }

  /** By the machine's clock, when a record is read, instead of when it happened. */
  public Windows processingTime() {
    return new Windows(sizeMillis, stepMillis, true);
  }

  /** From the start of a window to its end; of sessions, the silence that ends them. */
  long sizeMillis() {
    return sizeMillis;
  }

  boolean isProcessingTime() {
    return clock;
  }

  boolean areSessions() {
    return stepMillis == 0;
  }

  /** Where the pane of a record begins, alone. */
  long paneStart(long atMillis) {
    return areSessions() ? atMillis : Math.floorDiv(atMillis, paneMillis) * paneMillis;
  }

  /** How long a pane is; a session may become longer. */
  long paneMillis() {
    return paneMillis;
  }

  /** When the last window ends that has this pane. */
  long lastEnd(long paneStart, long paneEnd) {
    return areSessions() ? paneEnd : Math.floorDiv(paneStart, stepMillis) * stepMillis + sizeMillis;
  }

  /** When the first window ends after a time that has this pane; {@link Long#MAX_VALUE}: none. */
  long nextEnd(Pane<?> pane, long after) {
    long last = lastEnd(pane.start(), pane.end());
    if (after >= last) {
      return Long.MAX_VALUE;
    }
    long least = Math.max(after, pane.start()) + 1;
    return areSessions() ? last : last - (last - least) / stepMillis * stepMillis;
  }

  /** The panes of the window that ends then. */
  <A> List<Pane<A>> at(long end, List<Pane<A>> panes) {
    List<Pane<A>> parts = new ArrayList<>(panes.size());
    for (Pane<A> pane : panes) {
      if (areSessions()
          ? pane.end() == end
          : pane.start() < end && pane.start() >= end - sizeMillis) {
        parts.add(pane);
      }
    }
    return parts;
  }

  /** The window that ends then, and has these panes. */
  <A> Window window(long end, List<Pane<A>> panes) {
    return Window.ofMillis(areSessions() ? panes.get(0).start() : end - sizeMillis, end);
  }

  /**
   * The former name of {@link #tumbling}.
   *
   * @deprecated use {@link #tumbling}
   */
  @Deprecated(since = "0.4.0")
  public static Windows every(Duration size) {
    return tumbling(size);
  }

  /**
   * The former name of {@link #processingTime}.
   *
   * @deprecated use {@link #processingTime}
   */
  @Deprecated(since = "0.4.0")
  public Windows byClock() {
    return processingTime();
  }
}
