package io.cairn.encoding.schema;

import io.cairn.api.Internal;
import io.cairn.encoding.schema.Schema.EnumType;
import io.cairn.encoding.schema.Schema.Plain;
import io.cairn.encoding.schema.Schema.ProtobufType;
import io.cairn.encoding.schema.Schema.RecordType;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a schema is suitable for keys. Equal keys must have equal bytes, which rules out
 * maps and sets inside a key. This class has no side effects.
 */
@Internal
public final class KeySchemas {

  private KeySchemas() {}

  /** Returns why values of a schema cannot be keys, or nothing if no reason is known. */
  public static Optional<String> problem(Schema schema) {
    return problem(schema, false);
  }

  private static Optional<String> problem(Schema schema, boolean inRecord) {
    return schema.match(
        new Schema.Cases<>() {
          @Override
          public Optional<String> plain(Plain plain) {
            boolean unordered = plain.word().equals("map") || plain.word().equals("set");
            if (inRecord && unordered) {
              return Optional.of(
                  "the order of a " + plain.word() + " can differ between equal values");
            }
            return first(plain.arguments().stream().map(part -> problem(part, inRecord)));
          }

          @Override
          public Optional<String> record(RecordType record) {
            return first(
                record.components().stream()
                    .map(
                        c ->
                            problem(c.type(), true)
                                .map(p -> record.name() + "." + c.name() + ": " + p)));
          }

          @Override
          public Optional<String> enumeration(EnumType enumeration) {
            return Optional.empty();
          }

          @Override
          public Optional<String> protobuf(ProtobufType protobuf) {
            boolean hasMap =
                protobuf.types().values().stream()
                    .flatMap(fields -> fields.values().stream())
                    .anyMatch(field -> field.label().equals("map"));
            return hasMap
                ? Optional.of(
                    "message "
                        + protobuf.root()
                        + " holds a map, whose order can differ between equal values")
                : Optional.empty();
          }
        });
  }

  private static Optional<String> first(Stream<Optional<String>> problems) {
    return problems.flatMap(Optional::stream).findFirst();
  }
}
