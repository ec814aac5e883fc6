package io.cairn.formats;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TypedInput;
import io.cairn.api.files.FileFormat;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordWriter;
import io.cairn.api.files.WriteFormat;
import io.cairn.formats.avro.AvroFile;
import io.cairn.formats.avro.AvroOutput;
import io.cairn.formats.legacy.LegacyColumns;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.UnfitValueException;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.io.DatumWriter;
import org.apache.avro.io.Encoder;

/**
 * Reads and writes Avro container files. Each Avro record corresponds to one Java record.
 *
 * <p>A file is read with the schema that it contains. Avro fields are matched to the Java record's
 * components by name, ignoring case, spaces, dashes and underscores. Other fields are skipped. A
 * field may be missing from the file if its component is an {@code Optional}.
 *
 * <p>Written files have one field for each component, with a standard Avro type. They are
 * compressed with Snappy. This class is immutable.
 *
 * @param <T> the record type
 */
public final class Avro<T extends Record> implements FileFormat<T>, TypedInput<T> {
  private final RecordMapping<T> mapping;

  private Avro(RecordMapping<T> mapping) {
    this.mapping = mapping;
  }

  /**
   * Returns the format for records of the given class.
   *
   * @throws IllegalArgumentException if a component has a type that Avro cannot represent
   */
  public static <T extends Record> Avro<T> of(Class<T> type) {
    return new Avro<>(Mappings.of(type).inColumns(true));
  }

  /** Returns a copy in which the given component is read from and written to the given field. */
  public Avro<T> columnName(String component, String columnName) {
    return new Avro<>(mapping.columnName(component, columnName));
  }

  /**
   * Returns a copy that uses the given {@link Spelling} to parse numbers, dates and other values
   * that the file holds as text.
   */
  public Avro<T> spelling(Spelling spelling) {
    return new Avro<>(mapping.spelling(spelling.rules()));
  }

  /**
   * Returns a copy that writes the given {@code BigDecimal} component with this precision and
   * scale. The default is 20 digits before the decimal point and 18 after it.
   *
   * @param precision the total number of digits, at most 38
   * @param scale the number of digits after the decimal point
   */
  public Avro<T> decimal(String component, int precision, int scale) {
    return new Avro<>(mapping.decimal(component, precision, scale));
  }

  @Override
  public Optional<Serializer<T>> recordSerializer() {
    return Optional.of(Serializers.of(mapping.type()));
  }

  @Override
  public RecordFile<T> open(BlobInput bytes) throws IOException {
    return AvroFile.open(bytes, mapping);
  }

  @Override
  public String extension() {
    return "avro";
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
    return begin(bytes, DataFileConstants.DEFAULT_SYNC_INTERVAL);
  }

  /** Begins a file whose blocks hold about {@code blockBytes} bytes before compression. */
  RecordWriter<T> begin(OutputStream bytes, int blockBytes) throws IOException {
    AvroOutput.Column record = AvroOutput.of(mapping);
    DataFileWriter<T> file = new DataFileWriter<>(new Records<>(record.value()));
    file.setCodec(CodecFactory.snappyCodec());
    file.setSyncInterval(blockBytes);
    file.create(record.schema(), bytes);
    return new RecordWriter<>() {
      @Override
      public void write(T record) throws IOException {
        try {
          file.append(record);
        } catch (DataFileWriter.AppendWriteException e) {
          if (e.getCause() instanceof UnfitValueException unfit) {
            throw new IOException(unfit.getMessage(), e);
          }
          throw e;
        }
      }

      @Override
      public void finish() throws IOException {
        file.flush();
      }
    };
  }

  private record Records<T>(AvroOutput.Value record) implements DatumWriter<T> {
    @Override
    public void setSchema(Schema schema) {}

    @Override
    public void write(T value, Encoder out) throws IOException {
      record.write(value, out);
    }
  }
}
