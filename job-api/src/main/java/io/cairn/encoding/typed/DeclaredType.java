package io.cairn.encoding.typed;

import io.cairn.api.Internal;
import io.cairn.encoding.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A type as the running code has it: its schema, and what the code declares about values that were
 * stored with other schemas.
 *
 * @param parts the types of a record's components, or of a container's arguments
 * @param isOpaque whether a custom serializer writes the values, so that they cannot be taken apart
 * @param serializer that custom serializer, if it is known
 * @param migrations the functions from earlier types to this one
 */
@Internal
public record DeclaredType(
    Schema schema,
    List<DeclaredType> parts,
    Members members,
    boolean isOpaque,
    @Nullable OwnSerializer serializer,
    List<Migration> migrations) {

  /**
   * What a record declares about its components, or an enum about its constants.
   *
   * @param all one element for each component or constant, in their order
   * @param dropped the former components whose loss the code accepts
   * @param others the custom serializers that were given for the record. A dropped component may be
   *     the only one that needs one of them.
   */
  public record Members(List<Member> all, Set<String> dropped, List<DeclaredType> others) {
    static final Members NONE = new Members(List.of(), Set.of(), List.of());
  }

  /**
   * A component or a constant.
   *
   * @param initial the bytes of a component's default in hexadecimal, or null if it has none
   */
  public record Member(String name, List<String> formerNames, @Nullable String initial) {}

  /**
   * A function from an earlier type.
   *
   * @param reader reads the earlier type
   * @param writer writes the function's result
   */
  public record Migration(
      DeclaredType from,
      OwnSerializer reader,
      UnaryOperator<Object> function,
      OwnSerializer writer) {}

  /** Returns a built-in type that has no parts. */
  public static DeclaredType simple(Schema schema) {
    return of(schema, List.of(), Members.NONE);
  }

  /** Returns the type of a custom serializer. */
  public static DeclaredType opaque(String schema, @Nullable OwnSerializer serializer) {
    return new DeclaredType(
        Schema.parse(schema), List.of(), Members.NONE, true, serializer, List.of());
  }

  /** Returns the type of a container, or of a kind of state. */
  public static DeclaredType container(
      String word, Schema.Brackets brackets, List<DeclaredType> parts) {
    List<Schema> arguments = parts.stream().map(DeclaredType::schema).toList();
    return of(new Schema.Plain(word, brackets, arguments), parts, Members.NONE);
  }

  static DeclaredType of(Schema schema, List<DeclaredType> parts, Members members) {
    return new DeclaredType(schema, parts, members, false, null, List.of());
  }

  /** Returns this type with one more function. */
  public DeclaredType with(Migration migration) {
    List<Migration> all = new ArrayList<>(migrations);
    all.add(migration);
    return new DeclaredType(schema, parts, members, isOpaque, serializer, List.copyOf(all));
  }

  /** Returns this type and all types within it, without the earlier types of its functions. */
  public List<DeclaredType> all() {
    List<DeclaredType> all = new ArrayList<>(List.of(this));
    parts.forEach(part -> all.addAll(part.all()));
    return all;
  }
}
