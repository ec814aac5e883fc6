package io.cairn.formats;

import io.cairn.api.files.BrokenRecordException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How records of a class lie in files, whatever the format. Immutable.
 *
 * @param titles what columns are called that are not called like their component
 * @param decimals the forms of columns of decimals, by their component
 */
record RecordMapping<T extends Record>(
    Class<T> type,
    RecordType record,
    Map<String, String> titles,
    Map<String, DecimalForm> decimals,
    Spelling spelling) {

  static <T extends Record> RecordMapping<T> of(Class<T> type, RecordType record) {
    return new RecordMapping<>(type, record, Map.of(), Map.of(), Spelling.standard());
  }

  RecordMapping<T> columnName(String component, String title) {
    return new RecordMapping<>(type, record, with(titles, component, title), decimals, spelling);
  }

  RecordMapping<T> decimal(String component, int precision, int scale) {
    DecimalForm form = new DecimalForm(precision, scale);
    return new RecordMapping<>(type, record, titles, with(decimals, component, form), spelling);
  }

  RecordMapping<T> spelling(Spelling other) {
    return new RecordMapping<>(type, record, titles, decimals, other);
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

  String titleOf(String component) {
    return titles.getOrDefault(component, component);
  }

  /**
   * The form of a column of decimals.
   *
   * @param column as its component or its title
   */
  DecimalForm decimalOf(String column) {
    return decimals.entrySet().stream()
        .filter(one -> one.getKey().equals(column) || titleOf(one.getKey()).equals(column))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(DecimalForm.ANY);
  }

  /** What columns are called in messages where the file's own names are not at hand. */
  List<String> calledInFile() {
    return titles.isEmpty() ? record.names() : record.names().stream().map(this::titleOf).toList();
  }

  /**
   * Refuses types that only JSON can hold.
   *
   * @param recursive whether a record may hold others of its own type
   */
  RecordMapping<T> inColumns(boolean recursive) {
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
      throw new IllegalArgumentException(name + " holds itself, which no columns can");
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
   * Makes a record.
   *
   * @param parts as for {@link RecordType#make}
   * @param called as for {@link RecordType#make}
   */
  T make(@Nullable Object[] parts, List<String> called) throws BrokenRecordException {
    try {
      return type.cast(record.make(parts, called, spelling));
    } catch (UnfitValueException e) {
      throw broken(e);
    }
  }

  /** What a record's own constructor has refused is told in its words. */
  static BrokenRecordException broken(UnfitValueException e) {
    return e.isOfWhole() && e.getCause() instanceof Exception refused
        ? new BrokenRecordException(refused)
        : new BrokenRecordException(e.getMessage().strip());
  }
}
