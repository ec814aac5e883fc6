package io.cairn.api.outbox;

import io.cairn.api.Serializer;
import io.cairn.encoding.octets.OctetWriter;
import java.io.IOException;

/** Collects records: each is its length (4 bytes, big-endian) and its octets. Of one thread. */
final class BlockWriter<R> {
  private final Serializer<R> form;
  private final OctetWriter octets = new OctetWriter();
  private int records;

  BlockWriter(Serializer<R> form) {
    this.form = form;
  }

  void add(R record) throws IOException {
    int begin = octets.length();
    octets.writeInt(0);
    form.write(record, octets);
    octets.setInt(begin, octets.length() - begin - Integer.BYTES);
    records++;
  }

  int records() {
    return records;
  }

  int length() {
    return octets.length();
  }

  boolean isEmpty() {
    return octets.length() == 0;
  }

  /** The block, and begins the next. */
  byte[] take() {
    byte[] block = octets.copy();
    octets.clear();
    records = 0;
    return block;
  }
}
