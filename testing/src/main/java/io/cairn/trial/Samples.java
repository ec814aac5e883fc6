package io.cairn.trial;

import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.Serializer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The first records that each operator has read: with them a suspect is run alone. */
final class Samples {
  /** Enough to show most mistakes, and little enough for any heap. */
  private static final int MOST = 2_000;

  private final Map<String, Serializer<?>> serializers = new HashMap<>();
  private final Map<String, List<Object>> records = new HashMap<>();

  /** Takes none. */
  static Samples none() {
    return new Samples();
  }

  /** Takes those that come to the operators of a job. */
  static Samples of(JobDefinition job) {
    Samples samples = new Samples();
    for (JobPlan.Edge<?> way : job.plan().edges()) {
      String to = job.plan().nodes().get(way.to()).id();
      if (way.entry().isPlain()) { // else nobody can copy them, as they are of two streams
        samples.serializers.put(to, way.serializer());
      }
      samples.records.put(to, new ArrayList<>());
    }
    return samples;
  }

  /** A method of an operator is called. */
  void see(String operator, String method, Object @Nullable [] arguments) {
    List<Object> seen = records.get(operator);
    if (seen == null || arguments == null) {
      return;
    }
    if (method.equals("process") || method.equals("write")) {
      Object record = arguments[arguments.length == 3 ? 1 : 0]; // behind its key, if it has one
      synchronized (seen) {
        if (seen.size() < MOST) {
          seen.add(copy(serializers.get(operator), record));
        }
      }
    }
  }

  /** The operator may change what it has got. */
  @SuppressWarnings("unchecked") // the records of an edge are of its serializer's type
  private static <T> Object copy(@Nullable Serializer<T> serializer, Object record) {
    if (serializer == null) {
      return record;
    }
    try {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      serializer.write((T) record, new DataOutputStream(bytes));
      return serializer.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What an operator has read, in the order in which it came. */
  List<Object> of(String operator) {
    List<Object> seen = records.getOrDefault(operator, List.of());
    synchronized (seen) {
      return List.copyOf(seen);
    }
  }
}
