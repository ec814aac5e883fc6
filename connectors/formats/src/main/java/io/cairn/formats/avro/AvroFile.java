package io.cairn.formats.avro;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.formats.binary.UnreadableFile;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.UnfitValueException;
import io.cairn.storage.blob.BlobInput;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.file.DataFileReader;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.jspecify.annotations.Nullable;

/**
 * An Avro file that is open for reading. Its records are stored in Avro blocks, and a sync marker
 * precedes each block. A record is addressed by a position and an index: the byte position of its
 * block's sync marker, and the record's index within the block.
 *
 * @param decoder reads the field values of one record
 * @param begin the position of the first sync marker, which ends the header
 */
public record AvroFile<T extends Record>(
    BlobInput bytes, RecordMapping<T> mapping, AvroInput.Value decoder, long begin)
    implements RecordFile<T> {

  public static <T extends Record> AvroFile<T> open(BlobInput bytes, RecordMapping<T> mapping)
      throws IOException {
    Header header = header(bytes);
    try {
      AvroInput.Value decoder =
          new AvroInput(mapping.columnNames()).record(header.schema, mapping.record());
      return new AvroFile<>(bytes, mapping, decoder, header.end);
    } catch (UnfitValueException e) {
      throw new IOException("it" + e.getMessage(), e);
    }
  }

  private record Header(Schema schema, long end) {}

  private static Header header(BlobInput bytes) throws IOException {
    Header header;
    try (DataFileReader<Object> file = blocks(bytes)) {
      header = new Header(file.getSchema(), file.previousSync() - DataFileConstants.SYNC_SIZE);
    } catch (AvroRuntimeException | IOException e) {
      throw new IOException(UnreadableFile.refusal(bytes, "Avro", "Obj\u0001", e), e);
    }
    if (header.schema.getType() != Schema.Type.RECORD) {
      throw new IOException("its schema is not a record, but " + header.schema);
    }
    return header;
  }

  /** Returns the schema of the file's records. */
  public static Schema schemaOf(BlobInput bytes) throws IOException {
    return header(bytes).schema;
  }

  private static DataFileReader<Object> blocks(BlobInput bytes) throws IOException {
    return new DataFileReader<>(new AvroBytes(bytes), new GenericDatumReader<>());
  }

  @Override
  public RecordReader<T> from(long offset) throws IOException {
    return at(offset, 0);
  }

  /**
   * Opens a reader. The library searches for the next sync marker, starting at the given offset.
   */
  @Override
  public RecordReader<T> at(long offset, long index) throws IOException {
    DataFileReader<Object> blocks = blocks(bytes);
    blocks.sync(offset);
    Records records = new Records(blocks);
    for (long i = 0; i < index; i++) {
      var unused = records.next(decoder);
    }
    return records;
  }

  @Override
  public long lineOf(long offset) {
    return 0;
  }

  private final class Records implements RecordReader<T> {
    private final DataFileReader<Object> blocks;
    private long offset;
    private long index;
    private long count;
    private @Nullable BinaryDecoder block;

    Records(DataFileReader<Object> blocks) throws IOException {
      this.blocks = blocks;
      nextBlock();
    }

    private void nextBlock() throws IOException {
      index = 0;
      try {
        offset = blocks.previousSync() - DataFileConstants.SYNC_SIZE;
        if (!blocks.hasNext()) {
          // The library treats an incomplete block as the end of the file.
          if (blocks.previousSync() < bytes.length()) {
            throw new IOException("it ends too early: its last block is incomplete");
          }
          offset = bytes.length();
          block = null;
          return;
        }
        count = blocks.getBlockCount();
        ByteBuffer content = blocks.nextBlock();
        block =
            DecoderFactory.get()
                .binaryDecoder(
                    content.array(),
                    content.arrayOffset() + content.position(),
                    content.remaining(),
                    block);
      } catch (AvroRuntimeException e) {
        throw new IOException("the block at byte " + offset + " is damaged: " + e.getMessage(), e);
      }
    }

    @Override
    public long position() {
      return offset;
    }

    @Override
    public long index() {
      return index;
    }

    @Override
    public T next() throws IOException, BrokenRecordException {
      long number = index + 1;
      long from = offset;
      @Nullable Object[] found = next(decoder);
      try {
        return mapping.make(found, mapping.fileNames());
      } catch (BrokenRecordException e) {
        throw new BrokenRecordException(
            "record " + number + " of the block at byte " + from + ": " + e.getMessage());
      }
    }

    private @Nullable Object[] next(AvroInput.Value decoder) throws IOException {
      BinaryDecoder from = block;
      if (from == null) {
        throw new EOFException("it ends at byte " + bytes.length() + ", too early");
      }
      Object found;
      try {
        found = decoder.read(from);
      } catch (RuntimeException | EOFException e) {
        throw new IOException(
            "record " + (index + 1) + " of the block at byte " + offset + " is damaged: " + e, e);
      }
      index++;
      if (index == count) {
        nextBlock();
      }
      return found instanceof @Nullable Object[] record ? record : new Object[0];
    }

    @Override
    public void close() throws IOException {
      blocks.close();
    }
  }
}
