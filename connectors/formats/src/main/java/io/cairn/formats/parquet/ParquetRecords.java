package io.cairn.formats.parquet;

import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.RecordMaterializer;
import org.jspecify.annotations.Nullable;

/**
 * Hands each row to the Parquet library's record reader, as an array with one value for each
 * component of the job's Java record. This class is not thread-safe.
 */
final class ParquetRecords extends RecordMaterializer<@Nullable Object[]> {
  private final GroupConverter converter;
  private @Nullable Object[] current = {};

  ParquetRecords(ParquetInput.Column record) {
    this.converter = (GroupConverter) record.converter().apply(this::take);
  }

  private void take(@Nullable Object found) {
    if (found instanceof @Nullable Object[] record) {
      current = record;
    }
  }

  @Override
  public @Nullable Object[] getCurrentRecord() {
    return current;
  }

  @Override
  public GroupConverter getRootConverter() {
    return converter;
  }
}
