package io.cairn.formats;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TypedInput;
import io.cairn.api.files.FileFormat;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordWriter;
import io.cairn.api.files.WriteFormat;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/**
 * Files of Parquet. Columns are known by the names of the record's components, however they are
 * written; others are not even read, and one may be missing whose component is an {@code Optional}.
 * A task reads whole groups of rows, so a file is shared by as many tasks as it has groups. Written
 * files have a column for each component, with a type that others know, and a group for each 16
 * MiB: so much waits in the agent's memory until it is written. Immutable.
 *
 * @param <T> a row
 */
public final class Parquet<T extends Record> implements FileFormat<T>, TypedInput<T> {
  private final RecordMapping<T> mapping;

  private Parquet(RecordMapping<T> mapping) {
    this.mapping = mapping;
  }

  /**
   * Rows with the components of this record.
   *
   * @throws IllegalArgumentException if one is of a type that no column can have
   */
  public static <T extends Record> Parquet<T> of(Class<T> type) {
    return new Parquet<>(Mappings.of(type).inColumns(false));
  }

  /** The name of a component's column, where it is quite another. */
  public Parquet<T> columnName(String component, String title) {
    return new Parquet<>(mapping.columnName(component, title));
  }

  /** How values are written that the file has as text. */
  public Parquet<T> spelling(Spelling spelling) {
    return new Parquet<>(mapping.spelling(spelling));
  }

  /**
   * How a component of type {@code BigDecimal} is written; if nothing is said, with 18 digits after
   * the point, and 20 before it.
   *
   * @param precision digits in all, at most 38
   * @param scale digits after the point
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
    return EarlierColumns.VERSION + 1;
  }

  @Override
  public WriteFormat<T> ofVersion(int version) {
    return EarlierColumns.orNow(version, mapping.type(), this);
  }

  @Override
  public RecordWriter<T> begin(OutputStream bytes) throws IOException {
    return begin(bytes, Integer.MAX_VALUE);
  }

  /**
   * @param groupRows how many rows a group has at most
   */
  RecordWriter<T> begin(OutputStream bytes, int groupRows) throws IOException {
    return new ParquetRows<>(mapping, bytes, groupRows);
  }

  /**
   * The former name of {@link #columnName}.
   *
   * @deprecated use {@link #columnName}
   */
  @Deprecated(since = "0.4.0")
  public Parquet<T> title(String component, String title) {
    return columnName(component, title);
  }
}
