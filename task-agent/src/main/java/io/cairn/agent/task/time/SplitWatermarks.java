package io.cairn.agent.task.time;

import io.cairn.encoding.format.NewerFormat;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Serializes the watermarks of a source's splits for checkpoints. They are stored as a list in the
 * operator state. Every task restores the lists of all tasks, because a split may move to another
 * task.
 *
 * <p>Each element of the list consists of the version (1 byte, value 1), the watermark in
 * milliseconds (8 bytes), and the split's id. The id is encoded as its length (2 bytes), followed
 * by its text in modified UTF-8.
 */
public final class SplitWatermarks {
  private static final byte VERSION = 1;

  private SplitWatermarks() {}

  /**
   * Returns the restored watermark of every split, keyed by split id. The result includes the
   * splits of other tasks.
   */
  public static Map<String, Long> read(OperatorStateStore state) throws IOException {
    Map<String, Long> restored = new HashMap<>();
    List<byte[]> kept = state.getList(OperatorStateNames.SPLIT_WATERMARKS);
    for (byte[] bytes : kept == null ? List.<byte[]>of() : kept) {
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
      byte version = in.readByte();
      NewerFormat.refuse("the watermark of a split", VERSION, version);
      if (version != VERSION) {
        throw new IOException("the stored watermark of a split has the unknown version " + version);
      }
      long millis = in.readLong();
      restored.merge(in.readUTF(), millis, Math::min);
    }
    return restored;
  }

  /** Serializes one element of the list. */
  public static byte[] encode(String id, long watermark) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeByte(VERSION);
    out.writeLong(watermark);
    out.writeUTF(id);
    return bytes.toByteArray();
  }
}
