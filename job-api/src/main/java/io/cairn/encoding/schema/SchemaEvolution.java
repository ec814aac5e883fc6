package io.cairn.encoding.schema;

import io.cairn.api.Internal;
import io.cairn.encoding.schema.Schema.Brackets;
import io.cairn.encoding.schema.Schema.Component;
import io.cairn.encoding.schema.Schema.EnumType;
import io.cairn.encoding.schema.Schema.Plain;
import io.cairn.encoding.schema.Schema.ProtobufType;
import io.cairn.encoding.schema.Schema.RecordType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides whether bytes that were written with one schema can be read correctly with another. This
 * class has no side effects.
 *
 * <p>Three kinds of change are allowed. A Java record class may gain {@code Optional} fields at its
 * end. An enum may gain constants at its end. A protobuf message may gain and lose fields. All
 * other changes are refused. The same key must always have the same bytes, so a key may change only
 * in the ways that {@link #keyDifference} describes. The reasons are in
 * docs/decisions/recorded-schemas.md.
 */
@Internal
public final class SchemaEvolution {

  private SchemaEvolution() {}

  /**
   * Returns why the stored bytes cannot be read with the requested schema, or nothing if they can.
   */
  public static Optional<String> difference(Schema stored, Schema requested) {
    if (stored.equals(requested)) {
      return Optional.empty();
    }
    return stored.match(
        new Schema.Cases<>() {
          @Override
          public Optional<String> plain(Plain old) {
            return requested instanceof Plain now ? compare(old, now) : changed(old, requested);
          }

          @Override
          public Optional<String> record(RecordType old) {
            return requested instanceof RecordType now
                ? compare(old, now)
                : changed(old, requested);
          }

          @Override
          public Optional<String> enumeration(EnumType old) {
            return requested instanceof EnumType now ? compare(old, now) : changed(old, requested);
          }

          @Override
          public Optional<String> protobuf(ProtobufType old) {
            return requested instanceof ProtobufType now
                ? new ProtobufEvolution(old, now).difference()
                : changed(old, requested);
          }
        });
  }

  /**
   * Returns why stored keys cannot be found with the requested schema, or nothing if they can.
   *
   * <p>A key is found by its bytes, so every old key must be written exactly as before. An enum may
   * gain constants at its end, a protobuf message may gain fields, and types may be renamed. A
   * record may not gain components, because its bytes begin with their number.
   */
  public static Optional<String> keyDifference(Schema stored, Schema requested) {
    return difference(stored, requested).or(() -> otherBytes(stored, requested));
  }

  /** Both schemas have the same shape, because {@link #difference} has accepted them. */
  private static Optional<String> otherBytes(Schema stored, Schema requested) {
    if (stored instanceof RecordType old && requested instanceof RecordType now) {
      return old.components().size() == now.components().size()
          ? otherBytes(types(old), types(now))
          : Optional.of("record " + now.name() + " has a new component, which changes its bytes");
    }
    if (stored instanceof Plain old && requested instanceof Plain now) {
      return otherBytes(old.arguments(), now.arguments());
    }
    if (requested instanceof ProtobufType now && !merged(stored, now).equals(now)) {
      return Optional.of("message " + now.root() + " has lost a field that old keys may have");
    }
    return Optional.empty();
  }

  private static Optional<String> otherBytes(List<Schema> stored, List<Schema> requested) {
    return IntStream.range(0, stored.size())
        .mapToObj(i -> otherBytes(stored.get(i), requested.get(i)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static List<Schema> types(RecordType record) {
    return record.components().stream().map(Component::type).toList();
  }

  /**
   * Returns the schema to store once the state contains values of both schemas. For a protobuf
   * message, the result keeps the fields that the requested schema has dropped, because their
   * numbers still occur in old values. Call this method only if {@link #difference} has found no
   * problem.
   */
  public static Schema merged(Schema stored, Schema requested) {
    if (stored instanceof ProtobufType old && requested instanceof ProtobufType now) {
      return new ProtobufEvolution(old, now).merged();
    }
    if (stored instanceof Plain old && requested instanceof Plain now) {
      List<Schema> arguments = new ArrayList<>();
      for (int i = 0; i < now.arguments().size(); i++) {
        arguments.add(merged(old.arguments().get(i), now.arguments().get(i)));
      }
      return new Plain(now.word(), now.brackets(), arguments);
    }
    if (stored instanceof RecordType old && requested instanceof RecordType now) {
      List<Component> components = new ArrayList<>(now.components());
      for (int i = 0; i < old.components().size(); i++) {
        Component component = now.components().get(i);
        Schema type = merged(old.components().get(i).type(), component.type());
        components.set(i, new Component(component.name(), type));
      }
      return new RecordType(now.name(), components);
    }
    return requested;
  }

  private static Optional<String> compare(Plain old, Plain now) {
    if (!old.word().equals(now.word())
        || old.brackets() != now.brackets()
        || old.arguments().size() != now.arguments().size()) {
      return changed(old, now);
    }
    int from = 0;
    if (hasMapKeys(old)) {
      Optional<String> ofKeys = keyDifference(old.arguments().get(0), now.arguments().get(0));
      if (ofKeys.isPresent()) {
        return Optional.of("the bytes of a map's keys must not change: " + ofKeys.get());
      }
      from = 1;
    }
    for (int i = from; i < old.arguments().size(); i++) {
      Optional<String> difference = difference(old.arguments().get(i), now.arguments().get(i));
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a schema describes a map-like state. The first argument of such a schema is the
   * type of the map's keys.
   */
  public static boolean hasMapKeys(Plain plain) {
    return plain.brackets() == Brackets.ANGLE
        && (plain.word().equals("map") || plain.word().equals("spans"))
        && plain.arguments().size() == 2;
  }

  private static Optional<String> compare(RecordType old, RecordType now) {
    String record = "record " + now.name();
    for (int i = 0; i < old.components().size(); i++) {
      Component was = old.components().get(i);
      if (i >= now.components().size()) {
        return Optional.of(record + " has lost its component " + was.name());
      }
      Component is = now.components().get(i);
      if (!was.name().equals(is.name())) {
        return Optional.of(
            "component "
                + (i + 1)
                + " of "
                + record
                + " was "
                + was.name()
                + ", but is now "
                + is.name());
      }
      Optional<String> difference = difference(was.type(), is.type());
      if (difference.isPresent()) {
        return Optional.of("component " + was.name() + " of " + record + ": " + difference.get());
      }
    }
    for (Component added :
        now.components().subList(old.components().size(), now.components().size())) {
      if (!added.isOptional()) {
        return Optional.of(
            record + " has a new component " + added.name() + " that is not an Optional");
      }
    }
    return Optional.empty();
  }

  private static Optional<String> compare(EnumType old, EnumType now) {
    int kept = Math.min(old.constants().size(), now.constants().size());
    if (kept == old.constants().size()
        && old.constants().equals(now.constants().subList(0, kept))) {
      return Optional.empty();
    }
    return Optional.of(
        "enum "
            + now.name()
            + " had the constants "
            + old.constants()
            + " and has "
            + now.constants()
            + "; constants may only be added at the end");
  }

  private static Optional<String> changed(Schema old, Schema now) {
    return Optional.of("it was " + old.text() + ", is " + now.text());
  }
}
