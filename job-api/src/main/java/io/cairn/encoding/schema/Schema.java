package io.cairn.encoding.schema;

import io.cairn.api.Internal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a value is encoded as bytes. The schema's text is stored together with the values,
 * so it belongs to the format of stored state. Parsing {@link #text} with {@link #parse} gives the
 * same schema again.
 */
@Internal
public sealed interface Schema {

  /** The maximum length of a schema's text. It is enough for a few thousand protobuf fields. */
  int MAX_CHARS = 64 << 10;

  /** Returns the schema as text, in the syntax that docs/internals/formats.md describes. */
  String text();

  /** A visitor with one method for each kind of schema. */
  interface Cases<R> {
    /** Handles a {@link Plain} schema. */
    R plain(Plain plain);

    /** Handles a {@link RecordType}. */
    R record(RecordType record);

    /** Handles an {@link EnumType}. */
    R enumeration(EnumType enumeration);

    /** Handles a {@link ProtobufType}. */
    R protobuf(ProtobufType protobuf);
  }

  /** Calls the visitor's method for this kind of schema, and returns its result. */
  <R> R match(Cases<R> cases);

  /**
   * Parses a schema's text. A custom serializer may use any text. A text that does not follow the
   * syntax becomes a {@link Plain} schema without arguments, which is compatible only with itself.
   */
  static Schema parse(String text) {
    @Nullable Schema parsed = SchemaParser.parse(text);
    return parsed == null ? new Plain(text, Brackets.NONE, List.of()) : parsed;
  }

  /** The brackets around the arguments of a {@link Plain} schema. */
  enum Brackets {
    /** The schema has no arguments. */
    NONE("", ""),
    /** Used for kinds of state, as in {@code value<long>}. */
    ANGLE("<", ">"),
    /** Used for containers within a value, as in {@code list(long)}. */
    ROUND("(", ")");

    final String open;
    final String close;

    Brackets(String open, String close) {
      this.open = open;
      this.close = close;
    }
  }

  /** A named encoding with optional arguments, such as {@code long} or {@code list(string)}. */
  record Plain(String word, Brackets brackets, List<Schema> arguments) implements Schema {

    /** Copies the arguments. */
    public Plain {
      arguments = List.copyOf(arguments);
    }

    @Override
    public String text() {
      return word + brackets.open + joined(arguments, Schema::text) + brackets.close;
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.plain(this);
    }
  }

  /** A component of a Java record class, that is, one of its fields. */
  record Component(String name, Schema type) {

    /**
     * Returns whether older values that lack this component can be read. The component is then read
     * as an empty {@code Optional}.
     */
    boolean isOptional() {
      return type instanceof Plain plain
          && plain.word().equals("optional")
          && plain.brackets() == Brackets.ROUND;
    }
  }

  /** A Java record, whose components are written in their order. */
  record RecordType(String name, List<Component> components) implements Schema {

    /** Copies the components. */
    public RecordType {
      components = List.copyOf(components);
    }

    @Override
    public String text() {
      return "record "
          + name
          + "{"
          + joined(components, c -> c.name() + ":" + c.type().text())
          + "}";
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.record(this);
    }
  }

  /** A Java enum, which is written as the ordinal of its constant. */
  record EnumType(String name, List<String> constants) implements Schema {

    /** Copies the constants. */
    public EnumType {
      constants = List.copyOf(constants);
    }

    @Override
    public String text() {
      return "enum " + name + "{" + String.join(",", constants) + "}";
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.enumeration(this);
    }
  }

  /**
   * A field of a protobuf message.
   *
   * @param label {@code optional}, {@code required}, {@code repeated} or {@code map}
   * @param kind for a scalar field, its type as in a .proto file, such as {@code sint32}. For other
   *     fields it is {@code message}, {@code group} or {@code enum}.
   * @param message the full name of the message or group type, or an empty string for other kinds
   * @param oneof the name of the protobuf oneof that contains the field, or an empty string if
   *     there is none
   */
  record Field(String label, String kind, String message, String oneof) {

    String text(int number) {
      return number
          + " "
          + label
          + " "
          + kind
          + (message.isEmpty() ? "" : " " + message)
          + (oneof.isEmpty() ? "" : " in " + oneof);
    }

    /** Returns the label, the kind and the message type, for error messages. */
    String shown() {
      return label + " " + kind + (message.isEmpty() ? "" : " " + message);
    }
  }

  /**
   * A protobuf message type, together with all message types that it contains.
   *
   * @param root the full name of the outermost message type
   * @param types for the full name of each message type, its fields by number
   */
  record ProtobufType(String root, SortedMap<String, SortedMap<Integer, Field>> types)
      implements Schema {

    /** Copies the types and checks that the root is among them. */
    public ProtobufType {
      TreeMap<String, SortedMap<Integer, Field>> copy = new TreeMap<>();
      types.forEach(
          (name, fields) ->
              copy.put(name, Collections.unmodifiableSortedMap(new TreeMap<>(fields))));
      types = Collections.unmodifiableSortedMap(copy);
      if (!types.containsKey(root)) {
        throw new IllegalArgumentException("no message " + root + " among " + types.keySet());
      }
    }

    /** Returns the fields of a message type, or an empty map if the type is unknown. */
    SortedMap<Integer, Field> fields(String message) {
      return types.getOrDefault(message, Collections.emptySortedMap());
    }

    @Override
    public String text() {
      return "protobuf "
          + root
          + "{"
          + joined(
              List.copyOf(types.entrySet()),
              type ->
                  type.getKey()
                      + "{"
                      + joined(
                          List.copyOf(type.getValue().entrySet()),
                          (Map.Entry<Integer, Field> f) -> f.getValue().text(f.getKey()))
                      + "}")
          + "}";
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.protobuf(this);
    }
  }

  private static <T> String joined(List<T> parts, Function<T, String> text) {
    return parts.stream().map(text).collect(Collectors.joining(","));
  }
}
