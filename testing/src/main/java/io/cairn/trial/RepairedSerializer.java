package io.cairn.trial;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Replaces one serializer of a job with one that loses no field. If the job's output changes, the
 * fields that the job's own serializer loses are needed, and are not just caches.
 *
 * <p>The replacement keeps a complete copy of each value in memory, and appends the number of that
 * copy to the value's bytes.
 */
final class RepairedSerializer extends SerializerProbe {
  /** Later values stay unrepaired. This many small objects take some tens of megabytes. */
  private static final int MOST_COPIES = 500_000;

  private static final int NO_COPY = -1;

  private final Site repaired;
  private final List<Object> copies = new ArrayList<>();
  private final Map<List<?>, Integer> numbersOfKeys = new HashMap<>();

  RepairedSerializer(Site repaired) {
    this.repaired = repaired;
  }

  @Override
  @SuppressWarnings("unchecked") // all copies were made by this serializer
  <T> Serializer<T> wrap(Site site, Serializer<T> serializer) {
    if (!site.equals(repaired)) {
      return serializer;
    }
    return Serializers.of(
        serializer.schema(),
        (value, out) -> {
          ByteWriter written = new ByteWriter();
          serializer.write(value, written);
          byte[] bytes = written.copy();
          T copy = serializer.read(new ByteReader(bytes, 0, bytes.length));
          List<ValueComparison.Loss> losses = ValueComparison.repair(value, copy);
          out.write(bytes);
          out.writeInt(
              losses.isEmpty() ? NO_COPY : keep(copy, List.of(ByteBuffer.wrap(bytes), losses)));
        },
        in -> {
          T read = serializer.read(in);
          int number = in.readInt();
          return number == NO_COPY ? read : (T) copy(number);
        });
  }

  /** Keeps a copy, and returns its number. Keys with the same content get the same number. */
  private synchronized int keep(Object copy, List<?> content) {
    Integer known = numbersOfKeys.get(content);
    if (known != null) {
      return known;
    }
    if (copies.size() == MOST_COPIES) {
      return NO_COPY;
    }
    if (repaired.isKey()) {
      numbersOfKeys.put(content, copies.size());
    }
    copies.add(copy);
    return copies.size() - 1;
  }

  private synchronized Object copy(int number) {
    return copies.get(number);
  }
}
