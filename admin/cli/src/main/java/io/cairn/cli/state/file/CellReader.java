package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.values.BadValueException;
import io.cairn.statereader.values.JsonText;
import io.cairn.statereader.values.Shape;
import io.cairn.statereader.values.ValueCodec;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns the cells of one imported file into stored bytes, so that nothing changes that the file's
 * author has not changed. Only one thread may use an instance.
 *
 * <p>A value is read in two steps, because a file is not in the order of the stored rows. {@link
 * #value} checks what the cell alone shows. {@link #resolve} later fills in the fields that the
 * file lacks, and compares the result with the stored value.
 */
public final class CellReader {
  private static final JsonNode NONE = MissingNode.getInstance();

  private final FileKind kind;
  private final ReadOptions options;

  /** Creates a reader for the cells of a file of this kind. */
  public CellReader(FileKind kind, ReadOptions options) {
    this.kind = kind;
    this.options = options;
  }

  /**
   * Returns the bytes of a cell that identifies an entry, such as a key.
   *
   * @param raw the bytes from which the cell was exported, if the row has them
   * @throws BadValueException if the cell does not fit the schema, or is visibly rounded
   */
  byte[] key(JsonNode cell, ValueCodec codec, byte @Nullable [] raw) {
    if (raw != null && Cells.isUnchanged(codec, cell, raw)) {
      return raw;
    }
    refuseRounded(codec.shape(), cell);
    return encode(codec, cell);
  }

  /** Works like {@link #key} for the value of an entry, which may lack fields. */
  GivenValue value(JsonNode cell, ValueCodec codec, byte @Nullable [] raw) {
    if (raw != null && Cells.isUnchanged(codec, cell, raw)) {
      return GivenValue.exactly(raw);
    } else if (isHex(cell) && codec.shape() != Shape.Scalar.STRING) {
      return GivenValue.exactly(encode(codec, cell));
    } else if (kind == FileKind.PARQUET) {
      // No export has such a number, and JSON would not tell that it was a double.
      refuseRounded(codec.shape(), cell);
    }
    if (isPartial(codec.shape(), cell)) {
      return GivenValue.pending(null, cell);
    }
    byte[] bytes = encode(codec, cell);
    return hasBlank(cell) || Rounding.visible(codec.shape(), cell, kind) != null
        ? GivenValue.pending(bytes, cell)
        : new GivenValue(bytes, "", false);
  }

  private void refuseRounded(Shape shape, JsonNode cell) {
    BadValueException refusal = options.asWritten() ? null : Rounding.visible(shape, cell, kind);
    if (refusal != null) {
      throw refusal;
    }
  }

  private byte[] encode(ValueCodec codec, JsonNode cell) {
    byte[] bytes = options.allowNull() ? codec.encode(cell) : codec.encodeWithoutNulls(cell);
    if (isHex(cell) && codec.decode(bytes).isEmpty()) {
      throw BadValueException.expected("a value of this type", cell);
    }
    return bytes;
  }

  private static boolean isHex(JsonNode cell) {
    return cell.isTextual() && cell.asText().regionMatches(true, 0, "0x", 0, 2);
  }

  /** Returns the fields of a record under their own names, or nothing if the cell is no record. */
  private static JsonNode fields(Shape.Struct shape, JsonNode cell) {
    JsonNode object = JsonText.structured(cell);
    return object.isObject() ? JsonText.fields(object, shape.fields().keySet()) : NONE;
  }

  private static boolean isPartial(Shape shape, JsonNode cell) {
    if (!(shape instanceof Shape.Struct struct)) {
      return false;
    }
    JsonNode fields = fields(struct, cell);
    for (Map.Entry<String, JsonNode> field : fields.properties()) {
      try {
        if (isPartial(shapeOf(struct, field.getKey()), field.getValue())) {
          return true;
        }
      } catch (BadValueException e) {
        throw e.within(field.getKey());
      }
    }
    return fields.isObject() && fields.size() < struct.fields().size();
  }

  private static Shape shapeOf(Shape.Struct struct, String field) {
    return struct.fields().getOrDefault(field, Shape.Scalar.JSON);
  }

  private static boolean hasBlank(JsonNode cell) {
    for (JsonNode part : cell) {
      if (hasBlank(part)) {
        return true;
      }
    }
    return JsonText.isBlank(cell);
  }

  /**
   * Returns the bytes to store for a value of the file.
   *
   * @param stored the stored value of the same entry, or null if there is none
   * @param inherits whether the fields that the file lacks keep their stored values
   * @throws BadValueException if a field is missing, or looks changed by a spreadsheet
   */
  public byte[] resolve(
      GivenValue given, StateLayout state, byte @Nullable [] stored, boolean inherits) {
    byte[] bytes = given.bytes();
    boolean settled = given.exact() || (stored == null && given.json().isEmpty());
    if (bytes != null && (settled || Arrays.equals(bytes, stored))) {
      return bytes;
    }
    ValueCodec codec = state.values();
    JsonNode old = stored == null ? NONE : codec.decode(stored).orElse(NONE);
    if (bytes == null && inherits && stored != null && losesFields(state, old, stored)) {
      throw new BadValueException(
          "the stored message has fields that its schema lacks, so give the whole value");
    }
    if (bytes == null || !given.json().isEmpty()) {
      bytes = complete(codec, withBlanks(JsonText.parse(given.json())), old, inherits);
    }
    JsonNode now = old.isMissingNode() ? NONE : codec.decode(bytes).orElse(NONE);
    if (stored == null || now.isMissingNode()) {
      return bytes;
    }
    JsonNode meant = options.asWritten() ? now : compare(now, old);
    if (codec.shape() != Shape.Scalar.JSON && isSame(meant, old)) {
      return stored;
    }
    return isSame(meant, now) ? bytes : codec.encode(meant);
  }

  /** Compares texts, because equal decimals may differ in their scale. */
  private static boolean isSame(JsonNode one, JsonNode other) {
    return one.toString().equals(other.toString());
  }

  private static boolean losesFields(StateLayout state, JsonNode old, byte[] stored) {
    return state.schema().contains("protobuf ")
        && !old.isMissingNode()
        && state.values().encode(old).length < stored.length;
  }

  /** A CSV file has no nulls outside the JSON in its cells, so each null was an empty cell. */
  private JsonNode withBlanks(JsonNode cell) {
    if (kind == FileKind.CSV && cell instanceof ObjectNode object) {
      object.properties().forEach(field -> field.setValue(withBlanks(field.getValue())));
    }
    return kind == FileKind.CSV && cell.isNull() ? JsonText.BLANK : cell;
  }

  private byte[] complete(ValueCodec codec, JsonNode cell, JsonNode old, boolean inherits) {
    JsonNode whole = overlay(codec.shape(), cell, JsonText.withStoredNulls(old), inherits);
    try {
      return encode(codec, whole);
    } catch (BadValueException e) {
      String pointer = "/" + e.path().replace('.', '/');
      if (whole.at(pointer).isMissingNode() && "it is missing".equals(e.getMessage())) {
        throw new BadValueException("it is missing, and there is no stored value to keep")
            .within(e.path());
      }
      throw e;
    }
  }

  /** Returns a cell with the stored values of the fields that it lacks or has left empty. */
  private JsonNode overlay(Shape shape, JsonNode cell, JsonNode old, boolean inherits) {
    if (JsonText.isBlank(cell) && !options.asWritten() && showsAsBlank(old)) {
      return old;
    }
    JsonNode fields = shape instanceof Shape.Struct struct ? fields(struct, cell) : NONE;
    if (!(shape instanceof Shape.Struct struct) || !fields.isObject()) {
      if (!isEqual(cell, old)) {
        refuseRounded(shape, cell);
        return cell;
      }
      // With --as-written, an empty cell replaces a stored null by the empty text where it can.
      boolean emptyText =
          JsonText.isBlank(cell) && (shape == Shape.Scalar.STRING || shape instanceof Shape.Struct);
      return old.isContainerNode() || (old.isNull() && !emptyText) ? old : cell;
    } else if (old.isNull() && hasBlank(cell) && showsAsBlank(cell)) {
      return old;
    }
    ObjectNode whole = JsonNodeFactory.instance.objectNode();
    for (String name : struct.fields().keySet()) {
      try {
        if (fields.has(name)) {
          whole.set(
              name, overlay(shapeOf(struct, name), fields.get(name), old.path(name), inherits));
        } else if (inherits && old.has(name)) {
          whole.set(name, old.get(name));
        }
      } catch (BadValueException e) {
        throw e.within(name);
      }
    }
    return whole;
  }

  /** Returns whether a spreadsheet saves a value as empty cells. */
  private static boolean showsAsBlank(JsonNode value) {
    for (JsonNode part : value) {
      if (!showsAsBlank(part)) {
        return false;
      }
    }
    return value.isNull()
        || (value.isObject() && !value.isEmpty())
        || (value.isTextual() && value.asText().isEmpty());
  }

  private static boolean isEqual(JsonNode cell, JsonNode old) {
    BigDecimal given = old.isNumber() ? Rounding.number(cell) : null;
    BigDecimal stored = given == null ? null : Rounding.number(old);
    if (given != null && stored != null) {
      return given.compareTo(stored) == 0;
    }
    return !old.isMissingNode()
        && cell.isNull() == old.isNull()
        && Cells.text(cell).equals(Cells.text(old));
  }

  /**
   * Returns the new value with the zeros that a spreadsheet has dropped from its decimals.
   *
   * @throws BadValueException if a part is only a rounded or respelled form of the stored one
   */
  private JsonNode compare(JsonNode now, JsonNode old) {
    if (now.isObject() && old.isObject()) {
      ObjectNode meant = JsonNodeFactory.instance.objectNode();
      for (Map.Entry<String, JsonNode> field : now.properties()) {
        try {
          meant.set(field.getKey(), compare(field.getValue(), old.path(field.getKey())));
        } catch (BadValueException e) {
          throw e.within(field.getKey());
        }
      }
      return meant;
    } else if (now.isArray() && old.isArray() && kind == FileKind.JSON_LINES) {
      ArrayNode meant = JsonNodeFactory.instance.arrayNode();
      for (int i = 0; i < now.size(); i++) {
        meant.add(compare(now.get(i), old.path(i)));
      }
      return meant;
    } else if (now.isNumber() && old.isNumber()) {
      return compareNumbers(now, old);
    } else if (kind == FileKind.CSV
        && now.isTextual()
        && old.isTextual()
        && !now.equals(old)
        && isRespelled(now, old)) {
      throw new BadValueException(
          "%s is only another spelling of the stored text %s; write that in quotes, %s"
              .formatted(Spellings.show(now, old), Spellings.show(old, now), Rounding.CURE));
    }
    return now;
  }

  /** A spreadsheet that takes a text for a number may save it with a decimal comma. */
  private static boolean isRespelled(JsonNode now, JsonNode old) {
    Set<String> spellings = Spellings.afterSaving(old);
    String withPoint = now.asText().replace(',', '.');
    return spellings.contains(Spellings.plain(now))
        || (Rounding.number(withPoint) != null
            && spellings.contains(Spellings.plain(TextNode.valueOf(withPoint))));
  }

  private JsonNode compareNumbers(JsonNode now, JsonNode old) {
    BigDecimal given = Rounding.number(now);
    BigDecimal stored = Rounding.number(old);
    boolean binary = old.isDouble() || old.isFloat();
    if (given == null
        || stored == null
        || kind == FileKind.PARQUET
        || (binary && kind != FileKind.CSV)) {
      return now;
    } else if (Rounding.isRounded(given, stored, kind == FileKind.CSV)) {
      throw new BadValueException(
          "'%s' is the stored number %s, but rounded; write all its digits, %s"
              .formatted(now.asText(), old.asText(), Rounding.CURE));
    } else if (kind == FileKind.CSV
        && options.decimalMark() == null
        && given.scale() == 3
        && given.signum() != 0
        && given.movePointRight(3).compareTo(stored) == 0) {
      throw CsvNumbers.ambiguous(now.asText());
    }
    boolean rescaled =
        kind == FileKind.CSV
            && old.isBigDecimal()
            && given.compareTo(stored) == 0
            && (given.scale() < stored.scale() || given.scale() < 0 || stored.scale() < 0);
    return rescaled ? old : now;
  }
}
