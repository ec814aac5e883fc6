package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.KeyBy;
import io.cairn.api.OperatorKind;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the first records that cross each keyed edge, so that their keys can be computed again, in
 * this process or in another one. This class is thread-safe.
 */
final class KeyedRecords implements Probe {

  /** A key that is not stable usually differs for nearly every record. */
  private static final int MOST = 200;

  /** The serialized records, by the index of their edge. */
  private final Map<Integer, List<byte[]>> records = new TreeMap<>();

  /** Returns whether an edge chooses the task by a key. The keys of a sink select no state. */
  static boolean isKeyed(JobPlan plan, JobPlan.Edge<?> edge) {
    return edge.keyBy().isPresent() && plan.nodes().get(edge.to()).kind() != OperatorKind.SINK;
  }

  @Override
  public JobPlan plan(JobPlan plan) {
    List<JobPlan.Edge<?>> edges = new ArrayList<>();
    for (JobPlan.Edge<?> edge : plan.edges()) {
      edges.add(isKeyed(plan, edge) ? watched(edges.size(), edge) : edge);
    }
    return new JobPlan(plan.nodes(), edges, plan.keyGroups(), plan.recordsNeverChange());
  }

  private <T> JobPlan.Edge<T> watched(int index, JobPlan.Edge<T> edge) {
    Serializer<T> own = edge.serializer();
    Serializer<T> watching =
        Serializers.of(
            own.schema(),
            (record, out) -> {
              ByteWriter bytes = new ByteWriter();
              own.write(record, bytes);
              out.write(bytes.bytes(), 0, bytes.length());
              keep(index, bytes);
            },
            own::read);
    return SerializerProbe.with(edge, watching, edge.keyBy());
  }

  private synchronized void keep(int edge, ByteWriter bytes) {
    List<byte[]> kept = records.computeIfAbsent(edge, any -> new ArrayList<>());
    if (kept.size() < MOST) {
      kept.add(bytes.copy());
    }
  }

  /** Returns the serialized records, by the index of their edge. */
  synchronized Map<Integer, List<byte[]>> all() {
    Map<Integer, List<byte[]>> copy = new TreeMap<>();
    records.forEach((edge, kept) -> copy.put(edge, List.copyOf(kept)));
    return copy;
  }

  /** Names the first operator for which two copies of a record have different keys. */
  Optional<String> mistake(JobPlan plan) {
    Map<Integer, List<byte[]>> all = all();
    return firstDifference(keys(plan, all), keys(plan, all))
        .map(
            edge ->
                ("the key of operator '%s' differs between two copies of one record; the key"
                        + " function may use a random number, or hashCode() or toString() of an"
                        + " array or of a class that lacks its own; make the key of the record's"
                        + " fields")
                    .formatted(receiver(plan, edge)));
  }

  static String receiver(JobPlan plan, int edge) {
    return plan.nodes().get(plan.edges().get(edge).to()).id();
  }

  /** Returns the first edge for which two results of {@link #keys} have different keys. */
  static Optional<Integer> firstDifference(
      Map<Integer, List<String>> one, Map<Integer, List<String>> other) {
    return one.keySet().stream()
        .sorted()
        .filter(edge -> differ(one.getOrDefault(edge, List.of()), other.get(edge)))
        .findFirst();
  }

  private static boolean differ(List<String> one, @Nullable List<String> other) {
    return other != null
        && IntStream.range(0, Math.min(one.size(), other.size()))
            .filter(i -> !one.get(i).isEmpty() && !other.get(i).isEmpty())
            .anyMatch(i -> !one.get(i).equals(other.get(i)));
  }

  /** Returns each record's key in hexadecimal, or an empty text if it cannot be computed. */
  static Map<Integer, List<String>> keys(JobPlan plan, Map<Integer, List<byte[]>> records) {
    Map<Integer, List<String>> keys = new TreeMap<>();
    records.forEach(
        (edge, kept) ->
            keys.put(edge, kept.stream().map(one -> key(plan.edges().get(edge), one)).toList()));
    return keys;
  }

  private static <T> String key(JobPlan.Edge<T> edge, byte[] record) {
    try {
      T copy = edge.serializer().read(new ByteReader(record, 0, record.length));
      return key(edge.keyBy().orElseThrow(), copy);
    } catch (IOException | RuntimeException e) {
      return "";
    }
  }

  private static <T, K> String key(KeyBy<T, K> keyBy, T record) throws IOException {
    K key = keyBy.selector().apply(record);
    ByteWriter bytes = new ByteWriter();
    if (key != null) {
      keyBy.serializer().write(key, bytes);
    }
    return HexFormat.of().formatHex(bytes.copy());
  }
}
