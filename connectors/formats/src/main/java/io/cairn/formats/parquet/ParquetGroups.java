package io.cairn.formats.parquet;

import io.cairn.api.files.RecordWriter;
import io.cairn.formats.mapping.UnfitValueException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.function.BiConsumer;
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
 * Writes rows to a Parquet file, one row group at a time. The Parquet library's {@code
 * ParquetWriter} needs a Hadoop configuration, which is not available outside Cairn's blob store.
 * So this class uses the library's lower-level writers instead. Only one thread may use an
 * instance.
 */
public final class ParquetGroups<T> implements RecordWriter<T> {

  /** The maximum number of rows between two checks of the group's size. */
  private static final long MAX_ROWS_BETWEEN_CHECKS = 10_000;

  private final BiConsumer<T, RecordConsumer> fields;
  private final MessageType schema;
  private final int groupRows;
  private final ParquetProperties properties = ParquetProperties.builder().build();
  private final ParquetFileWriter file;
  private @Nullable Group group;

  /**
   * Begins a file whose row groups hold at most {@code groupRows} rows.
   *
   * @param fields writes the fields of one row
   */
  public ParquetGroups(
      MessageType schema, BiConsumer<T, RecordConsumer> fields, OutputStream bytes, int groupRows)
      throws IOException {
    this.fields = fields;
    this.schema = schema;
    this.groupRows = groupRows;
    this.file =
        new ParquetFileWriter(
            new ParquetBytes.Out(bytes),
            schema,
            ParquetFileWriter.Mode.CREATE,
            ParquetRows.GROUP_BYTES,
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
        fields.accept(row, out);
        out.endMessage();
      } catch (UnfitValueException e) {
        throw new IOException(e.getMessage(), e);
      }
      rows++;
      if (rows < nextCheck) {
        return rows >= groupRows;
      }
      long bytes = columns.getBufferedSize();
      long left = (ParquetRows.GROUP_BYTES - bytes) / Math.max(1, bytes / rows);
      nextCheck = rows + Math.max(1, Math.min(left / 2, MAX_ROWS_BETWEEN_CHECKS));
      return bytes >= ParquetRows.GROUP_BYTES || rows >= groupRows;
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
