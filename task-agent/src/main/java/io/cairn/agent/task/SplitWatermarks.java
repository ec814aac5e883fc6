package io.cairn.agent.task;

import io.cairn.encoding.format.NewerFormat;
import io.cairn.storage.state.OperatorStateStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The watermarks of a source's splits in a checkpoint. They are a list in the task state, which
 * every task gets, as splits may go to others. An element is version 1 (1 byte), milliseconds (8),
 * and the split's id as length (2) and modified UTF-8.
 */
final class SplitWatermarks {
  private static final byte VERSION = 1;

  private SplitWatermarks() {}

  /** The watermarks of the splits of all tasks, by id. */
  static Map<String, Long> read(OperatorStateStore state) throws IOException {
    Map<String, Long> restored = new HashMap<>();
    List<byte[]> kept = state.getList(OperatorStateNames.PARTS);
    for (byte[] bytes : kept == null ? List.<byte[]>of() : kept) {
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
      byte version = in.readByte();
      NewerFormat.refuse("the time of a source", VERSION, version);
      if (version != VERSION) {
        throw new IOException("the time of a source has version " + version);
      }
      long millis = in.readLong();
      restored.merge(in.readUTF(), millis, Math::min);
    }
    return restored;
  }

  /** One element of the list. */
  static byte[] encode(String id, long watermark) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeByte(VERSION);
    out.writeLong(watermark);
    out.writeUTF(id);
    return bytes.toByteArray();
  }
}
