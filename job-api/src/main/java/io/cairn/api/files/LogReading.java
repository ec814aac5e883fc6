package io.cairn.api.files;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** One file of a log, with how far it is read and what listings say of it. Of the task's thread. */
final class LogReading {
  /** A program that is told to write elsewhere has done so by then. */
  static final long CLOSED_AFTER_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** A file that is only being renamed has been found again by then. */
  private static final long TOLD_AFTER_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** A listing may miss a file that is there, as over NFS: it counts as gone after so long. */
  private static final long GONE_AFTER_NANOS = TimeUnit.MINUTES.toNanos(10);

  /**
   * A file that no new one can be mistaken for is remembered longer. Its disk may only be unmounted
   * while programs write to the mount point.
   */
  private static final long DISTINCT_GONE_AFTER_NANOS = TimeUnit.DAYS.toNanos(1);

  private TailedFile known;
  private long length;
  private long lengthSince;
  private boolean missing;
  private long missingSince;
  private long forgottenFrom;
  private boolean told;
  private boolean closed;

  /** Whether there is a newer file, and since when. */
  private boolean older;

  private long olderSince;

  /** Up to this length there is nothing to read: half a line, at most. */
  private long nothingUpTo = -1;

  /** The length of its {@link LeadingHole}; negative until it is measured. */
  private long hole = -1;

  LogReading(TailedFile known) {
    this.known = known;
  }

  TailedFile known() {
    return known;
  }

  void set(TailedFile readTo) {
    known = readTo;
  }

  boolean isMissing() {
    return missing;
  }

  boolean isPacked() {
    return known.packed() != Fingerprint.UNKNOWN;
  }

  /** Whether nothing is known of it but zeros, with which other files of the log may begin too. */
  boolean isIndistinct() {
    return known.read() == 0 && !isPacked() && known.start() == LeadingHole.START;
  }

  /** The length of its {@link LeadingHole}, which cannot change once a line is read. */
  long hole(LogContent content) throws IOException {
    if (hole < 0 || known.read() == 0) {
      hole = content.hole();
    }
    return hole;
  }

  void noteNothingUpTo(long octet) {
    nothingUpTo = Math.max(octet, length); // it may have been longer when it was listed
  }

  void packedAs(long print) {
    known = known.packedAs(print);
    nothingUpTo = -1;
  }

  /** How much there is to read; of a packed file at least so much. */
  long left() {
    return missing || length <= nothingUpTo ? 0 : unread();
  }

  private long unread() {
    if (known.read() == TailedFile.ALL) {
      return 0;
    }
    return isPacked() ? length : Math.max(0, length - known.read());
  }

  /** A listing has it under this name. */
  void seen(String under, long now, long nowLong) {
    known = known.named(under);
    nothingUpTo = nothingUpTo == Long.MAX_VALUE || nowLong < length ? -1 : nothingUpTo;
    if (missing || length != nowLong) {
      length = nowLong;
      lengthSince = now;
    }
    missing = false;
    told = false;
  }

  /**
   * A listing lacks it.
   *
   * @param empty whether the directory has no log at all, as a mount point without its disk. Then
   *     the time until the file is forgotten starts again.
   */
  void notSeen(long now, boolean empty) {
    forgottenFrom = missing && !empty ? forgottenFrom : now;
    missingSince = missing ? missingSince : now;
    missing = true;
  }

  /** Whether it has now been missing for so long that a person is to hear of it; true once. */
  boolean becomesLost(long now) {
    boolean lost = missing && !told && now - missingSince >= TOLD_AFTER_NANOS;
    told |= lost;
    return lost;
  }

  /** Whether a listing has shown more of it than was read. */
  boolean hasUnread() {
    return unread() > 0;
  }

  /**
   * Whether it has been missing for too long to be looked for.
   *
   * @param crowded whether too many files of the log are missing to remember them for a day
   */
  boolean isForgotten(long now, boolean crowded) {
    boolean distinct =
        !crowded && known.startBytes() >= Fingerprint.START_BYTES && known.read() > 0;
    return missing
        && now - forgottenFrom >= (distinct ? DISTINCT_GONE_AFTER_NANOS : GONE_AFTER_NANOS);
  }

  /** Notes whether the log has a newer file. */
  void ranked(boolean hasNewer, long now) {
    olderSince = hasNewer && !older ? now : olderSince;
    older = hasNewer;
    if (isClosed(now) && !closed) {
      nothingUpTo = -1; // now half a line counts
    }
    closed = isClosed(now);
  }

  /** Whether it is written no more, so that its last line needs no end. */
  boolean isClosed(long now) {
    return older
        && now - olderSince >= CLOSED_AFTER_NANOS
        && now - lengthSince >= CLOSED_AFTER_NANOS;
  }
}
