package io.cairn.formats.parquet;

import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.schema.Type;

/** Discards the values of a column that is read only so that the rows can be counted. */
final class ParquetIgnored extends GroupConverter {
  private final Converter inner;

  ParquetIgnored(Type type) {
    inner =
        type.isPrimitive() || type.asGroupType().getType(0).isPrimitive()
            ? new Value()
            : new ParquetIgnored(type.asGroupType().getType(0));
  }

  /** Returns a converter that discards the values of a primitive column or a group. */
  static Converter of(Type type) {
    return type.isPrimitive() ? new Value() : new ParquetIgnored(type);
  }

  @Override
  public Converter getConverter(int field) {
    return inner;
  }

  @Override
  public void start() {}

  @Override
  public void end() {}

  private static final class Value extends PrimitiveConverter {
    @Override
    public void addBinary(Binary value) {}

    @Override
    public void addBoolean(boolean value) {}

    @Override
    public void addDouble(double value) {}

    @Override
    public void addFloat(float value) {}

    @Override
    public void addInt(int value) {}

    @Override
    public void addLong(long value) {}
  }
}
