package io.cairn.formats;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.avro.AvroInput;
import io.cairn.formats.avro.AvroOutput;
import io.cairn.formats.avro.MessageDecoder;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.UnfitValueException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes single Avro records in binary encoding, without a header. Records are read with
 * the schema that is passed to the constructor. They are written with the schema that is derived
 * from their Java class.
 */
final class AvroMessage<T extends Record> implements MessageForm<T> {
  private final RecordMapping<T> mapping;
  private final AvroInput.Value decoder;
  private final AvroOutput.Column column;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final MessageDecoder in = new MessageDecoder();
  private @Nullable BinaryEncoder encoder;

  AvroMessage(RecordMapping<T> mapping, Schema written) {
    this.mapping = mapping;
    this.column = AvroOutput.of(mapping);
    try {
      this.decoder = new AvroInput(mapping.columnNames()).record(written, mapping.record());
    } catch (UnfitValueException e) {
      throw new IllegalArgumentException(
          "the schema of " + written.getFullName() + e.getMessage(), e);
    }
  }

  @Override
  public T read(byte[] from) throws IOException, BrokenRecordException {
    return read(from, 0);
  }

  /** Reads a record that starts at the offset {@code begin}. */
  T read(byte[] from, int begin) throws IOException, BrokenRecordException {
    in.begin(from, begin);
    Object found;
    try {
      found = decoder.read(in);
      if (!in.isEnd()) {
        throw BrokenMessage.because(
            "bytes follow the end of the record, so its schema is different");
      }
    } catch (IOException | AvroRuntimeException | IndexOutOfBoundsException e) {
      String reason = "it is not a record of this schema";
      throw BrokenMessage.summarized(
          new BrokenRecordException(reason + ": " + e.getMessage()), reason);
    }
    try {
      return mapping.make(
          found instanceof @Nullable Object[] record ? record : new Object[0], mapping.fileNames());
    } catch (BrokenRecordException e) {
      throw BrokenMessage.unfit(e, mapping);
    }
  }

  @Override
  public byte[] write(T record) throws IOException {
    return write(record, new byte[0]);
  }

  /** Returns the given header followed by the encoded record. */
  byte[] write(T record, byte[] header) throws IOException {
    bytes.reset();
    bytes.writeBytes(header);
    BinaryEncoder out = EncoderFactory.get().binaryEncoder(bytes, encoder);
    encoder = out;
    column.value().write(record, out);
    out.flush();
    return bytes.toByteArray();
  }
}
