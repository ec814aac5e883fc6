package io.cairn.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of {@link io.cairn.admin.answer} from JSON, such as the output of {@code cairn
 * -o json}. This class is thread-safe.
 *
 * <p>Reading never fails because of a field. The package's description has the rules for missing
 * and unknown fields, and a field of another JSON type counts as missing. Jackson's own binding is
 * not used, because it knows nothing of {@code @Nullable} and would put null into every gap.
 */
public final class Answers {
  private static final ObjectMapper JSON = ExactNumbers.mapper();

  /** A component of a record. Its name is empty if its fields are those of the enclosing object. */
  private record Component(String name, AnnotatedType type) {}

  private record Shape(Constructor<?> constructor, List<Component> components) {}

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          RecordComponent[] all = type.getRecordComponents();
          try {
            return new Shape(
                type.getConstructor(
                    Stream.of(all).map(RecordComponent::getType).toArray(Class<?>[]::new)),
                Stream.of(all)
                    .map(one -> new Component(nameOf(one), one.getAnnotatedType()))
                    .toList());
          } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type + " is not a public record", e);
          }
        }
      };

  private final BiConsumer<Object, JsonNode> sources;

  /** Creates a reader that reports the JSON of each record and each list that it makes. */
  Answers(BiConsumer<Object, JsonNode> sources) {
    this.sources = sources;
  }

  /**
   * Reads a record from a text.
   *
   * @throws IllegalArgumentException if the text is not a JSON object
   */
  public static <R extends Record> R read(String json, Class<R> type) {
    JsonNode tree = parse(json);
    if (!tree.isObject()) {
      throw new IllegalArgumentException("a " + type.getSimpleName() + " should be a JSON object");
    }
    return read(tree, type);
  }

  /** Reads a record from a tree. */
  public static <R extends Record> R read(JsonNode json, Class<R> type) {
    return new Answers((value, source) -> {}).object(json, type);
  }

  /**
   * Parses a text, and keeps all digits of its numbers. Returns a missing node if it is not JSON.
   */
  public static JsonNode parse(String body) {
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }

  private static String nameOf(RecordComponent component) {
    if (component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
      return "";
    }
    JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
    return renamed == null ? component.getName() : renamed.value();
  }

  <R> R object(JsonNode json, Class<R> type) {
    Shape shape = SHAPES.get(type);
    List<@Nullable Object> values = new ArrayList<>();
    for (Component component : shape.components()) {
      values.add(value(fieldOf(json, component), component.type()));
    }
    try {
      R made = type.cast(shape.constructor().newInstance(values.toArray()));
      sources.accept(made, json);
      return made;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create a " + type.getName(), e);
    }
  }

  private static JsonNode fieldOf(JsonNode json, Component component) {
    if (!component.name().isEmpty()) {
      return json.path(component.name());
    }
    List<Component> inner = SHAPES.get(classOf(component.type())).components();
    return inner.stream().anyMatch(one -> json.has(one.name())) ? json : MissingNode.getInstance();
  }

  private static Class<?> classOf(AnnotatedType type) {
    return (Class<?>)
        (type.getType() instanceof ParameterizedType generic
            ? generic.getRawType()
            : type.getType());
  }

  private @Nullable Object value(JsonNode found, AnnotatedType declared) {
    Class<?> type = classOf(declared);
    boolean fits = fits(found, type);
    if (!fits && declared.isAnnotationPresent(Nullable.class)) {
      return null;
    }
    JsonNode json = fits ? found : MissingNode.getInstance();
    if (declared instanceof AnnotatedParameterizedType generic) {
      AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
      return type == List.class
          ? list(json, arguments[0])
          : map(json, arguments[1], type == SortedMap.class);
    }
    return type.isRecord() ? object(json, type) : scalar(json, type);
  }

  private static boolean fits(JsonNode json, Class<?> type) {
    if (type == JsonNode.class || type == Object.class) {
      return !json.isMissingNode();
    } else if (type == String.class) {
      return json.isTextual();
    } else if (type == boolean.class || type == Boolean.class) {
      return json.isBoolean();
    } else if (type == List.class) {
      return json.isArray();
    }
    return (type.isRecord() || Map.class.isAssignableFrom(type))
        ? json.isObject()
        : json.isNumber();
  }

  private static Object scalar(JsonNode json, Class<?> type) {
    boolean any = type == Object.class;
    if (type == long.class || type == Long.class || (any && json.isIntegralNumber())) {
      return json.asLong();
    } else if (type == int.class || type == Integer.class) {
      return json.asInt();
    } else if (type == double.class || type == Double.class) {
      return json.asDouble();
    } else if (type == boolean.class || type == Boolean.class || (any && json.isBoolean())) {
      return json.asBoolean();
    }
    return type == String.class || (any && json.isTextual()) ? json.asText() : json;
  }

  private Object list(JsonNode json, AnnotatedType element) {
    List<@Nullable Object> elements = new ArrayList<>();
    json.forEach(each -> elements.add(value(each, element)));
    Object list = Collections.unmodifiableList(elements);
    sources.accept(list, json.isArray() ? json : JSON.createArrayNode());
    return list;
  }

  private Object map(JsonNode json, AnnotatedType element, boolean sorted) {
    Map<String, @Nullable Object> entries = new LinkedHashMap<>();
    json.properties().forEach(each -> entries.put(each.getKey(), value(each.getValue(), element)));
    return sorted
        ? Collections.unmodifiableSortedMap(new TreeMap<>(entries))
        : Collections.unmodifiableMap(entries);
  }
}
