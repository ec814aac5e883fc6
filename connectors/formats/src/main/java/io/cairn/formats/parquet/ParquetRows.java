package io.cairn.formats.parquet;

import io.cairn.api.files.RecordWriter;
import io.cairn.formats.mapping.RecordMapping;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.parquet.schema.MessageType;

/** Writes Java records to a Parquet file. Only the task's thread may use this class. */
public final class ParquetRows<T extends Record> implements RecordWriter<T> {
  /** The size at which a row group is written out. Until then, the group stays in memory. */
  public static final long GROUP_BYTES = 16 << 20;

  private final ParquetGroups<T> file;

  /** Begins a file whose row groups hold at most {@code groupRows} rows. */
  public ParquetRows(RecordMapping<T> mapping, OutputStream bytes, int groupRows)
      throws IOException {
    ParquetOutput.Column record = new ParquetOutput(mapping).record();
    MessageType schema =
        new MessageType(mapping.type().getSimpleName(), record.type().asGroupType().getFields());
    this.file = new ParquetGroups<>(schema, record.value()::write, bytes, groupRows);
  }

  @Override
  public void write(T row) throws IOException {
    file.write(row);
  }

  @Override
  public void finish() throws IOException {
    file.finish();
  }
}
