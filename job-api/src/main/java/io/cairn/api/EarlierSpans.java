package io.cairn.api;

import io.cairn.api.ParameterStore.Generation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows of a {@link SpanState} that were written before its duration changed. Only the
 * task's thread may use this class.
 *
 * <p>The number of a span is a time divided by a duration, so it means nothing under another
 * duration. Each generation of a {@link ParameterHistory} therefore has its own range of span
 * numbers. The entries of a TTL, a deduplication and an interval join hold their own times. So one
 * row of an earlier span is enough to tell which times that span covers, and the earlier duration
 * need not be known. This also finds the rows of releases that did not record it.
 *
 * <p>The spans of a key group are listed when the group is first used, which takes two seeks for
 * each span.
 */
final class EarlierSpans<V> {
  /**
   * The distance between the span numbers of two generations. With spans of 1 ms, it is enough for
   * 15,000 years before and after 1970. A long has room for 9,000 generations.
   */
  private static final long GENERATION_SPANS = 1_000_000_000_000_000L;

  /** One row says too little about a span with a lower number, so all its rows are read. */
  private static final long LEAST_SAMPLED_SPAN = 16;

  private static final Comparator<Span> BY_TIME =
      Comparator.comparingLong(Span::from).thenComparingLong(Span::number);

  private final SpanState<?, V> state;
  private final ParameterHistory history;
  private final Entries<V> entries;
  private final Map<Integer, Group> groups = new HashMap<>();

  /**
   * An earlier span, whose entries all have times within the given bounds.
   *
   * @param horizon an entry with an earlier time had expired before a change, and does not count
   */
  record Span(long number, long from, long to, long horizon) {}

  /**
   * Describes the entries of a state.
   *
   * @param times gives the times of the entries in a row
   * @param horizon see {@link ParameterHistory#horizon}
   * @param latest gives a time that no entry of an earlier span exceeds
   */
  record Entries<V>(
      Function<V, LongStream> times, ToLongFunction<Generation> horizon, LongSupplier latest) {}

  /** The earlier spans of one key group. */
  private static final class Group {
    private final TreeSet<Span> spans = new TreeSet<>(BY_TIME);
    private long widest;

    /** No span can be dropped before the time that is given to forgetBefore has passed this. */
    private long nextDrop = Long.MIN_VALUE;
  }

  private EarlierSpans(SpanState<?, V> state, ParameterHistory history, Entries<V> entries) {
    this.state = state;
    this.history = history;
    this.entries = entries;
  }

  /** Returns the earlier spans of a state, or null if its parameters have never changed. */
  static <V> @Nullable EarlierSpans<V> of(
      SpanState<?, V> state, ParameterHistory history, Entries<V> entries) {
    if (history.number() == 0) {
      return null;
    }
    state.beginAt(firstSpan(history.number()));
    return new EarlierSpans<>(state, history, entries);
  }

  /**
   * Lets a state whose parameters were not recorded begin a new generation, since they may have
   * changed.
   */
  static void assumeChanged(ParameterHistory history, long newestSpan) {
    if (history.isUnknown() && history.store().allowsChanges()) {
      history.assume(generationOf(newestSpan), Map.of());
    }
  }

  /** Returns the number that a generation adds to the numbers of its spans. */
  static long base(int generation) {
    return Math.multiplyExact(generation, GENERATION_SPANS);
  }

  /** Returns the lowest span number of a generation. */
  static long firstSpan(int generation) {
    return generation == 0 ? Long.MIN_VALUE : base(generation) - GENERATION_SPANS / 2;
  }

  static int generationOf(long span) {
    return span < 0 ? 0 : (int) (Millis.plus(span, GENERATION_SPANS / 2) / GENERATION_SPANS);
  }

  /**
   * Returns the spans of the current key group that may have entries within the given times, in the
   * order in which they were written.
   */
  List<Span> within(long from, long to) {
    Group group = group();
    if (group.spans.isEmpty()) {
      return List.of();
    }
    List<Span> found = new ArrayList<>();
    Span first = new Span(Long.MIN_VALUE, Millis.plus(from, -group.widest), 0, 0);
    for (Span span : group.spans.tailSet(first)) {
      if (span.from() > to) {
        break;
      }
      if (span.to() >= from) {
        found.add(span);
      }
    }
    found.sort(Comparator.comparingLong(Span::number));
    return found;
  }

  /** Drops the spans of the current key group whose entries are all before a time. */
  void forgetBefore(long time) {
    forgetBefore(time, null);
  }

  /**
   * Does the same as {@link #forgetBefore(long)}, but keeps a span for as long as one of its rows
   * is needed. Such a span is read again after the length of a span has passed.
   */
  void forgetBefore(long time, @Nullable Predicate<V> isNeeded) {
    Group group = group();
    if (time <= group.nextDrop) {
      return;
    }
    int keyGroup = history.store().keyGroup();
    group.nextDrop = Long.MAX_VALUE;
    for (Iterator<Span> all = group.spans.iterator(); all.hasNext(); ) {
      Span span = all.next();
      if (span.from() >= group.nextDrop) {
        break;
      } else if (span.to() >= time) {
        group.nextDrop = Math.min(group.nextDrop, span.to());
      } else if (isNeeded != null && state.anyMatch(keyGroup, span.number(), isNeeded)) {
        group.nextDrop = Math.min(group.nextDrop, Millis.plus(time, group.widest));
        break;
      } else {
        state.drop(keyGroup, span.number(), span.number() + 1);
        all.remove();
      }
    }
  }

  private Group group() {
    int keyGroup = history.store().keyGroup();
    Group group = groups.get(keyGroup);
    if (group == null) {
      group = new Group();
      for (long number : state.spansBefore(keyGroup, firstSpan(history.number()))) {
        Span span = measure(keyGroup, number);
        group.spans.add(span);
        group.widest = Math.max(group.widest, Millis.plus(span.to(), -span.from()));
      }
      groups.put(keyGroup, group);
    }
    return group;
  }

  private Span measure(int keyGroup, long number) {
    int generation = generationOf(number);
    // The lowest span holds the entries of a TTL that were written before the first watermark.
    long distance = number == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(number - base(generation));
    boolean isSampled = distance >= LEAST_SAMPLED_SPAN;
    LongSummaryStatistics times = new LongSummaryStatistics();
    var unused =
        state.anyMatch(
            keyGroup,
            number,
            row -> {
              entries.times().apply(row).forEach(times);
              return isSampled;
            });
    // A time is about the span's number times its length, which gives a limit for that length.
    long length = isSampled ? Math.abs(times.getMax() / (distance - 1)) : 0;
    long to = Math.min(Millis.plus(times.getMax(), length), entries.latest().getAsLong());
    long from = Math.min(Millis.plus(times.getMin(), -length), to);
    return new Span(number, from, to, history.horizon(generation, entries.horizon()));
  }
}
