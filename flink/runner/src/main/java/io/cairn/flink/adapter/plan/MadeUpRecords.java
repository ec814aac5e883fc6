package io.cairn.flink.adapter.plan;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.java.tuple.Tuple;
import org.apache.flink.api.java.typeutils.runtime.PojoSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Makes up records of a stream's type, to which the planner applies a job's functions. Each value
 * depends only on the name of its field, so that every version of a job gets the same records.
 *
 * @param shape the names and types of the fields. Records of other shapes cannot be compared
 */
record MadeUpRecords(String shape, List<Object> records) {
  private static final int COUNT = 8;
  private static final int MAX_DEPTH = 3;

  /** Returns records for tuples, POJOs and simple values, and nothing for any other type. */
  static Optional<MadeUpRecords> of(TypeSerializer<?> serializer) {
    try {
      Set<String> shape = new TreeSet<>();
      List<Object> records = new ArrayList<>();
      for (int i = 0; i < COUNT; i++) {
        Object blank = serializer.createInstance();
        Class<?> type =
            serializer instanceof PojoSerializer<?> ? pojoClass(serializer) : blank.getClass();
        records.add(Objects.requireNonNull(fill(type, blank, "", i, shape)));
      }
      return Optional.of(new MadeUpRecords(String.join(",", shape), records));
    } catch (ReflectiveOperationException | RuntimeException unknownType) {
      return Optional.empty();
    }
  }

  /** The serializer of a Java record has no blank instance to give. */
  private static Class<?> pojoClass(TypeSerializer<?> serializer)
      throws ReflectiveOperationException {
    Field type = PojoSerializer.class.getDeclaredField("clazz");
    type.setAccessible(true);
    return (Class<?>) type.get(serializer);
  }

  /** Returns a value for the field with this path, which is the blank one for an unknown type. */
  private static @Nullable Object fill(
      Class<?> type, @Nullable Object blank, String path, int record, Set<String> shape)
      throws ReflectiveOperationException {
    Object simple = simple(type, path, record);
    if (simple != null) {
      shape.add(path + " " + type.getSimpleName());
      return simple;
    }
    if (path.chars().filter(c -> c == '.').count() > MAX_DEPTH || isOfLibrary(type)) {
      return path.isEmpty() ? null : blank;
    }
    List<Field> fields = fieldsOf(type);
    Object[] values = new Object[fields.size()];
    for (int i = 0; i < values.length; i++) {
      Field field = fields.get(i);
      Object old = blank == null ? null : field.get(blank);
      Class<?> declared =
          old == null || field.getType().isEnum() ? field.getType() : old.getClass();
      values[i] = fill(declared, old, path + "." + field.getName(), record, shape);
    }
    if (type.isRecord()) {
      Constructor<?> canonical =
          type.getDeclaredConstructor(fields.stream().map(Field::getType).toArray(Class<?>[]::new));
      canonical.setAccessible(true);
      return canonical.newInstance(values);
    }
    for (int i = 0; blank != null && i < values.length; i++) {
      fields.get(i).set(blank, values[i]);
    }
    return blank;
  }

  private static boolean isOfLibrary(Class<?> type) {
    return !Tuple.class.isAssignableFrom(type)
        && (type.isArray()
            || type.isInterface()
            || type.getName().matches("(java|scala|org\\.apache)\\..*"));
  }

  private static List<Field> fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> each = type; each != null && !isOfLibrary(each); each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && !Modifier.isTransient(field.getModifiers())) {
          field.setAccessible(true);
          fields.add(field);
        }
      }
    }
    return fields;
  }

  private static @Nullable Object simple(Class<?> type, String path, int record) {
    int number = new SplittableRandom(31L * path.hashCode() + record).nextInt(1, 1_000_000);
    if (type.isEnum()) {
      return type.getEnumConstants()[number % type.getEnumConstants().length];
    }
    return switch (MethodType.methodType(type).wrap().returnType().getName()) {
      case "java.lang.String" -> "text " + number;
      case "java.lang.Long" -> (long) number;
      case "java.lang.Integer" -> number;
      case "java.lang.Short" -> (short) number;
      case "java.lang.Byte" -> (byte) number;
      case "java.lang.Character" -> (char) ('a' + number % 26);
      case "java.lang.Double" -> number / 4.0;
      case "java.lang.Float" -> number / 4f;
      case "java.lang.Boolean" -> number % 2 == 0;
      default -> null;
    };
  }
}
