package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The value of an entry as a file gives it. {@link CellReader#resolve} compares it with the stored
 * value, and yields the bytes to store.
 *
 * @param bytes the serialized value, or null if the file gives only some of its fields
 * @param json the cell as JSON if its meaning depends on the stored value, and otherwise empty
 * @param exact whether the file gave the bytes themselves
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared for equality.
public record GivenValue(byte @Nullable [] bytes, String json, boolean exact) {
  static GivenValue exactly(byte[] bytes) {
    return new GivenValue(bytes, "", true);
  }

  static GivenValue pending(byte @Nullable [] bytes, JsonNode cell) {
    return new GivenValue(bytes, cell.toString(), false);
  }

  /** Returns whether the file gives only some of the value's fields. */
  public boolean isPartial() {
    return bytes == null;
  }

  /** Returns {@code room} free bytes, followed by this value. */
  public byte[] pack(int room) {
    byte[] text = json.getBytes(StandardCharsets.UTF_8);
    byte[] content = bytes == null ? new byte[0] : bytes;
    return ByteBuffer.allocate(room + 1 + Integer.BYTES + content.length + text.length)
        .position(room)
        .put((byte) (exact ? 1 : 0))
        .putInt(bytes == null ? -1 : content.length)
        .put(content)
        .put(text)
        .array();
  }

  /** Reads a value that {@link #pack} has written, and that reaches to the end of the buffer. */
  public static GivenValue unpack(ByteBuffer in) {
    boolean exact = in.get() != 0;
    int length = in.getInt();
    byte[] content = new byte[Math.max(0, length)];
    in.get(content);
    String json = StandardCharsets.UTF_8.decode(in).toString();
    return new GivenValue(length < 0 ? null : content, json, exact);
  }
}
