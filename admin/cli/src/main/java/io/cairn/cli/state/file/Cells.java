package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.statereader.values.BadValueException;
import io.cairn.statereader.values.JsonText;
import io.cairn.statereader.values.ValueCodec;
import java.util.Arrays;
import java.util.Map;

/** Converts one stored value to a cell of a {@link StateTable}, and recognizes that cell. */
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
    return cell.equals(decoded)
        && codec.restores(decoded, bytes)
        && Rounding.visible(codec.shape(), cell, kind) == null;
  }

  /**
   * Returns whether a cell still shows the bytes from which it was exported. Another tool may have
   * converted the file, so the cell may be as any kind of file holds it.
   */
  static boolean isUnchanged(ValueCodec codec, JsonNode cell, byte[] raw) {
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
      return (cell.isNull() == value.isNull() && text(cell).equals(text(value)))
          || (JsonText.isBlank(cell) && text(value).isEmpty());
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
