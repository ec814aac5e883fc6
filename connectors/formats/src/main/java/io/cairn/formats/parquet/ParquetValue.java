package io.cairn.formats.parquet;

import org.apache.parquet.column.Dictionary;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.jspecify.annotations.Nullable;

/**
 * Receives the values of a primitive column from the Parquet library, and converts them to Java
 * values. Each converted value is passed to a callback, the {@link ParquetInput.Slot}. This class
 * is not thread-safe.
 */
final class ParquetValue extends PrimitiveConverter {
  private final ParquetScalars meaning;
  private final boolean ofBytes;
  private final ParquetInput.Slot slot;

  /**
   * The converted entries of the column's dictionary, so that each entry is converted only once.
   */
  private @Nullable Object[] made = {};

  private @Nullable Dictionary dictionary;

  /**
   * Creates a converter.
   *
   * @param ofBytes whether the column holds bytes, as opposed to numbers or booleans
   */
  ParquetValue(ParquetScalars meaning, boolean ofBytes, ParquetInput.Slot slot) {
    this.meaning = meaning;
    this.ofBytes = ofBytes;
    this.slot = slot;
  }

  @Override
  public boolean hasDictionarySupport() {
    return ofBytes;
  }

  @Override
  public void setDictionary(Dictionary values) {
    dictionary = values;
    made = new @Nullable Object[values.getMaxId() + 1];
  }

  @Override
  public void addValueFromDictionary(int id) {
    Object value = made[id];
    if (value == null && dictionary != null) {
      value = meaning.bytes().apply(dictionary.decodeToBinary(id));
      made[id] = value;
    }
    slot.put(value instanceof byte[] bytes ? bytes.clone() : value);
  }

  @Override
  public void addBinary(Binary value) {
    slot.put(meaning.bytes().apply(value));
  }

  @Override
  public void addBoolean(boolean value) {
    slot.put(value);
  }

  @Override
  public void addDouble(double value) {
    slot.put(value);
  }

  @Override
  public void addFloat(float value) {
    slot.put(value);
  }

  @Override
  public void addInt(int value) {
    slot.put(meaning.number().apply(value));
  }

  @Override
  public void addLong(long value) {
    slot.put(meaning.number().apply(value));
  }
}
