package io.cairn.flink.adapter.plan;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.flink.streaming.api.graph.StreamNode;

/**
 * An operator with the objects of which it consists. Connectors are not on Cairn's class path, so
 * their classes and fields are found by name.
 */
record OperatorParts(StreamNode node, List<Object> parts) {

  static OperatorParts of(StreamNode node) throws IOException {
    return new OperatorParts(node, ExactRestore.partsOf(node.getOperatorFactory()));
  }

  /** Returns a sentence about this operator. */
  String describe(String predicate) {
    return "operator '" + node.getOperatorName() + "' " + predicate;
  }

  /** Returns whether a part is an instance of a class with a matching name. */
  boolean has(Pattern classNames) {
    return parts.stream().anyMatch(part -> classesOf(part, classNames).findAny().isPresent());
  }

  /** Returns the names and values of the fields that matching classes declare, unless null. */
  Stream<Map.Entry<String, Object>> fieldsIn(Pattern classNames) {
    return parts.stream()
        .flatMap(
            part ->
                classesOf(part, classNames)
                    .flatMap(type -> Stream.of(type.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .flatMap(field -> read(part, field)));
  }

  private static Stream<Map.Entry<String, Object>> read(Object part, Field field) {
    try {
      field.setAccessible(true);
      return Stream.ofNullable(field.get(part)).map(value -> Map.entry(field.getName(), value));
    } catch (IllegalAccessException e) {
      throw new LinkageError("Cairn cannot read " + field, e);
    }
  }

  private static Stream<Class<?>> classesOf(Object part, Pattern names) {
    return Stream.<Class<?>>iterate(part.getClass(), type -> type != null, Class::getSuperclass)
        .filter(type -> names.matcher(type.getName()).matches());
  }
}
