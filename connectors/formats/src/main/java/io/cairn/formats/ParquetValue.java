package io.cairn.formats;

import org.apache.parquet.column.Dictionary;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.jspecify.annotations.Nullable;

/** Takes the values of a column without parts. Of one thread. */
final class ParquetValue extends PrimitiveConverter {
  private final ParquetMeaning meaning;
  private final boolean ofBytes;
  private final ParquetInput.Slot slot;

  /** What the file has once and refers to; made a value only once, too. */
  private @Nullable Object[] made = {};

  private @Nullable Dictionary dictionary;

  /**
   * @param ofBytes whether the column holds bytes, not numbers or truths
   */
  ParquetValue(ParquetMeaning meaning, boolean ofBytes, ParquetInput.Slot slot) {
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
