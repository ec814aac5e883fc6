package io.cairn.formats;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TypedInput;
import io.cairn.api.files.FileFormat;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordWriter;
import io.cairn.api.files.WriteFormat;
import io.cairn.formats.legacy.LegacyColumns;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.parquet.ParquetFile;
import io.cairn.formats.parquet.ParquetRows;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/**
 * Reads and writes Parquet files. Each row corresponds to one Java record.
 *
 * <p>Columns are matched to the record's components by name, ignoring case, spaces, dashes and
 * underscores. Other columns are not read. A column may be missing from the file if its component
 * is an {@code Optional}. A task reads whole row groups, so the number of row groups limits how
 * many tasks can read a file in parallel.
 *
 * <p>Written files have one column for each component, with a standard Parquet type. A row group
 * holds about 16 MiB, and stays in memory until it is full. This class is immutable.
 *
 * @param <T> the record type of a row
 */
public final class Parquet<T extends Record> implements FileFormat<T>, TypedInput<T> {
  private final RecordMapping<T> mapping;

  private Parquet(RecordMapping<T> mapping) {
    this.mapping = mapping;
  }

  /**
   * Returns the format for records of the given class.
   *
   * @throws IllegalArgumentException if a component has a type that Parquet cannot represent
   */
  public static <T extends Record> Parquet<T> of(Class<T> type) {
    return new Parquet<>(Mappings.of(type).inColumns(false));
  }

  /** Returns a copy in which the given component is read from and written to the given column. */
  public Parquet<T> columnName(String component, String columnName) {
    return new Parquet<>(mapping.columnName(component, columnName));
  }

  /**
   * Returns a copy that uses the given {@link Spelling} to parse numbers, dates and other values
   * that the file holds as text.
   */
  public Parquet<T> spelling(Spelling spelling) {
    return new Parquet<>(mapping.spelling(spelling.rules()));
  }

  /**
   * Returns a copy that writes the given {@code BigDecimal} component with this precision and
   * scale. The default is 20 digits before the decimal point and 18 after it.
   *
   * @param precision the total number of digits, at most 38
   * @param scale the number of digits after the decimal point
   */
  public Parquet<T> decimal(String component, int precision, int scale) {
    return new Parquet<>(mapping.decimal(component, precision, scale));
  }

  @Override
  public Optional<Serializer<T>> recordSerializer() {
    return Optional.of(Serializers.of(mapping.type()));
  }

  @Override
  public RecordFile<T> open(BlobInput bytes) throws IOException {
    return ParquetFile.open(bytes, mapping);
  }

  @Override
  public String extension() {
    return "parquet";
  }

  @Override
  public int version() {
    return LegacyColumns.VERSION + 1;
  }

  @Override
  public WriteFormat<T> ofVersion(int version) {
    return LegacyColumns.orCurrent(version, mapping.type(), this);
  }

  @Override
  public RecordWriter<T> begin(OutputStream bytes) throws IOException {
    return begin(bytes, Integer.MAX_VALUE);
  }

  /** Begins a file whose row groups hold at most {@code groupRows} rows. */
  RecordWriter<T> begin(OutputStream bytes, int groupRows) throws IOException {
    return new ParquetRows<>(mapping, bytes, groupRows);
  }
}
