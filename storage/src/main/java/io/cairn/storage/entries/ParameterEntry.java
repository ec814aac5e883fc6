package io.cairn.storage.entries;

import io.cairn.api.ParameterStore.Generation;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.encoding.format.NewerFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One element of the list in which {@code TaskParameters} stores the parameters of a range of key
 * groups. docs/internals/formats.md describes its bytes. Times are in milliseconds since 1970, and
 * are {@link Long#MIN_VALUE} if they are unknown.
 *
 * @param lastWatermark the newest watermark, other than the one that ends the input
 * @param clockMillis the processing time at the snapshot
 * @param states the generations of each state, oldest first
 */
public record ParameterEntry(
    int firstKeyGroup,
    int lastKeyGroup,
    long firstWatermark,
    long lastWatermark,
    long clockMillis,
    SortedMap<String, List<Generation>> states) {
  private static final byte VERSION = 1;

  /** Reads an element. */
  public static ParameterEntry of(byte[] bytes) throws IOException {
    ByteReader in = new ByteReader(bytes, 0, bytes.length);
    byte version = in.readByte();
    NewerFormat.refuse("the parameters of a task", VERSION, version);
    ParameterEntry entry =
        new ParameterEntry(
            in.readUnsignedShort(),
            in.readUnsignedShort(),
            in.readLong(),
            in.readLong(),
            in.readLong(),
            new TreeMap<>());
    for (int states = in.readUnsignedShort(); states > 0; states--) {
      String state = in.readUTF();
      List<Generation> generations = new ArrayList<>();
      for (int left = in.readUnsignedShort(); left > 0; left--) {
        int number = in.readInt();
        Map<String, String> values = new LinkedHashMap<>();
        for (int count = in.readUnsignedByte(); count > 0; count--) {
          values.put(in.readUTF(), in.readUTF());
        }
        generations.add(new Generation(number, values, in.readLong(), in.readLong()));
      }
      entry.states.put(state, List.copyOf(generations));
    }
    if (version != VERSION || in.remaining() > 0) {
      throw new IOException("the stored parameters are malformed (" + bytes.length + " bytes)");
    }
    return entry;
  }

  public byte[] bytes() throws IOException {
    ByteWriter out = new ByteWriter();
    out.writeByte(VERSION);
    out.writeShort(firstKeyGroup);
    out.writeShort(lastKeyGroup);
    out.writeLong(firstWatermark);
    out.writeLong(lastWatermark);
    out.writeLong(clockMillis);
    out.writeShort(states.size());
    for (Map.Entry<String, List<Generation>> state : states.entrySet()) {
      out.writeUTF(state.getKey());
      out.writeShort(state.getValue().size());
      for (Generation generation : state.getValue()) {
        out.writeInt(generation.number());
        out.writeByte(generation.values().size());
        for (Map.Entry<String, String> value : generation.values().entrySet()) {
          out.writeUTF(value.getKey());
          out.writeUTF(value.getValue());
        }
        out.writeLong(generation.endedMillis());
        out.writeLong(generation.endedClockMillis());
      }
    }
    return out.copy();
  }

  /** Returns whether this element describes a key group. */
  public boolean covers(int keyGroup) {
    return firstKeyGroup <= keyGroup && keyGroup <= lastKeyGroup;
  }
}
