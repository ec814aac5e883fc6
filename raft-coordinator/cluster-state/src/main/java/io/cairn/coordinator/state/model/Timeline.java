package io.cairn.coordinator.state.model;

import java.util.Iterator;
import java.util.Objects;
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
    TimelineEntry entry = event.withSequence(sequence() + 1);
    TimelineEntry repeated = repeated(entry);
    Timeline next =
        repeated == null
            ? plus(entry)
            : minus(repeated)
                .plus(
                    entry
                        .with()
                        .firstWallMillis(repeated.firstWallMillis())
                        .count(repeated.count() + 1)
                        .done());
    while (next.bytes > MAX_BYTES) {
      next = next.minus(next.dispensable(entry.lastWallMillis()));
    }
    return next;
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

  private @Nullable TimelineEntry repeated(TimelineEntry event) {
    TimelineEntry newest = null;
    long nextMillis = event.firstWallMillis();
    int alike = 0;
    Iterator<Long> older = shareOf(event).sequences().descendingIterator();
    for (int i = 0; i < COMPARED && older.hasNext(); i++) {
      TimelineEntry other = entry(older.next());
      if (nextMillis - other.lastWallMillis() <= REPEAT_MILLIS && event.repeats(other)) {
        newest = newest == null ? other : newest;
        nextMillis = other.firstWallMillis();
        if (other.count() > 1 || ++alike == UNFOLDED) {
          return newest;
        }
      }
    }
    return null;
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
