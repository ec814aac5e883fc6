package io.cairn.formats.parquet;

import io.cairn.api.files.RecordWriter;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.UnfitValueException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to a Parquet file, one row group at a time. The Parquet library's {@code
 * ParquetWriter} needs a Hadoop configuration, which is not available outside Cairn's blob store.
 * So this class uses the library's lower-level writers instead. Only the task's thread may use this
 * class.
 */
public final class ParquetRows<T extends Record> implements RecordWriter<T> {

  /** The size at which a row group is written out. Until then, the group stays in memory. */
  public static final long GROUP_BYTES = 16 << 20;

  /** The maximum number of rows between two checks of the group's size. */
  private static final long MAX_ROWS_BETWEEN_CHECKS = 10_000;

  private final ParquetOutput.Column record;
  private final MessageType schema;
  private final int groupRows;
  private final ParquetProperties properties = ParquetProperties.builder().build();
  private final ParquetFileWriter file;
  private @Nullable Group group;

  /** Begins a file whose row groups hold at most {@code groupRows} rows. */
  public ParquetRows(RecordMapping<T> mapping, OutputStream bytes, int groupRows)
      throws IOException {
    this.record = new ParquetOutput(mapping).record();
    this.schema =
        new MessageType(mapping.type().getSimpleName(), record.type().asGroupType().getFields());
    this.groupRows = groupRows;
    this.file =
        new ParquetFileWriter(
            new ParquetBytes.Out(bytes),
            schema,
            ParquetFileWriter.Mode.CREATE,
            GROUP_BYTES,
            0,
            null,
            properties);
    file.start();
  }

  @Override
  public void write(T row) throws IOException {
    Group open = group;
    if (open == null) {
      open = new Group();
      group = open;
    }
    if (open.write(row)) {
      open.end();
      group = null;
    }
  }

  @Override
  public void finish() throws IOException {
    if (group != null) {
      group.end();
      group = null;
    }
    file.end(Map.of());
  }

  private final class Group {
    private final ColumnChunkPageWriteStore pages =
        new ColumnChunkPageWriteStore(
            new ParquetCodecs().getCompressor(CompressionCodecName.SNAPPY),
            schema,
            properties.getAllocator(),
            properties.getColumnIndexTruncateLength(),
            properties.getPageWriteChecksumEnabled());
    private final ColumnWriteStore columns = properties.newColumnWriteStore(schema, pages);
    private final RecordConsumer out =
        new ColumnIOFactory().getColumnIO(schema).getRecordWriter(columns);
    private long rows;
    private long nextCheck = 1;

    /** Adds a row, and returns whether the group is full now. */
    boolean write(T row) throws IOException {
      try {
        out.startMessage();
        record.value().write(row, out);
        out.endMessage();
      } catch (UnfitValueException e) {
        throw new IOException(e.getMessage(), e);
      }
      rows++;
      if (rows < nextCheck) {
        return rows >= groupRows;
      }
      long bytes = columns.getBufferedSize();
      long left = (GROUP_BYTES - bytes) / Math.max(1, bytes / rows);
      nextCheck = rows + Math.max(1, Math.min(left / 2, MAX_ROWS_BETWEEN_CHECKS));
      return bytes >= GROUP_BYTES || rows >= groupRows;
    }

    void end() throws IOException {
      out.flush();
      file.startBlock(rows);
      columns.flush();
      pages.flushToFileWriter(file);
      file.endBlock();
      columns.close();
      pages.close();
    }
  }
}
