package io.cairn.coordinator.protocol.snapshot;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;
import io.cairn.coordinator.protocol.value.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The path of a segment, which is a file in the blob store that holds snapshot data of tasks. The
 * path is relative to the job's root directory: {@code
 * segments/<checkpoint>-<attempt>-<agent>-<uuid>.seg}. The name tells for which checkpoint the
 * segment was written, and in which deployment (attempt) of the job. So the coordinator can
 * validate a task's ack without reading the segments that it names. This class is immutable.
 */
public final class SegmentPath implements Comparable<SegmentPath>, Hashed {
  /**
   * The maximum length of a path, in characters. It leaves room for the prefix, two numbers of 19
   * digits, the agent id and the UUID.
   */
  public static final int MAX_LENGTH = 160;

  private static final Pattern SYNTAX =
      Pattern.compile("segments/[0-9]{1,19}-[0-9]{1,19}-[A-Za-z0-9._-]+");

  private final String value;
  private final byte[] bytes;
  private final long textHash;

  /** The eight characters after the directory, which decide nearly every comparison. */
  private final long head;

  /** Checks the syntax. */
  public SegmentPath(String value) {
    if (value.length() > MAX_LENGTH || !SYNTAX.matcher(value).matches()) {
      throw new IllegalArgumentException(
          "segment path must match " + SYNTAX + ", is " + Utf8.cut(value, MAX_LENGTH));
    }
    this.value = value;
    this.bytes = value.getBytes(StandardCharsets.US_ASCII);
    this.textHash = Hash64.textHash(value);
    long characters = 0;
    for (int from = value.indexOf('/') + 1, at = from; at < from + Long.BYTES; at++) {
      characters = (characters << Byte.SIZE) | (at < bytes.length ? bytes[at] : 0);
    }
    this.head = characters;
  }

  /** Returns the prefix of all segments that were written for this checkpoint in this attempt. */
  public static String prefix(CheckpointId checkpoint, Attempt attempt) {
    return "segments/" + checkpoint.value() + "-" + attempt.value() + "-";
  }

  /** Returns the path as text. */
  public String value() {
    return value;
  }

  /** Returns the path as ASCII bytes. The array is shared, and the caller must not change it. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns the attempt in which the segment's writer began. */
  public Attempt attempt() {
    return new Attempt(Long.parseLong(value.split("-", 3)[1]));
  }

  /** Returns whether the segment was written for this checkpoint in this attempt. */
  public boolean isWrittenFor(CheckpointId checkpoint, Attempt attempt) {
    return value.startsWith(prefix(checkpoint, attempt));
  }

  /**
   * Adds the path to a hash, with the same result as {@link Hash64#add(String)}. The text's hash is
   * cached, because many acks name the same segment.
   */
  void addTo(Hash64 hash) {
    hash.add(textHash).add(value.length());
  }

  @Override
  public long stateHash() {
    return Hash64.of("segment").add(value).end();
  }

  @Override
  public int compareTo(SegmentPath other) {
    if (head != other.head) {
      return Long.compare(head, other.head);
    }
    return equals(other) ? 0 : value.compareTo(other.value);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SegmentPath path && value.equals(path.value);
  }

  @Override
  public int hashCode() {
    return value.hashCode();
  }

  @Override
  public String toString() {
    return value;
  }
}
