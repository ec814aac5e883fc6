package io.cairn.formats.avro;

import io.cairn.formats.mapping.ColumnNames;
import io.cairn.formats.mapping.MapType;
import io.cairn.formats.mapping.OptionalType;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.SequenceType;
import io.cairn.formats.mapping.UnfitValueException;
import io.cairn.formats.mapping.ValueType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.Decoder;
import org.jspecify.annotations.Nullable;

/**
 * Builds readers that decode Avro data for a job's Java record class. Each field of an Avro record
 * is matched by name to a component of the Java record. Fields without a matching component are
 * skipped.
 *
 * <p>The readers return plain Java objects, such as a {@code Long} or a {@code List}, which a
 * {@link ValueType} later converts to the component's declared type. This class is not thread-safe,
 * but the readers that it returns are.
 */
public final class AvroInput {

  /** Reads one value. */
  public interface Value {
    @Nullable Object read(Decoder in) throws IOException;
  }

  /**
   * The placeholder for a value of the wrong shape, such as an Avro record where a list is
   * expected.
   */
  private static final Object[] OTHER = {};

  private record Pair(Schema schema, RecordType type) {}

  /**
   * The readers built so far. Reusing them keeps a recursive schema from causing endless recursion.
   */
  private final Map<Pair, Components> known = new HashMap<>();

  private final Map<String, String> columnNames;

  /**
   * Creates a builder of readers.
   *
   * @param columnNames the Avro field names that the job has set explicitly, by component name.
   *     They apply only to the outermost Java record.
   */
  public AvroInput(Map<String, String> columnNames) {
    this.columnNames = columnNames;
  }

  /**
   * Returns a reader for Avro records that were written with the given schema.
   *
   * @throws UnfitValueException if the schema has no field for a component of the Java record, and
   *     that component is not optional
   */
  public Value record(Schema schema, RecordType type) {
    return record(schema, type, columnNames);
  }

  private Value of(Schema schema, ValueType type) {
    if (type instanceof OptionalType optional) {
      return of(schema, optional.value());
    }
    return switch (schema.getType()) {
      case UNION -> {
        Value[] branches =
            schema.getTypes().stream().map(one -> of(one, type)).toArray(Value[]::new);
        yield in -> branches[in.readIndex()].read(in);
      }
      case RECORD ->
          type instanceof RecordType record ? record(schema, record, Map.of()) : skip(schema);
      case ARRAY -> array(schema, type);
      case MAP -> type instanceof MapType map ? map(schema, map) : skip(schema);
      default -> AvroScalars.of(schema);
    };
  }

  private static Value skip(Schema schema) {
    return in -> {
      GenericDatumReader.skip(schema, in);
      return OTHER;
    };
  }

  private Value record(Schema schema, RecordType type, Map<String, String> renamed) {
    Pair pair = new Pair(schema, type);
    Components before = known.get(pair);
    if (before != null) {
      return before;
    }
    Components record = new Components(schema.getFields().size(), type.components().size());
    known.put(pair, record);
    List<Schema.Field> fields = schema.getFields();
    int[] places =
        new ColumnNames(fields.stream().map(Schema.Field::name).toList()).placesOf(type, renamed);
    for (int field = 0; field < fields.size(); field++) {
      int component = 0;
      while (component < places.length && places[component] != field) {
        component++;
      }
      Schema column = fields.get(field).schema();
      boolean wanted = component < places.length;
      record.components[field] = wanted ? component : ColumnNames.NONE;
      record.readers[field] =
          wanted ? of(column, type.components().get(component).type()) : skip(column);
    }
    return record;
  }

  private static final class Components implements Value {
    private final int size;

    /**
     * For each Avro field, the index of the matching component of the Java record. The index is
     * negative if the field is skipped.
     */
    private final int[] components;

    private final Value[] readers;

    Components(int fields, int size) {
      this.components = new int[fields];
      this.readers = new Value[fields];
      this.size = size;
    }

    @Override
    public @Nullable Object[] read(Decoder in) throws IOException {
      @Nullable Object[] values = new @Nullable Object[size];
      for (int i = 0; i < readers.length; i++) {
        Object value = readers[i].read(in);
        int component = components[i];
        if (component >= 0) {
          values[component] = value;
        }
      }
      return values;
    }
  }

  private Value array(Schema schema, ValueType type) {
    Value element;
    if (type instanceof SequenceType sequence) {
      element = of(schema.getElementType(), sequence.element());
    } else if (type instanceof MapType map
        && schema.getElementType().getType() == Schema.Type.RECORD) {
      element = entry(schema.getElementType(), map);
    } else {
      return skip(schema);
    }
    return in -> {
      List<@Nullable Object> elements = new ArrayList<>();
      for (long left = in.readArrayStart(); left > 0; left = in.arrayNext()) {
        for (long i = 0; i < left; i++) {
          elements.add(element.read(in));
        }
      }
      return elements;
    };
  }

  /**
   * Returns a reader for one map entry. Avro's own maps allow only strings as keys. A map with
   * other keys is stored as a list of Avro records, each with a key and a value.
   */
  private Value entry(Schema schema, MapType map) {
    ColumnNames names =
        new ColumnNames(schema.getFields().stream().map(Schema.Field::name).toList());
    List<Value> readers = new ArrayList<>();
    for (Schema.Field field : schema.getFields()) {
      boolean key = field.pos() == names.find(MapType.KEY);
      boolean value = field.pos() == names.find(MapType.VALUE);
      readers.add(
          key || value ? of(field.schema(), key ? map.key() : map.value()) : skip(field.schema()));
    }
    int keyAt = names.find(MapType.KEY);
    int valueAt = names.find(MapType.VALUE);
    return in -> {
      @Nullable Object[] entry = new @Nullable Object[2];
      for (int i = 0; i < readers.size(); i++) {
        Object raw = readers.get(i).read(in);
        if (i == keyAt || i == valueAt) {
          entry[i == keyAt ? 0 : 1] = raw;
        }
      }
      return entry;
    };
  }

  private Value map(Schema schema, MapType type) {
    Value value = of(schema.getValueType(), type.value());
    return in -> {
      List<@Nullable Object> entries = new ArrayList<>();
      for (long left = in.readMapStart(); left > 0; left = in.mapNext()) {
        for (long i = 0; i < left; i++) {
          String key = in.readString();
          entries.add(new @Nullable Object[] {key, value.read(in)});
        }
      }
      return entries;
    };
  }
}
