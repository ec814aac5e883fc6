package io.cairn.formats;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.json.JsonInput;
import io.cairn.formats.json.JsonOutput;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.SpellingRules;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads and writes messages that each consist of one JSON object. */
final class JsonMessage<T extends Record> implements MessageForm<T> {
  private final RecordMapping<T> mapping;
  private final JsonMapper mapper;
  private final JsonInput input;
  private final JsonOutput output;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  JsonMessage(RecordMapping<T> mapping, JsonMapper mapper) {
    this.mapping = mapping;
    this.mapper = mapper;
    this.input = new JsonInput(mapper, SpellingRules.STANDARD);
    this.output = new JsonOutput(mapping.spelling());
  }

  @Override
  public T read(byte[] bytes) throws BrokenRecordException {
    Object found;
    try {
      found = input.parse(json -> json.createParser(bytes), mapping.record());
    } catch (BrokenRecordException e) {
      throw BrokenMessage.summarized(e, "it is not valid JSON");
    }
    if (found instanceof @Nullable Object[] values
        && values.length == mapping.record().components().size()) {
      try {
        return mapping.make(values, mapping.fileNames());
      } catch (BrokenRecordException e) {
        throw BrokenMessage.unfit(e, mapping);
      }
    }
    throw BrokenMessage.because("it is not a JSON object");
  }

  @Override
  public byte[] write(T record) throws IOException {
    bytes.reset();
    try (JsonGenerator out = mapper.createGenerator(bytes)) {
      output.value(record, mapping.record(), out);
    }
    return bytes.toByteArray();
  }
}
