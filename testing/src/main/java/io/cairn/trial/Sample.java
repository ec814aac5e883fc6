package io.cairn.trial;

import io.cairn.api.Serializer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A record that a {@link JobTrial} keeps in order to replay or compare it. The record is kept in
 * serialized form where possible. The job's code then cannot change the record later, and the
 * record's class needs no {@code equals} method.
 */
final class Sample {
  private final Supplier<Object> copy;

  /** The serialized record, or null if the sample holds the record itself. */
  private final @Nullable ByteBuffer bytes;

  private Sample(Supplier<Object> copy, @Nullable ByteBuffer bytes) {
    this.copy = copy;
    this.bytes = bytes;
  }

  /**
   * Creates a sample that holds the record itself instead of a copy. Such samples are compared by
   * the record's {@code toString}.
   */
  static Sample of(Object record) {
    return new Sample(() -> record, null);
  }

  /** Keeps a copy of the record, or the record itself if it cannot be serialized. */
  @SuppressWarnings("unchecked") // the records of an edge have the type of its serializer
  static <T> Sample of(Object record, @Nullable Serializer<T> serializer) {
    if (serializer == null) {
      return of(record);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      serializer.write((T) record, new DataOutputStream(out));
    } catch (IOException | RuntimeException e) {
      // Keep the record unserialized. In a cluster, records within an operator chain may never be
      // serialized, so a job can work there although its serializer fails. A trial must not fail
      // such a job.
      return of(record);
    }
    byte[] bytes = out.toByteArray();
    return new Sample(() -> read(bytes, serializer), ByteBuffer.wrap(bytes));
  }

  private static Object read(byte[] bytes, Serializer<?> serializer) {
    try {
      return serializer.read(new DataInputStream(new ByteArrayInputStream(bytes)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the record, as a new copy if the sample is serialized. */
  Object record() {
    return copy.get();
  }

  /** Describes the first position at which two lists differ, if there is one. */
  static Optional<String> firstDifference(List<Sample> one, List<Sample> other) {
    for (int i = 0; i < Math.max(one.size(), other.size()); i++) {
      if (i >= one.size() || i >= other.size() || !one.get(i).equals(other.get(i))) {
        return Optional.of("once " + quote(one, i) + ", once " + quote(other, i));
      }
    }
    return Optional.empty();
  }

  /** Returns how often each sample occurs. */
  static Map<Sample, Long> counts(List<Sample> samples) {
    return samples.stream().collect(Collectors.groupingBy(one -> one, Collectors.counting()));
  }

  /** Works like {@link #firstDifference}, but ignores the order of the lists. */
  static Optional<String> differenceInAnyOrder(List<Sample> one, List<Sample> other) {
    return firstDifference(without(one, other), without(other, one));
  }

  private static List<Sample> without(List<Sample> samples, List<Sample> removed) {
    Map<Sample, Long> left = new HashMap<>(counts(removed));
    List<Sample> rest = new ArrayList<>();
    for (Sample sample : samples) {
      if (left.merge(sample, -1L, Long::sum) < 0) {
        rest.add(sample);
      }
    }
    return rest;
  }

  private static String quote(List<Sample> samples, int index) {
    return index < samples.size() ? OutputDifference.quote(samples.get(index)) : "nothing";
  }

  private Object identity() {
    return bytes == null ? toString() : bytes;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Sample sample && identity().equals(sample.identity());
  }

  @Override
  public int hashCode() {
    return identity().hashCode();
  }

  @Override
  public String toString() {
    return String.valueOf(record());
  }
}
