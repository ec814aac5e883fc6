package io.cairn.formats;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TypedInput;
import io.cairn.api.files.CompressedFile;
import io.cairn.api.files.FileFormat;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordWriter;
import io.cairn.formats.json.JacksonMappers;
import io.cairn.formats.json.JsonLinesFile;
import io.cairn.formats.json.JsonOutput;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.UnfitValueException;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/**
 * Reads and writes files with one JSON object per line. Each object corresponds to one Java record.
 * Input files may be compressed with gzip or zstd.
 *
 * <p>Fields are matched to the record's components by name, ignoring case, spaces, dashes and
 * underscores. Other fields are skipped. A missing field is read as null. The exception is a field
 * whose component is a primitive or is {@link Required}: if it is missing, the record is reported
 * as broken.
 *
 * <p>To catch misspelled component names, the reader checks the first objects of each file. It
 * refuses the file if those objects have none of the expected fields. It also refuses the file if
 * an expected field is missing and another field has nearly the same name. This class is immutable.
 *
 * @param <T> the record type
 */
public final class JsonLines<T extends Record> implements FileFormat<T>, TypedInput<T> {
  private final RecordMapping<T> mapping;
  private final JsonMapper mapper;

  private JsonLines(RecordMapping<T> mapping, JsonMapper mapper) {
    this.mapping = mapping;
    this.mapper = mapper;
  }

  /** Returns the format for records of the given class. */
  public static <T extends Record> JsonLines<T> of(Class<T> type) {
    return new JsonLines<>(Mappings.of(type), JacksonMappers.json());
  }

  /** Returns a copy in which the given component is read from and written to the given field. */
  public JsonLines<T> columnName(String component, String columnName) {
    return new JsonLines<>(mapping.columnName(component, columnName), mapper);
  }

  /**
   * Returns a copy that uses the given notation for dates and other values that the file holds as
   * JSON strings.
   */
  public JsonLines<T> spelling(Spelling spelling) {
    return new JsonLines<>(mapping.spelling(spelling.rules()), mapper);
  }

  @Override
  public Optional<Serializer<T>> recordSerializer() {
    return Optional.of(Serializers.of(mapping.type()));
  }

  @Override
  public RecordFile<T> open(BlobInput bytes) throws IOException {
    return CompressedFile.open(bytes, text -> JsonLinesFile.open(text, mapping, mapper));
  }

  @Override
  public String extension() {
    return "jsonl";
  }

  @Override
  public RecordWriter<T> begin(OutputStream bytes) throws IOException {
    JsonGenerator out = mapper.createGenerator(bytes);
    out.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
    out.disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM);
    out.setRootValueSeparator(null);
    JsonOutput output = new JsonOutput(mapping.spelling());
    output.names(mapping.record(), mapping.fileNames());
    return new RecordWriter<>() {
      @Override
      public void write(T record) throws IOException {
        try {
          output.value(record, mapping.record(), out);
        } catch (UnfitValueException e) {
          throw new IOException(e.getMessage(), e);
        }
        out.writeRaw('\n');
      }

      @Override
      public void finish() throws IOException {
        out.flush();
      }
    };
  }
}
