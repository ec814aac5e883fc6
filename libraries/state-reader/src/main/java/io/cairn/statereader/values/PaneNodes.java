package io.cairn.statereader.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.encoding.bytes.DeclaredBytes;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads and writes the nodes of a window's pane tree, whose format docs/internals/formats.md
 * describes.
 */
public final class PaneNodes {
  /** The number of slots in a node. */
  public static final int SLOTS = 4;

  private static final int SUMMARIZED = 1 << SLOTS;
  private static final int LONG_VALUE = 255;
  private static final List<String> NODE = List.of("summarized", "slots");
  private static final List<String> SLOT = List.of("slot", "value", "bytes");

  private PaneNodes() {}

  /** Returns the content of each used slot of a node. A slot may be used and have no content. */
  public static SortedMap<Integer, Optional<byte[]>> slots(byte[] node) throws IOException {
    ByteReader in = new ByteReader(node, 0, node.length);
    return slots(in.readUnsignedByte(), in);
  }

  private static SortedMap<Integer, Optional<byte[]>> slots(int flags, ByteReader in)
      throws IOException {
    SortedMap<Integer, Optional<byte[]>> slots = new TreeMap<>();
    for (int slot = 0; slot < SLOTS; slot++) {
      if ((flags & 1 << slot) != 0) {
        int length = in.readUnsignedByte();
        slots.put(
            slot,
            length == 0
                ? Optional.empty()
                : Optional.of(
                    DeclaredBytes.read(in, length == LONG_VALUE ? in.readInt() : length - 1)));
      }
    }
    return slots;
  }

  /** Returns the form of a node. What is no accumulator, such as the header, is shown as bytes. */
  static Form form(Form accumulator) {
    Shape slot =
        Composites.struct(SLOT, List.of(Scalars.of("int"), accumulator, Scalars.of("bytes")));
    Map<String, Shape> fields = new LinkedHashMap<>();
    fields.put("summarized", Shape.Scalar.BOOLEAN);
    fields.put("slots", new Shape.ListOf(slot));
    return new Form(
        new Shape.Struct(fields),
        in -> read(accumulator, in),
        (value, out) -> write(accumulator, JsonText.fields(value, NODE), out));
  }

  private static JsonNode read(Form accumulator, ByteReader in) throws IOException {
    int flags = in.readUnsignedByte();
    ObjectNode node = JsonNodeFactory.instance.objectNode();
    ArrayNode slots = node.put("summarized", (flags & SUMMARIZED) != 0).putArray("slots");
    for (Map.Entry<Integer, Optional<byte[]>> each : slots(flags, in).entrySet()) {
      ObjectNode slot = slots.addObject().put("slot", each.getKey());
      slot.putNull("value").putNull("bytes");
      each.getValue().ifPresent(bytes -> fill(slot, accumulator, bytes));
    }
    return node;
  }

  private static void fill(ObjectNode slot, Form accumulator, byte[] bytes) {
    JsonNode value;
    try {
      value = accumulator.readAll(bytes);
      value = Arrays.equals(accumulator.bytesOf(value), bytes) ? value : NullNode.instance;
    } catch (IOException | RuntimeException noAccumulator) {
      value = NullNode.instance;
    }
    slot.set(value.isNull() ? "bytes" : "value", value.isNull() ? JsonText.hex(bytes) : value);
  }

  private static void write(Form accumulator, JsonNode node, ByteWriter out) throws IOException {
    int flags = Scalars.of("boolean").bytesOf(node.path("summarized"))[0] * SUMMARIZED;
    ByteWriter slots = new ByteWriter();
    for (JsonNode each : Composites.array(node.path("slots"))) {
      JsonNode slot = JsonText.fields(each, SLOT);
      int number = slot.path("slot").asInt(-1);
      if (number < 0 || number >= SLOTS || (flags & (SUMMARIZED - 1)) >> number != 0) {
        throw new BadValueException("the slots must be 0 to 3, in ascending order").within("slots");
      }
      flags |= 1 << number;
      if (JsonText.isEmpty(slot.path("value")) && JsonText.isEmpty(slot.path("bytes"))) {
        slots.writeByte(0);
        continue;
      }
      byte[] bytes =
          JsonText.isEmpty(slot.path("value"))
              ? JsonText.bytes(slot.path("bytes"))
              : accumulator.bytesOf(slot.path("value"));
      slots.writeByte(Math.min(bytes.length + 1, LONG_VALUE));
      if (bytes.length + 1 >= LONG_VALUE) {
        slots.writeInt(bytes.length);
      }
      slots.write(bytes);
    }
    out.writeByte(flags);
    out.write(slots.bytes(), 0, slots.length());
  }
}
