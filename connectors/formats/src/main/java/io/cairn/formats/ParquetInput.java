package io.cairn.formats;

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
 * Finds the columns of a file that a record needs: only those are read, so that whatever else is in
 * the file does not matter. Lists and maps are known in all forms that the format's specification
 * lists.
 *
 * @param earlier what the file says itself of its bare numbers
 */
record ParquetInput(EarlierTypes earlier) {

  private static final Set<PrimitiveType.PrimitiveTypeName> BYTES =
      EnumSet.of(
          PrimitiveType.PrimitiveTypeName.BINARY,
          PrimitiveType.PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY,
          PrimitiveType.PrimitiveTypeName.INT96);

  /** Takes values. */
  interface Slot {
    void put(@Nullable Object value);
  }

  /**
   * A part of a file that is read.
   *
   * @param type without what nobody needs
   * @param converter puts the values into a slot
   * @param several whether a record has any number of them, without anything around them
   */
  record Column(Type type, Function<Slot, Converter> converter, boolean several) {
    Column(Type type, Function<Slot, Converter> converter) {
      this(type, converter, false);
    }
  }

  /**
   * The columns of a record.
   *
   * @param titles what they are called where it is not like their component
   * @throws UnfitValueException if the file lacks one
   */
  Column record(GroupType group, RecordType type, Map<String, String> titles, String path) {
    List<Type> fields = group.getFields();
    int[] places =
        new ColumnNames(fields.stream().map(Type::getName).toList()).placesOf(type, titles);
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
    if (columns.isEmpty()) { // it must have one, so that its rows are counted
      columns.add(leftOut(fields.get(0)));
      components.add(ColumnNames.NONE);
    }
    return new Column(
        group.withNewFields(columns.stream().map(Column::type).toList()),
        slot -> new ParquetParts(columns, components, places.length, slot));
  }

  private static Column leftOut(Type field) {
    Type first =
        field.isPrimitive()
            ? field
            : field.asGroupType().withNewFields(leftOut(field.asGroupType().getType(0)).type);
    return new Column(first, slot -> ParquetIgnored.of(first));
  }

  private Column field(Type field, ValueType type, String path) {
    if (type instanceof OptionalType optional) {
      return field(field, optional.value(), path);
    }
    if (field.isRepetition(
        Type.Repetition.REPEATED)) { // a list of which nobody says that it is one
      if (type instanceof SequenceType sequence) {
        Column element = value(field, sequence.element(), path);
        return new Column(element.type, element.converter, true);
      }
      throw new UnfitValueException("is a list in the file, and none in the record", null);
    }
    return value(field, type, path);
  }

  private Column value(Type column, ValueType type, String path) {
    if (type instanceof OptionalType optional) {
      return value(column, optional.value(), path);
    }
    if (column.isPrimitive()) {
      PrimitiveType plain = column.asPrimitiveType();
      ParquetMeaning meaning = ParquetMeaning.of(plain, earlier.of(path));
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
    throw new UnfitValueException("has parts in the file, and other ones in the record", null);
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
                    new ParquetParts(
                        List.of(element), List.of(0), 1, around -> elements.put(first(around))),
                slot));
  }

  private static @Nullable Object first(@Nullable Object parts) {
    return parts instanceof @Nullable Object[] some ? some[0] : null;
  }

  /** By the rules of the specification for lists of older writers. */
  static boolean isElement(GroupType list, Type repeated) {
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
                    new ParquetParts(columns, List.of(0, 1).subList(0, columns.size()), 2, entries),
                slot));
  }
}
