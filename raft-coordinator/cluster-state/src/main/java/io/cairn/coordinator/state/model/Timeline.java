package io.cairn.coordinator.state.model;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The rare events of the cluster, for the person who asks what happened last night. It is a value
 * in the replicated state, so it survives elections and is the same on every coordinator. No rule
 * reads it. It is therefore left out of the state's hash, and a release may word it differently.
 *
 * <p>Two things keep a noisy job from pushing the others out. Repeats are folded into one entry.
 * And when the timeline is full of recent entries, the subject that takes the most room loses its
 * oldest one.
 *
 * @param entries by their sequence numbers
 * @param shares the entries of each subject; derived from the entries
 * @param bytes an upper bound for the size of all entries in a snapshot
 */
public record Timeline(
    TreePMap<Long, TimelineEntry> entries, TreePMap<String, Share> shares, long bytes) {
  public static final Timeline EMPTY = new Timeline(TreePMap.empty(), TreePMap.empty(), 0);

  /** This is room for about 25,000 ordinary entries, or one every 25 seconds for a week. */
  public static final long MAX_BYTES = 4 << 20;

  /** So many alike events keep their own entries, and the last of them takes the repeats. */
  static final int UNFOLDED = 3;

  /**
   * Different causes keep their own entries, up to this number. Messages that quote a record all
   * differ, so one entry takes the rest.
   */
  static final int CAUSES = 3 * UNFOLDED;

  /** After this pause, an event is no repeat any more. */
  private static final long REPEAT_MILLIS = 30 * 60_000;

  /** Repeats are found although a few other events of the subject alternate with them. */
  private static final int COMPARED = 8 * UNFOLDED;

  private static final long WEEK_MILLIS = 7 * 24 * 3_600_000L;

  /** A subject with less than this is not to blame for a full timeline. */
  private static final long MODEST_BYTES = MAX_BYTES / 100;

  /** The sequence numbers and the size of one subject's entries. */
  public record Share(TreePSet<Long> sequences, long bytes) {
    private static final Share NONE = new Share(TreePSet.empty(), 0);
  }

  /** Returns the newest sequence number, or 0 if nothing has been recorded. */
  public long sequence() {
    return entries.isEmpty() ? 0 : entries.lastKey();
  }

  /** Records an event. */
  public Timeline record(TimelineEntry event) {
    return record(event, true);
  }

  /** Records an event. Older format levels fold alike events whatever their causes are. */
  public Timeline record(TimelineEntry event, boolean byCause) {
    TimelineEntry entry = event.withSequence(sequence() + 1);
    TimelineEntry repeated = repeated(entry, byCause);
    Timeline next =
        repeated == null
            ? plus(entry)
            : minus(repeated).plus(entry.after(repeated, byCause && !entry.hasCauseOf(repeated)));
    while (next.bytes > MAX_BYTES) {
      next = next.minus(next.dispensable(entry.lastWallMillis()));
    }
    return next;
  }

  /** Returns a copy with other dates. */
  public Timeline redated(LongUnaryOperator date) {
    TreePMap<Long, TimelineEntry> all = entries;
    for (TimelineEntry old : entries.values()) {
      long last = date.applyAsLong(old.lastWallMillis());
      long first = Math.min(last, date.applyAsLong(old.firstWallMillis()));
      if (first != old.firstWallMillis() || last != old.lastWallMillis()) {
        all =
            all.plus(old.sequence(), old.with().firstWallMillis(first).lastWallMillis(last).done());
      }
    }
    return new Timeline(all, shares, bytes);
  }

  /** Returns whether the same words about the same subject were recorded a short time ago. */
  public boolean hasRecently(TimelineEntry event) {
    return shareOf(event).sequences().descendingSet().stream()
        .limit(COMPARED)
        .map(this::entry)
        .anyMatch(
            other ->
                other.text().equals(event.text())
                    && Math.abs(event.lastWallMillis() - other.lastWallMillis()) <= REPEAT_MILLIS);
  }

  private @Nullable TimelineEntry repeated(TimelineEntry event, boolean byCause) {
    List<TimelineEntry> alike = new ArrayList<>();
    long nextMillis = event.firstWallMillis();
    Iterator<Long> older = shareOf(event).sequences().descendingIterator();
    for (int i = 0; i < COMPARED && older.hasNext(); i++) {
      TimelineEntry other = entry(older.next());
      if (nextMillis - other.lastWallMillis() <= REPEAT_MILLIS && event.resembles(other)) {
        alike.add(other);
        nextMillis = other.firstWallMillis();
      }
    }
    List<TimelineEntry> same =
        alike.stream().filter(one -> !byCause || event.hasCauseOf(one)).toList();
    boolean crowded = alike.size() >= CAUSES;
    if (same.size() >= (crowded ? 1 : UNFOLDED) || same.stream().anyMatch(one -> one.count() > 1)) {
      return same.get(0);
    }
    return crowded
        ? alike.stream().filter(TimelineEntry::isMixed).findFirst().orElse(alike.get(0))
        : null;
  }

  private TimelineEntry dispensable(long nowWallMillis) {
    TimelineEntry oldest = entry(entries.firstKey());
    Share largest = Share.NONE;
    if (nowWallMillis - oldest.lastWallMillis() <= WEEK_MILLIS) {
      for (Share share : shares.values()) {
        largest = share.bytes() > largest.bytes() ? share : largest;
      }
    }
    return largest.bytes() > MODEST_BYTES ? entry(largest.sequences().first()) : oldest;
  }

  /** Adds an entry as it is, for example from a snapshot. */
  public Timeline plus(TimelineEntry entry) {
    Share share = shareOf(entry);
    return new Timeline(
        entries.plus(entry.sequence(), entry),
        shares.plus(
            entry.subject(),
            new Share(share.sequences().plus(entry.sequence()), share.bytes() + entry.bytes())),
        bytes + entry.bytes());
  }

  private Timeline minus(TimelineEntry entry) {
    Share share = shareOf(entry);
    Share rest =
        new Share(share.sequences().minus(entry.sequence()), share.bytes() - entry.bytes());
    return new Timeline(
        entries.minus(entry.sequence()),
        rest.sequences().isEmpty()
            ? shares.minus(entry.subject())
            : shares.plus(entry.subject(), rest),
        bytes - entry.bytes());
  }

  private Share shareOf(TimelineEntry entry) {
    return shares.getOrDefault(entry.subject(), Share.NONE);
  }

  private TimelineEntry entry(long sequence) {
    return Objects.requireNonNull(entries.get(sequence));
  }
}
