package io.cairn.formats;

import io.cairn.api.files.RecordWriter;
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
 * Writes rows of Parquet in groups. The library's own writer of rows wants settings of Hadoop,
 * which only the blob store knows; so this puts its parts together. Of the task's thread.
 */
final class ParquetRows<T extends Record> implements RecordWriter<T> {

  /** A group of so many bytes is written: so much waits in memory. */
  static final long GROUP_BYTES = 16 << 20;

  /** So many rows are written at most before it is looked how long the group is. */
  private static final long MOST_UNSEEN_ROWS = 10_000;

  private final ParquetOutput.Column record;
  private final MessageType schema;
  private final int groupRows;
  private final ParquetProperties properties = ParquetProperties.builder().build();
  private final ParquetFileWriter file;
  private @Nullable Group group;

  /**
   * @param groupRows how many rows a group has at most
   */
  ParquetRows(RecordMapping<T> mapping, OutputStream bytes, int groupRows) throws IOException {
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
    private long lookAt = 1;

    /** Whether the group is full now. */
    boolean write(T row) throws IOException {
      try {
        out.startMessage();
        record.value().write(row, out);
        out.endMessage();
      } catch (UnfitValueException e) {
        throw new IOException(e.getMessage(), e);
      }
      rows++;
      if (rows < lookAt) {
        return rows >= groupRows;
      }
      long bytes = columns.getBufferedSize();
      long left = (GROUP_BYTES - bytes) / Math.max(1, bytes / rows);
      lookAt = rows + Math.max(1, Math.min(left / 2, MOST_UNSEEN_ROWS));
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
