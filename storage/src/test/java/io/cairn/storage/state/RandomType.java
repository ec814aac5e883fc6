package io.cairn.storage.state;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A type of a job's state, from which the source of real classes is made. A plain model holds its
 * values: a map for a record, a string for an enum's constant, and anything else as it is.
 *
 * @param kind {@code record}, {@code enum}, {@code Optional}, {@code List}, {@code Map} or the
 *     class of a scalar
 * @param members the components, the constants, or the one content of a container
 */
public record RandomType(String kind, String name, List<Member> members, String annotation) {

  /** A constant has no type. */
  record Member(String name, RandomType type, String annotation) {}

  static RandomType scalar(String kind) {
    return new RandomType(kind, "", List.of(), "");
  }

  static RandomType container(String kind, RandomType content) {
    return new RandomType(kind, "", List.of(new Member("", content, "")), "");
  }

  RandomType content() {
    return members.get(0).type();
  }

  RandomType with(List<Member> others, String annotated) {
    return new RandomType(kind, name, List.copyOf(others), annotated);
  }

  /** Returns the type without annotations, which only the version that makes a change needs. */
  public RandomType bare() {
    return with(
        members.stream()
            .map(one -> new Member(one.name(), one.type() == null ? null : one.type().bare(), ""))
            .toList(),
        "");
  }

  /** Returns the name of the type in Java, and adds the declarations that it needs. */
  public String declare(StringBuilder source) {
    if (!name.isEmpty()) {
      String list =
          members.stream()
              .map(
                  one ->
                      "%s %s %s"
                          .formatted(
                              one.annotation(),
                              one.type() == null ? "" : one.type().declare(source),
                              one.name()))
              .collect(Collectors.joining(", "));
      String form =
          kind.equals("enum") ? "%s public enum %s {%s}%n" : "%s public record %s(%s) {}%n";
      source.append(form.formatted(annotation, name, list));
      return name;
    }
    return members.isEmpty()
        ? kind
        : kind + (kind.equals("Map") ? "<String, " : "<") + content().declare(source) + ">";
  }

  public Object value(Random random) {
    return switch (kind) {
      case "Short" -> (short) random.nextInt();
      case "Integer" -> random.nextInt();
      case "Long" -> random.nextLong();
      case "BigDecimal" -> BigDecimal.valueOf(random.nextInt(), 2);
      case "String" -> "é".repeat(random.nextInt(3) * random.nextInt(50));
      case "enum" -> members.get(random.nextInt(members.size())).name();
      case "Optional" -> Optional.of(content().value(random)).filter(any -> random.nextBoolean());
      case "List" -> random.ints(random.nextInt(3)).mapToObj(i -> content().value(random)).toList();
      case "Map" -> random.nextBoolean() ? Map.of() : Map.of("k", content().value(random));
      default -> {
        Map<String, Object> record = new HashMap<>();
        for (Member one : members) {
          record.put(one.name(), random.nextInt(12) == 0 ? null : one.type().value(random));
        }
        yield record;
      }
    };
  }

  /** Applies a function to what an {@code Optional}, a list or a map contains. */
  static Object each(Object container, UnaryOperator<Object> function) {
    if (container instanceof Optional<?> optional) {
      return optional.map(function);
    }
    if (container instanceof List<?> list) {
      return list.stream().map(function).toList();
    }
    Map<Object, Object> map = new HashMap<>();
    ((Map<?, ?>) container).forEach((key, value) -> map.put(key, function.apply(value)));
    return map;
  }

  /** Turns a value of the model into an instance of the compiled type. */
  public static Object real(Object value, Type type) {
    if (value != null && type instanceof ParameterizedType container) {
      Type[] arguments = container.getActualTypeArguments();
      return each(value, content -> real(content, arguments[arguments.length - 1]));
    }
    if (value == null || !(type instanceof Class<?> plain)) {
      return null;
    }
    if (plain.isEnum()) {
      return Arrays.stream(plain.getEnumConstants())
          .filter(constant -> constant.toString().equals(value))
          .findFirst()
          .orElseThrow();
    }
    if (!plain.isRecord()) {
      return plain.cast(value);
    }
    List<Object> components = new ArrayList<>();
    for (RecordComponent component : plain.getRecordComponents()) {
      components.add(
          real(((Map<?, ?>) value).get(component.getName()), component.getGenericType()));
    }
    try {
      return plain.getConstructors()[0].newInstance(components.toArray());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(plain.getName(), e);
    }
  }

  /** Turns an instance of a compiled type into a value of the model. */
  public static Object model(Object real) {
    if (real instanceof Optional || real instanceof List || real instanceof Map) {
      return each(real, RandomType::model);
    }
    if (!(real instanceof Record)) {
      return real instanceof Enum<?> constant ? constant.name() : real;
    }
    Map<String, Object> record = new HashMap<>();
    for (RecordComponent component : real.getClass().getRecordComponents()) {
      try {
        record.put(component.getName(), model(component.getAccessor().invoke(real)));
      } catch (ReflectiveOperationException e) {
        throw new LinkageError(component.getName(), e);
      }
    }
    return record;
  }
}
