package io.cairn.statereader.values;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.api.Serializer;
import io.cairn.encoding.schema.Schema;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the values of one schema between their stored bytes and JSON. What a job's own
 * serializer wrote is shown in hexadecimal, unless that serializer is given. Only one thread may
 * use an instance.
 */
public final class ValueCodec {
  private final Forms forms;
  private final Form form;
  private final boolean reversible;
  private final boolean opaque;

  private ValueCodec(String schema, Map<String, Serializer<?>> custom) {
    this.forms = new Forms(custom);
    this.form = forms.of(Schema.parse(schema));
    this.reversible = forms.isReversible();
    this.opaque = forms.hasOpaqueParts();
  }

  ValueCodec(Form form) {
    this.forms = new Forms(Map.of());
    this.form = form;
    this.reversible = true;
    this.opaque = false;
  }

  /** Returns the codec of a schema, as {@link Serializer#schema} gives it. */
  public static ValueCodec of(String schema) {
    return new ValueCodec(schema, Map.of());
  }

  /** Returns a codec that also uses the job's own serializers, which are given by their schema. */
  public static ValueCodec of(String schema, Map<String, Serializer<?>> custom) {
    return new ValueCodec(schema, custom);
  }

  /** Returns the type of the decoded values. */
  public Shape shape() {
    return form.shape();
  }

  /** Returns whether values, or parts of them, are shown as bytes for lack of a serializer. */
  public boolean hasOpaqueParts() {
    return opaque;
  }

  /** Returns the value, or its bytes in hexadecimal if they do not fit the schema. */
  public JsonNode show(byte[] bytes) {
    return decode(bytes).orElseGet(() -> JsonText.hex(bytes));
  }

  /** Returns the value, or nothing if the bytes do not fit the schema. */
  public Optional<JsonNode> decode(byte[] bytes) {
    try {
      return Optional.of(form.readAll(bytes));
    } catch (IOException | RuntimeException notOfThisSchema) {
      // A job's own serializer may use a schema that looks like one of Cairn's.
      return Optional.empty();
    }
  }

  /**
   * Returns the bytes of a value. A scalar may be given as text, and other values as JSON text.
   *
   * @throws BadValueException if the value does not fit the schema
   */
  public byte[] encode(JsonNode value) {
    if (!(shape() instanceof Shape.Scalar) && JsonText.isHex(value)) {
      return JsonText.bytes(value);
    }
    try {
      return form.bytesOf(value);
    } catch (IOException e) {
      throw new BadValueException(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Works like {@link #encode}, but refuses null in a record's component that is not an {@code
   * Optional}. A schema does not say whether a component is of a primitive type, and a job would
   * fail to read a null in such a component.
   */
  public byte[] encodeWithoutNulls(JsonNode value) {
    forms.allowNull(false);
    try {
      return encode(value);
    } finally {
      forms.allowNull(true);
    }
  }

  /**
   * Returns whether {@link #encodeWithoutNulls} gives back the bytes from which a value was
   * decoded.
   */
  public boolean restores(JsonNode decoded, byte[] bytes) {
    try {
      return (reversible && !hasNull(decoded))
          || (shape() != Shape.Scalar.JSON && Arrays.equals(encodeWithoutNulls(decoded), bytes));
    } catch (BadValueException e) {
      return false;
    }
  }

  private static boolean hasNull(JsonNode value) {
    if (!value.isContainerNode()) {
      return value.isNull();
    }
    for (JsonNode part : value) {
      if (hasNull(part)) {
        return true;
      }
    }
    return false;
  }
}
