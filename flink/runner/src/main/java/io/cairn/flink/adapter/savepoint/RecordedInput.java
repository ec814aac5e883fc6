package io.cairn.flink.adapter.savepoint;

import java.io.IOException;
import java.io.InputStream;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.core.memory.DataInputView;
import org.apache.flink.core.memory.DataInputViewStreamWrapper;
import org.apache.flink.core.memory.DataOutputSerializer;

/**
 * Splits a stream of serialized objects, by recording the bytes that their serializers read.
 *
 * <p>Serializing an object again would not give the same bytes. A serializer that is restored from
 * a snapshot must read the old format, but may write a newer one, as Avro's does.
 */
final class RecordedInput {
  private static final int USUAL_BYTES = 1 << 10;

  private final DataOutputSerializer recorded = new DataOutputSerializer(USUAL_BYTES);
  private final DataInputView view = new DataInputViewStreamWrapper(new Recorder());
  private InputStream source = InputStream.nullInputStream();

  /** Continues with another stream. */
  void readFrom(InputStream next) {
    source = next;
  }

  /** Reads an unsigned number of two bytes. */
  int readIndex() throws IOException {
    recorded.clear();
    return view.readUnsignedShort();
  }

  /** Reads a number of four bytes, which must not be negative. */
  int readCount() throws IOException {
    recorded.clear();
    int count = view.readInt();
    if (count < 0) {
      throw new IOException("the file is damaged: it has a count of " + count);
    }
    return count;
  }

  /** Returns the bytes of the next object. */
  byte[] bytesOf(TypeSerializer<?> serializer) throws IOException {
    recorded.clear();
    var unused = serializer.deserialize(view);
    return recorded.getCopyOfBuffer();
  }

  /** Returns the byte that says whether the next object is null, and the bytes of that object. */
  byte[] bytesOfNullable(TypeSerializer<?> serializer) throws IOException {
    recorded.clear();
    if (!view.readBoolean()) {
      var unused = serializer.deserialize(view);
    }
    return recorded.getCopyOfBuffer();
  }

  /** The inherited {@code skip} reads, so skipped bytes are recorded too. */
  private final class Recorder extends InputStream {
    @Override
    public int read() throws IOException {
      int next = source.read();
      if (next >= 0) {
        recorded.write(next);
      }
      return next;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      // Some serializers do not expect a read to end early, as it does at the end of a buffer.
      int count = source.readNBytes(bytes, offset, length);
      recorded.write(bytes, offset, count);
      return count == 0 && length > 0 ? -1 : count;
    }
  }
}
