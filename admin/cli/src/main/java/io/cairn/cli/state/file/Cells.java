package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.agent.inspect.values.BadValueException;
import io.cairn.agent.inspect.values.JsonText;
import io.cairn.agent.inspect.values.ValueCodec;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts one stored value to a cell of a {@link StateTable}, and back. */
final class Cells {
  private Cells() {}

  /** Puts a value into a row. Returns whether the cell alone will give back the value's bytes. */
  static boolean put(ObjectNode row, String name, ValueCodec codec, byte[] bytes, FileKind kind) {
    JsonNode decoded = codec.decode(bytes).orElse(null);
    if (decoded == null) {
      row.putNull(name);
      return false;
    }
    JsonNode cell = kind.representable(codec.shape(), decoded);
    row.set(name, cell);
    return cell.equals(decoded) && codec.restores(decoded, bytes);
  }

  /**
   * Returns the bytes of a row's cell.
   *
   * @param raw the bytes from which the cell was exported, if the row has them
   * @throws BadValueException if the cell does not fit the schema
   */
  static byte[] take(
      JsonNode row, String name, ValueCodec codec, byte @Nullable [] raw, boolean allowNull) {
    JsonNode cell = row.path(name);
    try {
      if (raw != null && isUnchanged(codec, cell, raw)) {
        return raw;
      }
      byte[] bytes = allowNull ? codec.encode(cell) : codec.encodeWithoutNulls(cell);
      boolean givenAsBytes = cell.isTextual() && cell.asText().regionMatches(true, 0, "0x", 0, 2);
      if (givenAsBytes && codec.decode(bytes).isEmpty()) {
        throw BadValueException.expected("a value of this type", cell);
      }
      return bytes;
    } catch (BadValueException e) {
      throw e.within(name);
    }
  }

  /** Another tool may have converted the file, so the cell may be as any kind of file holds it. */
  private static boolean isUnchanged(ValueCodec codec, JsonNode cell, byte[] raw) {
    JsonNode decoded = codec.decode(raw).orElse(NullNode.instance);
    for (FileKind kind : FileKind.values()) {
      if (isSame(codec, cell, kind.representable(codec.shape(), decoded))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isSame(ValueCodec codec, JsonNode one, JsonNode other) {
    if (JsonText.isEmpty(one) || JsonText.isEmpty(other)) {
      return JsonText.isEmpty(one) && JsonText.isEmpty(other);
    }
    try {
      return looksSame(one, other) || Arrays.equals(codec.encode(one), codec.encode(other));
    } catch (BadValueException cannotBeEncoded) {
      return false;
    }
  }

  /** Compares without a serializer. A file may hold any part of a value as JSON text. */
  private static boolean looksSame(JsonNode cell, JsonNode value) {
    JsonNode parts = value.isContainerNode() ? JsonText.structured(cell) : cell;
    if (!value.isContainerNode() || parts.getNodeType() != value.getNodeType()) {
      return cell.isNull() == value.isNull() && text(cell).equals(text(value));
    }
    boolean same = parts.size() == value.size();
    for (int i = 0; same && value.isArray() && i < value.size(); i++) {
      same = looksSame(parts.path(i), value.path(i));
    }
    for (Map.Entry<String, JsonNode> field : value.properties()) {
      same &= looksSame(parts.path(field.getKey()), field.getValue());
    }
    return same;
  }

  /** Returns a value as a column of text holds it. */
  static String text(JsonNode value) {
    return value.isContainerNode() ? value.toString() : value.asText();
  }
}
