package io.cairn.coordinator.codec;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The protobuf schema of what coordinators store. {@link SchemaBuilder} derives it from the codecs,
 * and {@link SchemaText} prints it.
 *
 * @param roots names of the messages that are stored on their own
 * @param types messages and enums by name, each after the first message that uses it
 */
record Schema(List<String> roots, Map<String, Type> types) {
  /**
   * A message or an enum.
   *
   * @param origin the Java type that it is derived from
   * @param members its fields or constants, by ascending number
   * @param reserved numbers that it must not use, in protobuf's syntax; empty if there are none
   * @param notStored components that are left out, each with its reason
   */
  record Type(
      String name,
      boolean isEnum,
      String origin,
      List<Member> members,
      String reserved,
      List<String> notStored) {
    private static final Pattern RANGE = Pattern.compile("([0-9]+)(?: to ([0-9]+))?");

    Optional<Member> member(int number) {
      return members.stream().filter(member -> member.number() == number).findFirst();
    }

    boolean reserves(int number) {
      return RANGE
          .matcher(reserved)
          .results()
          .anyMatch(
              range ->
                  Integer.parseInt(range.group(1)) <= number
                      && number <= Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
    }
  }

  /**
   * A field of a message, or a constant of an enum.
   *
   * @param oneOf the name of the group of alternatives that it is in; empty if it is in none
   */
  record Member(int number, String name, Shape shape, Level level, String oneOf) {}

  /**
   * What a field holds.
   *
   * @param type a scalar type, a map type, or a key of {@link #types}; empty for a constant
   * @param absent the number that the absence of the field stands for
   */
  record Shape(String type, boolean repeated, long absent) {
    static final Shape CONSTANT = of("");

    static Shape of(String type) {
      return new Shape(type, false, 0);
    }
  }

  /** The format level from which a member is written, and whether it may be written earlier. */
  record Level(int number, boolean ignorable) {}
}
