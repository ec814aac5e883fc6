package io.cairn.flink.adapter.savepoint;

import io.cairn.flink.adapter.state.KeyedStateReader;
import io.cairn.flink.adapter.state.KeyedStateWriter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Objects;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.runtime.state.CheckpointStateOutputStream;
import org.apache.flink.runtime.state.KeyGroupRangeOffsets;
import org.apache.flink.runtime.state.KeyGroupsSavepointStateHandle;
import org.apache.flink.runtime.state.KeyGroupsStateHandle;
import org.apache.flink.runtime.state.KeyValueStateIterator;
import org.apache.flink.runtime.state.KeyedBackendSerializationProxy;
import org.apache.flink.runtime.state.SnappyStreamCompressionDecorator;

/**
 * Copies keyed state and timers between a task's key-value tables and a file of a canonical
 * savepoint. It holds one entry in memory at a time, and deserializes no value.
 *
 * <pre>
 * file  = version (4 bytes), compressed (1), key serializer, count (2), state..., group...
 * group = run..., 0xFFFF
 * run   = index of a state (2), entry...
 * entry = length (4), key, length (4), value
 * </pre>
 *
 * <p>The highest bit of a key is set in the last entry of a run. The savepoint's metadata has the
 * offset of each key group, or 0 for an empty one. Each key group is compressed by itself.
 *
 * <p>Flink's classes for this format are not used. Flink's reader does not buffer its input, and
 * Flink's writer needs the job's serializers.
 */
public final class KeyedStateFile {
  private static final int VERSION = 6;
  private static final int END_OF_GROUP = 0xFFFF;
  private static final int END_OF_RUN = 0x80;
  private static final int BUFFER_BYTES = 64 << 10;

  private KeyedStateFile() {}

  /** Copies the key groups of a handle into the tables of an operator. */
  static void read(KeyGroupsStateHandle handle, KeyedTarget target) throws IOException {
    KeyedBackendSerializationProxy<?> header = KeyedTarget.readHeader(handle, target.loader());
    List<KeyedStateWriter.Entries> states = target.declare(header);
    try (FSDataInputStream file = handle.openInputStream()) {
      for (int group : handle.getKeyGroupRange()) {
        long offset = handle.getOffsetForKeyGroup(group);
        if (offset == 0) {
          continue;
        }
        file.seek(offset);
        InputStream bytes = new BufferedInputStream(file, BUFFER_BYTES);
        if (header.isUsingKeyGroupCompression()) {
          // Closing this stream frees its buffers, but does not close the file.
          try (InputStream plain =
              SnappyStreamCompressionDecorator.INSTANCE.decorateWithCompression(bytes)) {
            readGroup(new DataInputStream(plain), states, Integer.MAX_VALUE);
          }
        } else {
          readGroup(new DataInputStream(bytes), states, handle.getStateSize());
        }
      }
    }
  }

  private static void readGroup(
      DataInputStream in, List<KeyedStateWriter.Entries> states, long maxLength)
      throws IOException {
    for (int state; (state = in.readUnsignedShort()) != END_OF_GROUP; ) {
      if (state >= states.size()) {
        throw new IOException("the file is damaged: it names a state that it does not have");
      }
      boolean isLast = false;
      while (!isLast) {
        checkInterrupt();
        byte[] key = readBytes(in, 1, maxLength);
        isLast = (key[0] & END_OF_RUN) != 0;
        key[0] = (byte) (key[0] & ~END_OF_RUN);
        states.get(state).add(key, readBytes(in, 0, maxLength));
      }
    }
  }

  private static byte[] readBytes(DataInputStream in, int minLength, long maxLength)
      throws IOException {
    int length = in.readInt();
    if (length < minLength || length > maxLength) {
      throw new IOException("the file is damaged: it has an entry of " + length + " bytes");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }

  /** Writes all keyed state that an operator has in one task, and closes the file. */
  public static KeyGroupsSavepointStateHandle write(
      KeyedStateReader source, CheckpointStateOutputStream file) throws IOException {
    DataOutputStream out = new DataOutputStream(file);
    out.writeInt(VERSION);
    out.writeBoolean(false);
    out.write(source.rawKeySerializer());
    List<byte[]> states = source.rawStates();
    out.writeShort(states.size());
    for (byte[] state : states) {
      out.write(state);
    }
    KeyGroupRangeOffsets offsets = new KeyGroupRangeOffsets(source.keyGroupRange());
    try (KeyValueStateIterator entries = source.entries()) {
      while (entries.isValid()) {
        int group = entries.keyGroup();
        offsets.setKeyGroupOffset(group, file.getPos());
        while (entries.isValid() && entries.keyGroup() == group) {
          writeRun(entries, out);
        }
        out.writeShort(END_OF_GROUP);
      }
    }
    return new KeyGroupsSavepointStateHandle(
        offsets, Objects.requireNonNull(file.closeAndGetHandle()));
  }

  private static void writeRun(KeyValueStateIterator entries, DataOutputStream out)
      throws IOException {
    int group = entries.keyGroup();
    int state = entries.kvStateId();
    out.writeShort(state);
    boolean isLast = false;
    while (!isLast) {
      checkInterrupt();
      byte[] key = entries.key();
      byte[] value = entries.value();
      entries.next();
      isLast = !entries.isValid() || entries.keyGroup() != group || entries.kvStateId() != state;
      out.writeInt(key.length);
      out.writeByte(isLast ? key[0] | END_OF_RUN : key[0]);
      out.write(key, 1, key.length - 1);
      out.writeInt(value.length);
      out.write(value);
    }
  }

  static void checkInterrupt() throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("interrupted while copying keyed state");
    }
  }
}
