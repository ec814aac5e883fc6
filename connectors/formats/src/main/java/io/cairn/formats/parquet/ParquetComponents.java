package io.cairn.formats.parquet;

import java.util.ArrayList;
import java.util.List;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.jspecify.annotations.Nullable;

/**
 * Collects the values of one Parquet group into an array while a row is read. The values are either
 * the components of a Java record, or the key and value of a map entry. This class is not
 * thread-safe.
 */
final class ParquetComponents extends GroupConverter {
  private final Converter[] converters;

  /**
   * The indexes of the components whose Parquet field is repeated but has no enclosing list group.
   * {@link #start} creates an empty list for each of them.
   */
  private final List<Integer> repeated = new ArrayList<>();

  private final ParquetInput.Slot slot;
  private final int size;
  private @Nullable Object[] values;

  /**
   * Creates a converter.
   *
   * @param components for each column, the index at which its value is stored
   * @param size the number of values in the result
   */
  ParquetComponents(
      List<ParquetInput.Column> columns,
      List<Integer> components,
      int size,
      ParquetInput.Slot slot) {
    this.slot = slot;
    this.size = size;
    this.values = new @Nullable Object[size];
    this.converters = new Converter[columns.size()];
    for (int i = 0; i < converters.length; i++) {
      int component = components.get(i);
      if (columns.get(i).repeated()) {
        repeated.add(component);
        converters[i] = columns.get(i).converter().apply(value -> add(component, value));
      } else {
        converters[i] = columns.get(i).converter().apply(value -> values[component] = value);
      }
    }
  }

  @SuppressWarnings("unchecked") // start() has put a list there.
  private void add(int component, @Nullable Object value) {
    ((List<@Nullable Object>) values[component]).add(value);
  }

  @Override
  public Converter getConverter(int field) {
    return converters[field];
  }

  @Override
  public void start() {
    values = new @Nullable Object[size];
    for (int component : repeated) {
      values[component] = new ArrayList<>();
    }
  }

  @Override
  public void end() {
    slot.put(values);
  }
}
