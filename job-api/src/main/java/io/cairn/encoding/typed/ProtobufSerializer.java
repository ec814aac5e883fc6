package io.cairn.encoding.typed;

import io.cairn.api.Internal;
import io.cairn.encoding.schema.Schema;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Serializes protobuf messages, and derives their schema from their descriptor. This class is
 * immutable.
 *
 * <p>Values of an older version of the message are read by protobuf's rules. A missing field has
 * its default, and a field that the new version lacks is kept as an unknown field. {@link
 * io.cairn.encoding.schema.SchemaEvolution} decides, field by field, whether two versions are
 * compatible.
 */
@Internal
public final class ProtobufSerializer<M> {

  private final Class<M> type;
  private final ProtobufForm form;
  private final String schema;

  private ProtobufSerializer(Class<M> type) {
    this.type = type;
    this.form = new ProtobufForm(ProtobufClass.of(type));
    this.schema = form.schema().text();
  }

  /**
   * Makes the serializer of a class. This is slow, so do it once.
   *
   * @param type a class that protoc has generated, for any protobuf library from 3.0 on
   * @throws IllegalArgumentException if it is not such a class
   */
  public static <M> ProtobufSerializer<M> of(Class<M> type) {
    if (!ProtobufClass.is(type)) {
      throw new IllegalArgumentException(type.getName() + " is not a protobuf message");
    }
    ProtobufSerializer<M> serializer = new ProtobufSerializer<>(type);
    if (serializer.schema.length() > Schema.MAX_CHARS) {
      throw new IllegalArgumentException(
          "the schema of "
              + type.getName()
              + " has "
              + serializer.schema.length()
              + " characters, which exceeds the limit");
    }
    return serializer;
  }

  /** Writes one value. */
  public void write(M value, DataOutput out) throws IOException {
    form.write(value, out);
  }

  /** Reads one value. */
  public M read(DataInput in) throws IOException {
    return type.cast(form.read(in));
  }

  /** Returns the description of the type, as the text of a {@link Schema}. */
  public String schema() {
    return schema;
  }

  /** Returns whether protoc has generated this class. */
  public static boolean supports(Class<?> type) {
    return ProtobufClass.is(type);
  }
}
