package io.cairn.api.files;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Tracks one file of a log that a source follows as {@code tail -F} does. It knows how far the file
 * has been read, and what the periodic listings of the directory have shown about it. Only the
 * task's thread may use this class.
 */
final class LogReading {
  /** After a rotation, the writer is assumed to switch to the new file within this time. */
  static final long CLOSED_AFTER_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * How long a file must be missing before a warning is logged. A file that was only renamed is
   * found again sooner.
   */
  private static final long WARN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(3);

  /**
   * How long a file must be missing before it is forgotten. The delay is needed because a listing
   * may omit an existing file, as happens over NFS.
   */
  private static final long GONE_AFTER_NANOS = TimeUnit.MINUTES.toNanos(10);

  /**
   * How long a missing file is remembered if its fingerprint is so distinctive that no new file
   * could match it. The file may be missing only because its disk is unmounted, even if new logs
   * appear under the mount point. If the file were forgotten, it would be read again when the disk
   * returns.
   */
  private static final long DISTINCT_GONE_AFTER_NANOS = TimeUnit.DAYS.toNanos(1);

  private TailedFile known;
  private long length;
  private long lengthSince;
  private boolean missing;
  private long missingSince;
  private long forgottenFrom;
  private boolean warned;
  private boolean closed;

  /** Whether the log has a newer file than this one. The next field holds since when. */
  private boolean older;

  private long olderSince;

  /**
   * There is nothing to read until the file exceeds this length, because its last line is
   * incomplete.
   */
  private long nothingUpTo = -1;

  /**
   * The number of zero bytes that a truncation has left at the start of the file, or a negative
   * number until they are counted. See {@link LeadingHole}.
   */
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

  boolean isCompressed() {
    return known.packed() != Fingerprint.UNKNOWN;
  }

  /**
   * Returns whether only zero bytes have been seen of the file so far. Other files may begin with
   * zeros too, so the file cannot be identified by its content.
   */
  boolean isIndistinct() {
    return known.read() == 0 && !isCompressed() && known.start() == LeadingHole.START;
  }

  /**
   * Returns the number of zero bytes at the start of the file. Once a line has been read, they are
   * not counted again.
   */
  long hole(LogContent content) throws IOException {
    if (hole < 0 || known.read() == 0) {
      hole = content.hole();
    }
    return hole;
  }

  void noteNothingUpTo(long offset) {
    nothingUpTo = Math.max(offset, length); // The file may have been longer when it was listed.
  }

  void compressedAs(long fingerprint) {
    known = known.compressedAs(fingerprint);
    nothingUpTo = -1;
  }

  /** Returns the number of bytes that can be read now. For a compressed file it is an estimate. */
  long left() {
    return missing || length <= nothingUpTo ? 0 : unread();
  }

  private long unread() {
    if (known.read() == TailedFile.ALL) {
      return 0;
    }
    return isCompressed() ? length : Math.max(0, length - known.read());
  }

  /** Records that a listing shows the file under this name and with this length. */
  void seen(String under, long now, long newLength) {
    known = known.named(under);
    nothingUpTo = nothingUpTo == Long.MAX_VALUE || newLength < length ? -1 : nothingUpTo;
    if (missing || length != newLength) {
      length = newLength;
      lengthSince = now;
    }
    missing = false;
    warned = false;
  }

  /**
   * Records that the file is missing from a listing.
   *
   * @param empty whether the directory has no log files at all, as happens when its disk is not
   *     mounted. In that case, the timeout for forgetting the file is restarted.
   */
  void notSeen(long now, boolean empty) {
    forgottenFrom = missing && !empty ? forgottenFrom : now;
    missingSince = missing ? missingSince : now;
    missing = true;
  }

  /** Returns true once, when the file has been missing for long enough to warrant a warning. */
  boolean becomesLost(long now) {
    boolean lost = missing && !warned && now - missingSince >= WARN_AFTER_NANOS;
    warned |= lost;
    return lost;
  }

  /** Returns whether a listing has shown more bytes than have been read. */
  boolean hasUnread() {
    return unread() > 0;
  }

  /**
   * Returns whether the file has been missing for so long that the search for it ends.
   *
   * @param crowded whether too many files of the log are missing to remember them for a day
   */
  boolean isForgotten(long now, boolean crowded) {
    boolean distinct =
        !crowded && known.startBytes() >= Fingerprint.START_BYTES && known.read() > 0;
    return missing
        && now - forgottenFrom >= (distinct ? DISTINCT_GONE_AFTER_NANOS : GONE_AFTER_NANOS);
  }

  /** Records whether the log has a newer file. */
  void ranked(boolean hasNewer, long now) {
    olderSince = hasNewer && !older ? now : olderSince;
    older = hasNewer;
    if (isClosed(now) && !closed) {
      nothingUpTo = -1; // From now on, a last line without a newline is read too.
    }
    closed = isClosed(now);
  }

  /** Returns whether the file is no longer written, so that its last line needs no newline. */
  boolean isClosed(long now) {
    return older
        && now - olderSince >= CLOSED_AFTER_NANOS
        && now - lengthSince >= CLOSED_AFTER_NANOS;
  }
}
