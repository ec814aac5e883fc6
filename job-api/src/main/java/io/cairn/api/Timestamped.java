package io.cairn.api;

import java.util.List;

/**
 * A record with its inherited timestamp, as it travels over an edge. An edge uses this type only if
 * its receiver needs timestamps and cannot extract them from the records.
 */
@Internal
public record Timestamped<T>(long millis, T record) {
  static <T> Serializer<Timestamped<T>> serializer(Serializer<T> records) {
    return Serializers.described(
        DescribedSerializer.container("timestamped", List.of(records)),
        (value, out) -> {
          out.writeLong(value.millis());
          records.write(value.record(), out);
        },
        in -> new Timestamped<>(in.readLong(), records.read(in)));
  }
}
