package io.cairn.formats.legacy;

import io.cairn.api.files.RecordWriter;
import io.cairn.api.files.WriteFormat;
import io.cairn.formats.parquet.ParquetBytes;
import io.cairn.formats.parquet.ParquetRows;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.parquet.avro.AvroParquetWriter;
import org.apache.parquet.avro.AvroWriteSupport;
import org.apache.parquet.conf.ParquetConfiguration;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;

/**
 * Writes Avro and Parquet files with the schema of release 0.2.0, using the same library as that
 * release. The columns are in alphabetical order, and times are plain numbers. A job that was
 * started on 0.2.0 keeps writing such files, so that all files in its directory have one schema.
 *
 * @param extension {@code avro} or {@code parquet}
 */
public record LegacyColumns<T extends Record>(LegacySchema type, String extension)
    implements WriteFormat<T> {

  /** The format version that stands for this schema. */
  public static final int VERSION = 1;

  /**
   * Chooses the format that writes files of the given version. The legacy format is returned if the
   * version is at most {@link #VERSION} and release 0.2.0 supports all types in the record class.
   * Otherwise {@code present}, the current format, is returned.
   */
  public static <T extends Record> WriteFormat<T> orCurrent(
      int version, Class<T> type, WriteFormat<T> present) {
    if (version > VERSION) {
      return present;
    }
    try {
      return new LegacyColumns<>(LegacySchema.of(type), present.extension());
    } catch (IllegalArgumentException e) {
      return present; // A newer version of the job uses types that 0.2.0 could not write.
    }
  }

  @Override
  public RecordWriter<T> begin(OutputStream bytes) throws IOException {
    return extension.equals("avro") ? avro(bytes) : parquet(bytes);
  }

  private RecordWriter<T> avro(OutputStream bytes) throws IOException {
    DataFileWriter<Object> file = new DataFileWriter<>(new GenericDatumWriter<>());
    file.setCodec(CodecFactory.snappyCodec());
    file.create(type.schema(), bytes);
    return new RecordWriter<>() {
      @Override
      public void write(T record) throws IOException {
        file.appendEncoded(ByteBuffer.wrap(type.writer().writeValueAsBytes(record)));
      }

      @Override
      public void finish() throws IOException {
        file.flush();
      }
    };
  }

  private RecordWriter<T> parquet(OutputStream bytes) throws IOException {
    ParquetConfiguration lists = new PlainParquetConfiguration();
    lists.setBoolean(AvroWriteSupport.WRITE_OLD_LIST_STRUCTURE, false);
    ParquetWriter<GenericRecord> rows =
        AvroParquetWriter.<GenericRecord>builder(new ParquetBytes.Out(bytes))
            .withSchema(type.schema())
            .withDataModel(GenericData.get())
            .withConf(lists)
            .withCompressionCodec(CompressionCodecName.SNAPPY)
            .withRowGroupSize(ParquetRows.GROUP_BYTES)
            .build();
    GenericDatumReader<GenericRecord> generic = new GenericDatumReader<>(type.schema());
    return new RecordWriter<>() {
      @Override
      public void write(T record) throws IOException {
        byte[] encoded = type.writer().writeValueAsBytes(record);
        rows.write(generic.read(null, DecoderFactory.get().binaryDecoder(encoded, null)));
      }

      @Override
      public void finish() throws IOException {
        rows.close();
      }
    };
  }
}
