package io.cairn.cli.state.file;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.api.files.RecordWriter;
import java.io.IOException;
import java.io.OutputStream;

/** Writes each row as one line of JSON. */
final class JsonLinesWriter implements RecordWriter<ObjectNode> {
  private final JsonGenerator out;
  private final SerializerProvider provider;

  JsonLinesWriter(OutputStream bytes) throws IOException {
    JsonMapper mapper = new JsonMapper();
    out = mapper.createGenerator(bytes).setRootValueSeparator(null);
    provider = mapper.getSerializerProviderInstance();
  }

  @Override
  public void write(ObjectNode row) throws IOException {
    row.serialize(out, provider);
    out.writeRaw('\n');
  }

  @Override
  public void finish() throws IOException {
    out.flush();
  }
}
