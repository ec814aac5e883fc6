package io.cairn.formats.mapping;

import io.cairn.api.files.BrokenRecordException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A Java record class, together with the job's settings for reading and writing it. The settings
 * apply in the same way to every format. This class is immutable.
 *
 * @param record the components of the class and their types
 * @param columnNames the column names that the job has set explicitly, by component name
 * @param decimals the precision and scale of decimal columns, by component name
 * @param spelling how values are written as text
 */
public record RecordMapping<T extends Record>(
    Class<T> type,
    RecordType record,
    Map<String, String> columnNames,
    Map<String, DecimalForm> decimals,
    SpellingRules spelling) {

  public static <T extends Record> RecordMapping<T> of(Class<T> type, RecordType record) {
    return new RecordMapping<>(type, record, Map.of(), Map.of(), SpellingRules.STANDARD);
  }

  public RecordMapping<T> columnName(String component, String columnName) {
    return new RecordMapping<>(
        type, record, with(columnNames, component, columnName), decimals, spelling);
  }

  public RecordMapping<T> decimal(String component, int precision, int scale) {
    DecimalForm form = new DecimalForm(precision, scale);
    return new RecordMapping<>(
        type, record, columnNames, with(decimals, component, form), spelling);
  }

  public RecordMapping<T> spelling(SpellingRules other) {
    return new RecordMapping<>(type, record, columnNames, decimals, other);
  }

  private <V> Map<String, V> with(Map<String, V> settings, String component, V value) {
    if (!record.names().contains(component)) {
      throw new IllegalArgumentException(
          type.getSimpleName() + " has no component '" + component + "'");
    }
    Map<String, V> more = new HashMap<>(settings);
    more.put(component, value);
    return Collections.unmodifiableMap(more);
  }

  public String columnOf(String component) {
    return columnNames.getOrDefault(component, component);
  }

  /**
   * Returns the precision and scale of a decimal column.
   *
   * @param column the name of the column or of its component
   */
  public DecimalForm decimalOf(String column) {
    return decimals.entrySet().stream()
        .filter(one -> one.getKey().equals(column) || columnOf(one.getKey()).equals(column))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(DecimalForm.ANY);
  }

  /** Returns the column name of each component, in the order of the components. */
  public List<String> fileNames() {
    return columnNames.isEmpty()
        ? record.names()
        : record.names().stream().map(this::columnOf).toList();
  }

  /**
   * Checks that each component of the record has a type that a column can hold, and returns this
   * mapping.
   *
   * @param recursive whether the format allows a record to contain records of its own type
   * @throws IllegalArgumentException if a type can only be represented in JSON
   */
  public RecordMapping<T> inColumns(boolean recursive) {
    check(record, new HashSet<>(), recursive);
    return this;
  }

  private static void check(ValueType type, Set<RecordType> within, boolean recursive) {
    if (type instanceof OtherType other) {
      throw other.refused();
    } else if (type instanceof OptionalType optional) {
      check(optional.value(), within, recursive);
    } else if (type instanceof SequenceType sequence) {
      check(sequence.element(), within, recursive);
    } else if (type instanceof MapType map) {
      check(map.key(), within, recursive);
      check(map.value(), within, recursive);
    } else if (type instanceof RecordType record) {
      check(record, within, recursive);
    }
  }

  private static void check(RecordType record, Set<RecordType> within, boolean recursive) {
    String name = record.type().getSimpleName();
    if (!within.add(record)) {
      if (recursive) {
        return;
      }
      throw new IllegalArgumentException(name + " contains itself, which columns cannot represent");
    }
    for (RecordType.Component component : record.components()) {
      try {
        check(component.type(), within, recursive);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            name + "." + component.name() + ": " + e.getMessage(), e);
      }
    }
    within.remove(record);
  }

  /**
   * Creates a record from the values that a format has read. The parameters are those of {@link
   * RecordType#make}.
   */
  public T make(@Nullable Object[] values, List<String> fileNames) throws BrokenRecordException {
    try {
      return type.cast(record.make(values, fileNames, spelling));
    } catch (UnfitValueException e) {
      throw broken(e);
    }
  }

  /**
   * Converts the exception for a single value to the exception that reports the whole record as
   * broken. If the record's own constructor has rejected the values, the constructor's message is
   * used.
   */
  public static BrokenRecordException broken(UnfitValueException e) {
    return e.concernsWholeRecord() && e.getCause() instanceof Exception refused
        ? new BrokenRecordException(refused)
        : new BrokenRecordException(e.getMessage().strip());
  }
}
