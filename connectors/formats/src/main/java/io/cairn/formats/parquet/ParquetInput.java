package io.cairn.formats.parquet;

import io.cairn.formats.mapping.ColumnNames;
import io.cairn.formats.mapping.MapType;
import io.cairn.formats.mapping.OptionalType;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.SequenceType;
import io.cairn.formats.mapping.UnfitValueException;
import io.cairn.formats.mapping.ValueType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Selects the columns of a Parquet file that match the components of a job's Java record, and
 * builds the converters for those columns. Other columns are not read, so their types do not
 * matter. Lists and maps are supported in all the layouts that the Parquet specification describes.
 *
 * @param legacy the Java classes of the columns, as listed in the file's metadata. Only files that
 *     Cairn 0.2.0 wrote have this list.
 */
public record ParquetInput(LegacyTypes legacy) {

  private static final Set<PrimitiveType.PrimitiveTypeName> BYTES =
      EnumSet.of(
          PrimitiveType.PrimitiveTypeName.BINARY,
          PrimitiveType.PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY,
          PrimitiveType.PrimitiveTypeName.INT96);

  /** Receives the values of a column. */
  interface Slot {
    void put(@Nullable Object value);
  }

  /**
   * A column or a group of columns that is read.
   *
   * @param type the Parquet type, reduced to the fields that the record needs
   * @param converter creates a converter that puts each value into the given slot
   * @param repeated whether this is a repeated field without an enclosing list group
   */
  record Column(Type type, Function<Slot, Converter> converter, boolean repeated) {
    Column(Type type, Function<Slot, Converter> converter) {
      this(type, converter, false);
    }
  }

  /**
   * Returns the group of columns for a Java record type.
   *
   * @param columnNames the column names that the job has set explicitly, by component name
   * @throws UnfitValueException if the file has no column for a component that needs one
   */
  Column record(GroupType group, RecordType type, Map<String, String> columnNames, String path) {
    List<Type> fields = group.getFields();
    int[] places =
        new ColumnNames(fields.stream().map(Type::getName).toList()).placesOf(type, columnNames);
    List<Column> columns = new ArrayList<>();
    List<Integer> components = new ArrayList<>();
    for (int i = 0; i < places.length; i++) {
      if (places[i] >= 0) {
        RecordType.Component component = type.components().get(i);
        Type field = fields.get(places[i]);
        try {
          columns.add(field(field, component.type(), path + "." + field.getName()));
        } catch (UnfitValueException e) {
          throw e.in(component.name());
        }
        components.add(i);
      }
    }
    if (columns.isEmpty()) { // At least one column must be read, so that the rows can be counted.
      columns.add(ignored(fields.get(0)));
      components.add(ColumnNames.NONE);
    }
    return new Column(
        group.withNewFields(columns.stream().map(Column::type).toList()),
        slot -> new ParquetComponents(columns, components, places.length, slot));
  }

  private static Column ignored(Type field) {
    Type first =
        field.isPrimitive()
            ? field
            : field.asGroupType().withNewFields(ignored(field.asGroupType().getType(0)).type);
    return new Column(first, slot -> ParquetIgnored.of(first));
  }

  private Column field(Type field, ValueType type, String path) {
    if (type instanceof OptionalType optional) {
      return field(field, optional.value(), path);
    }
    if (field.isRepetition(
        Type.Repetition.REPEATED)) { // A repeated field is a list, even without a list annotation.
      if (type instanceof SequenceType sequence) {
        Column element = value(field, sequence.element(), path);
        return new Column(element.type, element.converter, true);
      }
      throw new UnfitValueException("is a list in the file, but not in the record", null);
    }
    return value(field, type, path);
  }

  private Column value(Type column, ValueType type, String path) {
    if (type instanceof OptionalType optional) {
      return value(column, optional.value(), path);
    }
    if (column.isPrimitive()) {
      PrimitiveType plain = column.asPrimitiveType();
      ParquetScalars meaning = ParquetScalars.of(plain, legacy.of(path));
      boolean ofBytes = BYTES.contains(plain.getPrimitiveTypeName());
      return new Column(column, slot -> new ParquetValue(meaning, ofBytes, slot));
    }
    GroupType group = column.asGroupType();
    boolean one =
        group.getFieldCount() == 1 && group.getType(0).isRepetition(Type.Repetition.REPEATED);
    if (type instanceof SequenceType sequence && one) {
      return list(group, sequence.element(), path);
    }
    if (type instanceof MapType map && one && !group.getType(0).isPrimitive()) {
      return map(group, map, path);
    }
    if (type instanceof RecordType record) {
      return record(group, record, Map.of(), path);
    }
    throw new UnfitValueException(
        "is a nested value in the file, and its type in the record does not match", null);
  }

  private Column list(GroupType list, ValueType wanted, String path) {
    Type repeated = list.getType(0);
    if (isElement(list, repeated)) {
      Column element = value(repeated, wanted, path);
      return new Column(
          list.withNewFields(element.type), slot -> new ParquetElements(element.converter, slot));
    }
    GroupType group = repeated.asGroupType();
    Column element = field(group.getType(0), wanted, path);
    return new Column(
        list.withNewFields(group.withNewFields(element.type)),
        slot ->
            new ParquetElements(
                elements ->
                    new ParquetComponents(
                        List.of(element), List.of(0), 1, around -> elements.put(first(around))),
                slot));
  }

  private static @Nullable Object first(@Nullable Object values) {
    return values instanceof @Nullable Object[] some ? some[0] : null;
  }

  /**
   * Returns whether the repeated field of a list is the element itself and not a wrapper around it.
   * This follows the backward-compatibility rules of the Parquet specification.
   */
  public static boolean isElement(GroupType list, Type repeated) {
    if (repeated.isPrimitive()) {
      return true;
    }
    GroupType group = repeated.asGroupType();
    return group.getFieldCount() > 1
        || group.getType(0).isRepetition(Type.Repetition.REPEATED)
        || group.getName().equals("array")
        || group.getName().equals(list.getName() + "_tuple");
  }

  private Column map(GroupType map, MapType type, String path) {
    GroupType entry = map.getType(0).asGroupType();
    List<Column> columns = new ArrayList<>();
    columns.add(field(entry.getType(0), type.key(), path));
    if (entry.getFieldCount() > 1) {
      columns.add(field(entry.getType(1), type.value(), path));
    }
    List<Type> fields = columns.stream().map(Column::type).toList();
    return new Column(
        map.withNewFields(entry.withNewFields(fields)),
        slot ->
            new ParquetElements(
                entries ->
                    new ParquetComponents(
                        columns, List.of(0, 1).subList(0, columns.size()), 2, entries),
                slot));
  }
}
