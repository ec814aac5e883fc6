package io.cairn.statereader.values;

import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.DeclaredBytes;
import io.cairn.encoding.schema.Schema;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Builds the form of a schema from the forms of its parts. */
final class Forms {
  /** The form of bytes that nothing here can read. They reach to the end of the value. */
  static final Form OPAQUE =
      new Form(
          Shape.Scalar.BYTES,
          in -> JsonText.hex(DeclaredBytes.read(in, in.remaining())),
          (value, out) -> {
            if (value.isContainerNode() || JsonText.structured(value).isContainerNode()) {
              throw new BadValueException("the job's own serializer writes this value: give --jar");
            }
            out.write(JsonText.bytes(value));
          });

  private final Map<String, Serializer<?>> custom;
  private boolean reversible = true;
  private boolean opaque;
  private boolean allowsNull = true;

  /** Where in a value a part is. */
  private enum Place {
    /** Nothing follows the part, so its length need not be known. */
    LAST,
    INSIDE,
    /** The part is within a Java record, where lengths are varints. */
    RECORD;

    Place before() {
      return this == LAST ? INSIDE : this;
    }
  }

  Forms(Map<String, Serializer<?>> custom) {
    this.custom = custom;
  }

  /** Returns the form of a whole value, which is {@link #OPAQUE} if it cannot be taken apart. */
  Form of(Schema schema) {
    try {
      return of(schema, Place.LAST);
    } catch (IllegalArgumentException unknownLength) {
      opaque = true;
      return OPAQUE;
    }
  }

  /** Says whether the forms accept null for a component that is not an {@code Optional}. */
  void allowNull(boolean allowed) {
    allowsNull = allowed;
  }

  /** Returns whether encoding a decoded value always gives an equal value again. */
  boolean isReversible() {
    return reversible;
  }

  /** Returns whether a part is shown as bytes, because the job's own serializer wrote it. */
  boolean hasOpaqueParts() {
    return opaque;
  }

  private Form of(Schema schema, Place place) {
    return schema.match(
        new Schema.Cases<>() {
          @Override
          public Form plain(Schema.Plain plain) {
            Form known = plain.arguments().isEmpty() ? simple(plain, place) : nested(plain, place);
            return known == null ? unknown(plain, place) : known;
          }

          @Override
          public Form record(Schema.RecordType record) {
            List<String> names = new ArrayList<>();
            List<Form> forms = new ArrayList<>();
            BitSet optional = new BitSet();
            for (Schema.Component component : record.components()) {
              optional.set(names.size(), isOptional(component.type()));
              names.add(component.name());
              forms.add(of(component.type(), Place.RECORD));
            }
            return Composites.record(names, forms, optional, () -> allowsNull);
          }

          @Override
          public Form enumeration(Schema.EnumType enumeration) {
            return Composites.enumeration(enumeration.constants());
          }

          @Override
          public Form protobuf(Schema.ProtobufType protobuf) {
            reversible = false; // A message may have unknown fields.
            return ProtobufForms.of(protobuf);
          }
        });
  }

  private static boolean isOptional(Schema schema) {
    return schema.text().startsWith("optional(");
  }

  private Form unknown(Schema schema, Place place) {
    Serializer<?> serializer = custom.get(schema.text());
    if (serializer != null) {
      reversible = false;
      return ObjectJson.form(serializer);
    }
    if (place != Place.LAST) {
      throw new IllegalArgumentException("the length of a " + schema.text() + " is not known");
    }
    opaque = true;
    return OPAQUE;
  }

  private static @Nullable Form simple(Schema.Plain schema, Place place) {
    return switch (schema.text()) {
      case "epoch-millis" -> Scalars.MILLIS;
      case "window-cut" -> tuple("start,end", Scalars.of("long"), Scalars.of("long"));
      case "timer" -> tuple("at,row_at", Scalars.MILLIS, Scalars.MILLIS);
      case "pane-node-address" -> tuple("level,index", Scalars.of("byte"), Scalars.of("long"));
      case "jdbc-row/1" -> StagedRecords.DATABASE_ROW;
      case "kafka-message/1" -> StagedRecords.KAFKA_MESSAGE;
      default -> Scalars.find(schema.text(), place == Place.RECORD);
    };
  }

  private @Nullable Form nested(Schema.Plain schema, Place place) {
    List<Schema> parts = schema.arguments();
    Schema first = parts.get(0);
    Place inner = place.before();
    if (schema.brackets() != Schema.Brackets.ROUND) {
      return null;
    }
    return switch (schema.word() + "/" + parts.size()) {
      case "optional/1", "extreme/1" -> {
        reversible = false; // JSON has only one null for an empty Optional and a null one.
        yield Composites.optional(of(first, place));
      }
      case "list/1", "set/1" -> Composites.list(of(first, inner), place == Place.RECORD);
      case "map/2" -> Composites.map(of(first, inner), of(parts.get(1), inner), !isOptional(first));
      case "pair/2" -> tuple("key,value", of(first, inner), of(parts.get(1), place));
      case "expiring/1" -> tuple("written,value", Scalars.MILLIS, of(first, place));
      case "timestamped/1" -> tuple("at,value", Scalars.MILLIS, of(first, place));
      case "kept/1" ->
          tuple("at,matched,value", Scalars.MILLIS, Scalars.of("boolean"), of(first, place));
      case "rows/1" ->
          tuple("full_rows,records", Scalars.of("int"), Composites.list(of(first, inner), false));
      case "panes/1" ->
          Composites.list(
              tuple("start,end,value", Scalars.MILLIS, Scalars.MILLIS, of(first, inner)), false);
      case "pane-node/1" -> PaneNodes.form(of(first, Place.LAST));
      default -> schema.word().equals("all") ? all(parts, inner) : null;
    };
  }

  private Form all(List<Schema> parts, Place place) {
    return Composites.tuple(
        IntStream.rangeClosed(1, parts.size()).mapToObj(i -> "aggregate_" + i).toList(),
        parts.stream().map(part -> of(part, place)).toList());
  }

  private static Form tuple(String names, Form... forms) {
    return Composites.tuple(List.of(names.split(",", -1)), List.of(forms));
  }
}
