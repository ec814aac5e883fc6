package io.cairn.formats.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperBuilder;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.LRUMap;
import com.fasterxml.jackson.databind.util.LookupCache;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.util.List;
import java.util.Locale;

/** Configures Jackson's mappers in the same way for all formats. */
public final class JacksonMappers {

  private JacksonMappers() {}

  /** Returns a new mapper for JSON. */
  public static JsonMapper json() {
    return build(JsonMapper.builder(), new JavaTimeModule());
  }

  /**
   * Lets Jackson also accept {@code delay_minutes} and {@code delay-minutes} for {@code
   * delayMinutes}.
   */
  private static final class Names extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public List<PropertyName> findPropertyAliases(Annotated member) {
      String name = member.getName();
      String snake = name.replaceAll("([a-z0-9])([A-Z])", "$1_$2").toLowerCase(Locale.ROOT);
      return snake.equals(name)
          ? List.of()
          : List.of(PropertyName.construct(snake), PropertyName.construct(snake.replace('_', '-')));
    }
  }

  /**
   * Builds a mapper.
   *
   * @param times the Jackson module that reads and writes the types of {@code java.time}
   */
  public static <M extends ObjectMapper, B extends MapperBuilder<M, B>> M build(
      B builder, Module times) {
    // Each mapper gets its own type cache. Jackson's shared cache would keep a job's classes loaded
    // after the job has ended.
    LookupCache<Object, JavaType> types = new LRUMap<>(16, 200);
    return builder
        .addModule(times)
        .annotationIntrospector(new Names())
        .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
        .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
        .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
        .typeFactory(TypeFactory.defaultInstance().withCache(types))
        .build();
  }

  /** Returns the reason for a parse error in one line, without the parser's internal details. */
  public static String reason(JsonProcessingException e) {
    String what = e.getOriginalMessage().lines().findFirst().orElse("it cannot be read");
    if (e instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()) {
      StringBuilder path = new StringBuilder();
      for (JsonMappingException.Reference step : mapping.getPath()) {
        path.append(
            step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName());
      }
      return path.substring(path.charAt(0) == '.' ? 1 : 0) + ": " + what;
    }
    return what;
  }
}
