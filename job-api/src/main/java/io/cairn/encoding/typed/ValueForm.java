package io.cairn.encoding.typed;

import io.cairn.encoding.schema.Schema;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * The binary format of one type, with the code that writes and reads its values. Every subclass is
 * immutable.
 */
abstract class ValueForm {

  private final Schema schema;

  ValueForm(Schema schema) {
    this.schema = schema;
  }

  final Schema schema() {
    return schema;
  }

  /** Returns the type, with what it declares about earlier versions. */
  DeclaredType declared() {
    return DeclaredType.simple(schema);
  }

  final DeclaredType declaredAround(ValueForm... parts) {
    List<DeclaredType> types = Arrays.stream(parts).map(ValueForm::declared).toList();
    return DeclaredType.of(schema, types, DeclaredType.Members.NONE);
  }

  abstract void write(Object value, DataOutput out) throws IOException;

  abstract Object read(DataInput in) throws IOException;

  /**
   * Returns the value to use for a field of this type that is missing from a stored Java record. A
   * field is missing if it was added to the class after the record was written.
   */
  Object whenAbsent(String component) throws IOException {
    throw new IOException("there is no component " + component + " in the stored record");
  }

  static Schema word(String word, Schema... arguments) {
    return new Schema.Plain(
        word,
        arguments.length == 0 ? Schema.Brackets.NONE : Schema.Brackets.ROUND,
        List.of(arguments));
  }

  /** Writes a value of the format. */
  interface Writer<T> {
    void write(T value, DataOutput out) throws IOException;
  }

  /** Reads a value of the format. */
  interface Reader<T> {
    T read(DataInput in) throws IOException;
  }

  static <T> ValueForm of(String word, Class<T> type, Writer<T> writer, Reader<T> reader) {
    return new ValueForm(word(word)) {
      @Override
      void write(Object value, DataOutput out) throws IOException {
        writer.write(type.cast(value), out);
      }

      @Override
      Object read(DataInput in) throws IOException {
        return reader.read(in);
      }
    };
  }
}
