package io.cairn.formats.parquet;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.formats.binary.UnreadableFile;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.UnfitValueException;
import io.cairn.storage.blob.BlobInput;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.FileMetaData;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * A Parquet file that is open for reading. Its rows are stored in row groups. A row is addressed by
 * a position and an index: the byte position of its group, and the row's index within that group.
 *
 * @param columns the columns that the job's Java record needs
 */
public record ParquetFile<T extends Record>(
    BlobInput bytes,
    RecordMapping<T> mapping,
    MessageType schema,
    ParquetInput.Column columns,
    List<Group> groups)
    implements RecordFile<T> {

  private static final String MAGIC = "PAR1";

  /** One row group, with its byte position and its number of rows. */
  record Group(int number, long position, long rows) {}

  public static <T extends Record> ParquetFile<T> open(BlobInput bytes, RecordMapping<T> mapping)
      throws IOException {
    try (ParquetFileReader file = reader(bytes)) {
      FileMetaData about = file.getFileMetaData();
      MessageType schema = about.getSchema();
      ParquetInput input = new ParquetInput(LegacyTypes.of(about.getKeyValueMetaData()));
      ParquetInput.Column columns =
          input.record(schema, mapping.record(), mapping.columnNames(), "");
      MessageType wanted =
          new MessageType(schema.getName(), columns.type().asGroupType().getFields());
      List<Group> groups = new ArrayList<>();
      for (BlockMetaData group : file.getRowGroups()) {
        checkCodecs(group, wanted);
        if (group.getRowCount() > 0) {
          groups.add(new Group(group.getOrdinal(), group.getStartingPos(), group.getRowCount()));
        }
      }
      return new ParquetFile<>(bytes, mapping, wanted, columns, groups);
    } catch (UnfitValueException e) {
      throw new IOException(e.concernsWholeRecord() ? "it" + e.getMessage() : e.getMessage(), e);
    } catch (RuntimeException e) {
      throw new IOException(UnreadableFile.refusal(bytes, "Parquet", MAGIC, e), e);
    }
  }

  /**
   * Applies a function to the metadata of a file. If the function fails, the file counts as
   * damaged.
   */
  public static <R> R fromMetadata(BlobInput bytes, Function<FileMetaData, R> reader)
      throws IOException {
    try (ParquetFileReader file = reader(bytes)) {
      return reader.apply(file.getFileMetaData());
    } catch (RuntimeException e) {
      throw new IOException(UnreadableFile.refusal(bytes, "Parquet", MAGIC, e), e);
    }
  }

  /** Opens the library's reader, with the codecs of this package. */
  public static ParquetFileReader reader(BlobInput bytes) throws IOException {
    ParquetReadOptions options =
        ParquetReadOptions.builder(new PlainParquetConfiguration())
            .withCodecFactory(new ParquetCodecs())
            .usePageChecksumVerification()
            .build();
    return ParquetFileReader.open(new ParquetBytes.In(bytes), options);
  }

  private static void checkCodecs(BlockMetaData group, MessageType wanted) throws IOException {
    for (ColumnChunkMetaData column : group.getColumns()) {
      if (wanted.containsPath(column.getPath().toArray())
          && !ParquetCodecs.isKnown(column.getCodec())) {
        throw new IOException(
            "it is compressed with " + column.getCodec() + "; write it with ZSTD or Snappy");
      }
    }
  }

  @Override
  public long begin() {
    return groups.isEmpty() ? bytes.length() : groups.get(0).position();
  }

  @Override
  public RecordReader<T> from(long position) throws IOException {
    return at(position, 0);
  }

  @Override
  public RecordReader<T> at(long position, long index) throws IOException {
    int group = 0;
    while (group < groups.size() && groups.get(group).position() < position) {
      group++;
    }
    Rows rows = new Rows(group);
    for (long i = 0; i < index; i++) {
      var unused = rows.row();
    }
    return rows;
  }

  @Override
  public long lineOf(long position) {
    return 0;
  }

  private final class Rows implements RecordReader<T> {
    private int group;
    private long index;
    private @Nullable ParquetFileReader file;
    private org.apache.parquet.io.@Nullable RecordReader<@Nullable Object[]> rows;

    Rows(int group) {
      this.group = group;
    }

    @Override
    public long position() {
      return group < groups.size() ? groups.get(group).position() : bytes.length();
    }

    @Override
    public long index() {
      return index;
    }

    @Override
    public T next() throws IOException, BrokenRecordException {
      long number = index + 1;
      long from = position();
      @Nullable Object[] found = row();
      try {
        return mapping.make(found, mapping.fileNames());
      } catch (BrokenRecordException e) {
        throw new BrokenRecordException(
            "row " + number + " of the group at byte " + from + ": " + e.getMessage());
      }
    }

    private @Nullable Object[] row() throws IOException {
      if (group == groups.size()) {
        throw new EOFException("it ends at byte " + bytes.length() + ", too early");
      }
      Group current = groups.get(group);
      @Nullable Object[] row;
      try {
        var from = rows;
        if (from == null) {
          from = rowsOf(current);
          rows = from;
        }
        row = from.read();
      } catch (RuntimeException | EOFException e) {
        throw new IOException("the rows at byte " + current.position() + " are damaged: " + e, e);
      }
      index++;
      if (index == current.rows()) {
        rows = null;
        group++;
        index = 0;
      }
      return row;
    }

    private org.apache.parquet.io.RecordReader<@Nullable Object[]> rowsOf(Group one)
        throws IOException {
      ParquetFileReader open = file;
      if (open == null) {
        open = reader(bytes);
        open.setRequestedSchema(schema);
        file = open;
      }
      return new ColumnIOFactory()
          .getColumnIO(schema, open.getFileMetaData().getSchema())
          .getRecordReader(open.readRowGroup(one.number()), new ParquetRecords(columns));
    }

    @Override
    public void close() throws IOException {
      if (file != null) {
        file.close();
        file = null;
      }
    }
  }
}
