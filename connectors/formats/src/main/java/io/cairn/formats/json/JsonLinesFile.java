package io.cairn.formats.json;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.SpellingRules;
import io.cairn.formats.text.RecordStart;
import io.cairn.formats.text.Syntax;
import io.cairn.formats.text.TextEncoding;
import io.cairn.formats.text.TextReader;
import io.cairn.formats.text.TextRecords;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A JSON Lines file that is open for reading. Each line holds one JSON object. */
public record JsonLinesFile<T extends Record>(
    BlobInput bytes, TextEncoding form, RecordMapping<T> mapping, JsonInput input)
    implements RecordFile<T> {

  /**
   * Opens an uncompressed file. The field names of its first objects are compared with the
   * components of the Java record, to detect a misspelled component name.
   */
  public static <T extends Record> JsonLinesFile<T> open(
      BlobInput bytes, RecordMapping<T> mapping, JsonMapper mapper) throws IOException {
    TextEncoding form = TextEncoding.of(bytes, null);
    JsonInput input = new JsonInput(mapper, SpellingRules.STANDARD);
    input.names(mapping.record(), mapping.fileNames());
    JsonLinesFile<T> file = new JsonLinesFile<>(bytes, form, mapping, input);
    new FieldNameCheck(mapping, mapper)
        .check(new TextRecords(bytes, form, file.syntax(), form.begin()));
    return file;
  }

  @Override
  public long begin() {
    return form.begin();
  }

  private Syntax syntax() {
    return Syntax.lines(form.lineEnd());
  }

  @Override
  public RecordReader<T> from(long offset) throws IOException {
    return at(RecordStart.atOrAfter(bytes, form, syntax(), begin(), offset), 0);
  }

  @Override
  public RecordReader<T> at(long offset, long index) throws IOException {
    return new TextReader<>(new TextRecords(bytes, form, syntax(), offset), this::parse);
  }

  private @Nullable T parse(String text) throws BrokenRecordException {
    if (text.isBlank()) {
      return null;
    }
    if (input.parse(json -> json.createParser(text), mapping.record())
            instanceof @Nullable Object[] values
        && values.length == mapping.record().components().size()) {
      return mapping.make(values, mapping.fileNames());
    }
    throw new BrokenRecordException("it is not a JSON object");
  }

  @Override
  public long lineOf(long offset) throws IOException {
    return TextReader.lineOf(bytes, form, offset);
  }
}
