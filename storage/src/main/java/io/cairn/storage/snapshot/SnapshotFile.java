package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobPath;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Identifies one file of a snapshot.
 *
 * <p>The name alone is not unique, because RocksDB names its files by number. Two state stores that
 * were restored from the same snapshot both continue counting from the same number. They therefore
 * create different files that have the same name.
 *
 * @param name the path relative to the snapshot's directory, with {@code /} as the separator
 * @param writer the id of the state store instance that wrote the file. For a file that has been
 *     renamed, this is its {@link #contentId}.
 * @param length the length in bytes
 * @param crc32c the checksum of the whole content
 * @param immutable whether this combination of writer and name always refers to the same content.
 *     Only immutable files are shared between snapshots.
 */
public record SnapshotFile(String name, UUID writer, long length, int crc32c, boolean immutable) {

  /** The version of a UUID that is derived from a name. The ids of state stores are random. */
  private static final int DERIVED_VERSION = 3;

  /** The end of the name of a file with changes that a restore must replay. */
  public static final String CHANGELOG = ".changes";

  private static final String PART = ".part";

  /** Checks the name, because a restore uses it as a path. */
  public SnapshotFile {
    BlobPath.check(name);
    if (length < 0) {
      throw new IllegalArgumentException(name + ": negative length " + length);
    }
  }

  /**
   * Returns an id of an immutable file's content that stays the same when the file is renamed. It
   * is derived from the writer and the name that the file first had.
   */
  public UUID contentId() {
    return writer.version() == DERIVED_VERSION
        ? writer
        : UUID.nameUUIDFromBytes((writer + "/" + wholeName()).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Describes the first bytes of this immutable file, so that they can be uploaded ahead. A later
   * upload of a longer part, or of the whole file, continues after them.
   */
  public SnapshotFile part(long partLength, int partCrc32c) {
    return new SnapshotFile(name + PART, writer, partLength, partCrc32c, false);
  }

  boolean isPart() {
    return !immutable && name.endsWith(PART);
  }

  /** Returns the name of the file of which this is a {@link #part}, or else its own name. */
  public String wholeName() {
    return isPart() ? name.substring(0, name.length() - PART.length()) : name;
  }

  /** Returns whether this is a file of a changelog. */
  public boolean isChangelog() {
    return name.endsWith(CHANGELOG);
  }

  /**
   * Returns whether a list or an index with this file must be refused by the readers of version 1.
   * They would ignore a changelog, and take old rows for the present ones.
   */
  boolean needsVersion2() {
    return isChangelog() || isPart();
  }

  /** Describes the same immutable content under another name. */
  public SnapshotFile renamedTo(String other) {
    return new SnapshotFile(other, contentId(), length, crc32c, immutable);
  }

  /** Each snapshot looks up all its files several times, and nearly all are the same objects. */
  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof SnapshotFile file
            && crc32c == file.crc32c
            && length == file.length
            && immutable == file.immutable
            && name.equals(file.name)
            && writer.equals(file.writer));
  }

  @Override
  public int hashCode() {
    return name.hashCode() ^ crc32c;
  }
}
