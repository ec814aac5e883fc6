package io.cairn.agent.tap;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.agent.OneLine;
import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.protocol.v1.TapSample;
import io.cairn.statereader.values.ValueCodec;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.util.Optional;

/**
 * What is kept of a sampled record, so that its task can continue while the record is described. If
 * possible, that is the serialized record, and otherwise its text.
 *
 * <p>The methods call the job's code. They never throw, but they may hang.
 */
@FunctionalInterface
interface RecordCopy {
  /** The most characters of a sample. Longer JSON or text is cut. */
  int MAX_CHARS = 4_096;

  /** The most bytes of a serialized record. Describing it then needs a few megabytes at most. */
  int MAX_BYTES = 256 << 10;

  /** Sets the content of the sample. This method does not touch the original record. */
  void describe(TapSample.Builder sample);

  /** Copies a record, which must not change meanwhile. */
  static <T> RecordCopy of(T record, Optional<Serializer<T>> serializer) {
    if (serializer.isPresent()) {
      BoundedBytes bytes = new BoundedBytes();
      try {
        serializer.get().write(record, new DataOutputStream(bytes));
        if (!bytes.overflowed) {
          return sample -> decode(bytes.toByteArray(), serializer.get(), sample);
        }
      } catch (Throwable e) {
        // User code may throw anything. The record may still have a text.
      }
      if (bytes.overflowed) {
        return sample -> sample.setTrouble("it has more than " + (MAX_BYTES >> 10) + " KiB");
      }
    }
    try {
      String text = String.valueOf(String.valueOf(record)); // toString may return null.
      return sample -> text(text, sample);
    } catch (Throwable e) {
      return sample -> sample.setTrouble("its toString threw " + OneLine.of(e));
    }
  }

  private static <T> void decode(byte[] bytes, Serializer<T> serializer, TapSample.Builder sample) {
    try {
      ValueCodec codec = ValueCodec.of(serializer.schema());
      Optional<String> json =
          codec.hasOpaqueParts() ? Optional.empty() : codec.decode(bytes).map(JsonNode::toString);
      if (json.isEmpty()) {
        T copy = serializer.read(new ByteReader(bytes, 0, bytes.length));
        of(copy, Optional.empty()).describe(sample);
      } else if (json.get().length() > MAX_CHARS) {
        text(json.get(), sample);
      } else {
        sample.setJson(json.get());
      }
    } catch (Throwable e) { // User code may throw anything.
      sample.setTrouble("its serializer threw " + OneLine.of(e));
    }
  }

  private static void text(String text, TapSample.Builder sample) {
    if (text.length() <= MAX_CHARS) {
      sample.setText(text);
      return;
    }
    int end = Character.isHighSurrogate(text.charAt(MAX_CHARS - 1)) ? MAX_CHARS - 1 : MAX_CHARS;
    sample.setText(text.substring(0, end)).setCut(true);
  }

  /** Collects bytes, and stops the serializer that writes too many. */
  final class BoundedBytes extends ByteArrayOutputStream {
    private boolean overflowed;

    @Override
    public synchronized void write(int value) {
      reserve(1);
      super.write(value);
    }

    @Override
    public synchronized void write(byte[] from, int offset, int length) {
      reserve(length);
      super.write(from, offset, length);
    }

    private void reserve(int more) {
      if (more > MAX_BYTES - count) {
        overflowed = true;
        throw new IllegalStateException("the record is too large for a tap");
      }
    }
  }
}
