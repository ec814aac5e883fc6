package io.cairn.statereader.values;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import java.io.IOException;

/** Converts the values of one schema from bytes to JSON and back. */
record Form(Shape shape, Decoder decoder, Encoder encoder) {
  /** Reads one value. */
  interface Decoder {
    JsonNode read(ByteReader in) throws IOException;
  }

  /** Writes one value, or throws a {@link BadValueException}. */
  interface Encoder {
    void write(JsonNode value, ByteWriter out) throws IOException;
  }

  JsonNode read(ByteReader in) throws IOException {
    return decoder.read(in);
  }

  /** Reads a value that must fill the whole array. */
  JsonNode readAll(byte[] bytes) throws IOException {
    ByteReader in = new ByteReader(bytes, 0, bytes.length);
    JsonNode value = read(in);
    if (in.remaining() > 0) {
      throw new IOException(in.remaining() + " bytes are left after the value");
    }
    return value;
  }

  void write(JsonNode value, ByteWriter out) throws IOException {
    encoder.write(value, out);
  }

  /** Writes the field of an object, and names the field if its value is bad. */
  void writeField(JsonNode object, String field, ByteWriter out) throws IOException {
    try {
      write(object.path(field), out);
    } catch (BadValueException e) {
      throw e.within(field);
    }
  }

  byte[] bytesOf(JsonNode value) throws IOException {
    ByteWriter out = new ByteWriter();
    write(value, out);
    return out.copy();
  }
}
