package io.cairn.encoding.migration;

import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import java.io.IOException;

/** Reads one value in one schema, and writes it in another. */
interface Converter {
  void convert(ByteReader in, ByteWriter out) throws IOException;

  /** Converts a value that must fill all that is left of the input. */
  default byte[] convertAll(ByteReader in) throws IOException {
    ByteWriter out = new ByteWriter();
    convert(in, out);
    if (in.remaining() > 0) {
      throw new IOException(in.remaining() + " bytes are left after a value of an earlier schema");
    }
    return out.copy();
  }

  default byte[] convertAll(byte[] value) throws IOException {
    return convertAll(new ByteReader(value, 0, value.length));
  }
}
