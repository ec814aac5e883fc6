package io.cairn.api;

/**
 * A record with its inherited timestamp, as it travels over an edge. An edge uses this type only if
 * its receiver needs timestamps and cannot extract them from the records.
 */
@Internal
public record Timestamped<T>(long millis, T record) {
  static <T> Serializer<Timestamped<T>> serializer(Serializer<T> records) {
    return Serializers.of(
        "timestamped(" + records.schema() + ")",
        (value, out) -> {
          out.writeLong(value.millis());
          records.write(value.record(), out);
        },
        in -> new Timestamped<>(in.readLong(), records.read(in)));
  }
}
