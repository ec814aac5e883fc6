package io.cairn.formats.parquet;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.jspecify.annotations.Nullable;

/**
 * Collects the elements of a list, or the entries of a map, while a row is read. This class is not
 * thread-safe.
 */
final class ParquetElements extends GroupConverter {
  private final Converter element;
  private final ParquetInput.Slot slot;
  private List<@Nullable Object> elements = new ArrayList<>();

  ParquetElements(Function<ParquetInput.Slot, Converter> element, ParquetInput.Slot slot) {
    this.element = element.apply(value -> elements.add(value));
    this.slot = slot;
  }

  @Override
  public Converter getConverter(int field) {
    return element;
  }

  @Override
  public void start() {
    elements = new ArrayList<>();
  }

  @Override
  public void end() {
    slot.put(elements);
  }
}
