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
import org.apache.avro.Schema;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.io.DatumWriter;
import org.apache.avro.io.Encoder;

/**
 * Files of Avro, with the schema that they carry. Fields are known by the names of the record's
 * components, however they are written; others are left out, and one may be missing whose component
 * is an {@code Optional}. Written files have a field for each component, with a type that others
 * know, and blocks that Snappy has packed. Immutable.
 *
 * @param <T> what a record of Avro becomes
 */
public final class Avro<T extends Record> implements FileFormat<T>, TypedInput<T> {
  private final RecordMapping<T> mapping;

  private Avro(RecordMapping<T> mapping) {
    this.mapping = mapping;
  }

  /**
   * Records with the components of this one.
   *
   * @throws IllegalArgumentException if one is of a type that Avro has not
   */
  public static <T extends Record> Avro<T> of(Class<T> type) {
    return new Avro<>(Mappings.of(type).inColumns(true));
  }

  /** The name of a component's field, where it is quite another. */
  public Avro<T> columnName(String component, String title) {
    return new Avro<>(mapping.columnName(component, title));
  }

  /** How values are written that the file has as text. */
  public Avro<T> spelling(Spelling spelling) {
    return new Avro<>(mapping.spelling(spelling));
  }

  /**
   * How a component of type {@code BigDecimal} is written; if nothing is said, with 18 digits after
   * the point, and 20 before it.
   *
   * @param precision digits in all, at most 38
   * @param scale digits after the point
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
    return EarlierColumns.VERSION + 1;
  }

  @Override
  public WriteFormat<T> ofVersion(int version) {
    return EarlierColumns.orNow(version, mapping.type(), this);
  }

  @Override
  public RecordWriter<T> begin(OutputStream bytes) throws IOException {
    return begin(bytes, DataFileConstants.DEFAULT_SYNC_INTERVAL);
  }

  /**
   * @param blockBytes how long blocks are, before they are packed
   */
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

  /**
   * The former name of {@link #columnName}.
   *
   * @deprecated use {@link #columnName}
   */
  @Deprecated(since = "0.4.0")
  public Avro<T> title(String component, String title) {
    return columnName(component, title);
  }
}
