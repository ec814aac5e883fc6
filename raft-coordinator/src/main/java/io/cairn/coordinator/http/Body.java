package io.cairn.coordinator.http;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.LogicalType;
import io.cairn.coordinator.state.value.Text;
import io.cairn.process.security.Principal;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The JSON body of a command, which can be read into a Java record. Parsing is strict. A missing
 * field, an unknown field, a wrong type or a blank string causes a reply with status 400 that names
 * the field. Besides its own fields, every command may have the two common fields {@code requestId}
 * and {@code who}.
 */
public final class Body {
  private static final int LONGEST_SHOWN = 80;
  private static final List<String> OF_SENDER = List.of("requestId", "who");
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .withCoercionConfig(
              LogicalType.Textual,
              text ->
                  Arrays.stream(CoercionInputShape.values())
                      .forEach(shape -> text.setCoercion(shape, CoercionAction.Fail)))
          .annotationIntrospector(new Strict())
          .build();

  /**
   * Marks an optional field. If it is absent, its value is empty, 0 or null, depending on its type.
   * Boolean fields are always optional.
   */
  @Retention(RetentionPolicy.RUNTIME)
  public @interface OptionalField {}

  private record Nothing() {}

  private record Sender(@OptionalField String requestId, @OptionalField String who) {}

  private record Sample(String text, int number, boolean flag, Map<String, Long> numbers) {}

  private final ObjectNode own;
  private final Sender sender;
  private final Principal principal;

  public Body(String text, Principal principal) {
    this.principal = principal;
    this.own = object(text);
    this.sender = read(own.deepCopy().retain(OF_SENDER), Sender.class);
    own.remove(OF_SENDER);
  }

  public static Body of(Call call) {
    return new Body(call.body(), call.caller().principal());
  }

  /**
   * Warms up Jackson with a sample body, because Jackson takes 50 ms the first time that it reads a
   * Java record.
   */
  public static void rehearse() {
    ObjectNode sample = object("{\"text\": \"a\", \"number\": 1, \"numbers\": {\"a\": 1}}");
    var unused = new Body(sample.toString(), Principal.ANYBODY).as(Sample.class);
  }

  private static ObjectNode object(String text) {
    try {
      if (JSON.readTree(text) instanceof ObjectNode object) {
        return object;
      }
      throw ProblemException.of(400, "malformed", "the body should be a JSON object");
    } catch (JsonProcessingException e) {
      String where = e.getLocation() == null ? "" : " at line " + e.getLocation().getLineNr();
      throw ProblemException.of(
          400, "malformed", "the body is not JSON" + where + ": " + e.getOriginalMessage());
    }
  }

  /** Returns the request id. A command that is repeated with the same id gets the same answer. */
  public String requestId() {
    return name("requestId", sender.requestId());
  }

  /**
   * Returns who sent the command: the authenticated name if there is one, or else the body's field
   * {@code who}.
   */
  public String who() {
    return principal.isKnown() ? principal.name() : name("who", sender.who());
  }

  /** Works like {@link #who}, but returns the given fallback if the sender gave no name. */
  public String whoOr(String unknown) {
    return principal.isKnown() || !sender.who().isEmpty() ? who() : unknown;
  }

  /** Works like {@link #whoOr}, but accepts any name, for a command that does not require one. */
  public String sender(String unknown) {
    return principal.isKnown() ? principal.name() : sender.who().isEmpty() ? unknown : sender.who();
  }

  private static String name(String field, String name) {
    if (name.isEmpty() || name.length() > Text.MAX_NAME_LENGTH) {
      String what = name.isEmpty() ? "is missing; it should be a text of" : "should have";
      throw wrong(field, what + " at most " + Text.MAX_NAME_LENGTH + " characters");
    }
    return name;
  }

  /**
   * Reads the command's own fields into a Java record of the given type.
   *
   * @throws IllegalArgumentException if the record's constructor rejects the values
   */
  public <R extends Record> R as(Class<R> type) {
    return read(own, type);
  }

  /** Returns one field if it is a text, and checks no other field. */
  public Optional<String> text(String field) {
    return Optional.ofNullable(own.path(field).textValue());
  }

  /** Checks that the command has no fields of its own, and returns this body. */
  public Body empty() {
    var unused = as(Nothing.class);
    return this;
  }

  /** Returns the error for a field whose value the command finds invalid. */
  public static ProblemException wrong(String field, String what) {
    return ProblemException.of(400, "invalid-field", field + ": " + what);
  }

  public static ProblemException unknown(String field, Set<String> known) {
    return wrong(field, "is not a known field; the fields here are " + String.join(", ", known));
  }

  private static <R> R read(JsonNode body, Class<R> type) {
    try {
      return JSON.treeToValue(body, type);
    } catch (JsonMappingException e) {
      throw e.getCause() instanceof IllegalArgumentException refused ? refused : wrong(body, e);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a tree is JSON already", e);
    }
  }

  private static ProblemException wrong(JsonNode body, JsonMappingException e) {
    String path = "";
    JsonNode value = body;
    for (JsonMappingException.Reference step : e.getPath()) {
      String name = step.getFieldName();
      path += name == null ? "[" + step.getIndex() + "]" : path.isEmpty() ? name : "." + name;
      value = name == null ? value.path(step.getIndex()) : value.path(name);
    }
    if (e instanceof UnrecognizedPropertyException strange) {
      Set<String> known = new TreeSet<>(e.getPath().size() == 1 ? OF_SENDER : List.of());
      strange.getKnownPropertyIds().forEach(name -> known.add(name.toString()));
      return unknown(path, known);
    }
    String wanted =
        e instanceof MismatchedInputException other && other.getTargetType() != null
            ? inWords(other.getTargetType())
            : "a number within range";
    String shown = Text.cut(value.toString(), LONGEST_SHOWN);
    return value.isMissingNode() || value.isNull()
        ? wrong(path, "is missing; it should be " + wanted)
        : wrong(path, "should be " + wanted + ", is " + shown);
  }

  private static String inWords(Class<?> type) {
    if (type.isEnum()) {
      return "one of " + Arrays.toString(type.getEnumConstants()).replaceAll("[\\[\\]]", "");
    }
    if (type == String.class || type == boolean.class || type == Boolean.class) {
      return type == String.class ? "a text that is not blank" : "true or false";
    }
    if (type.isPrimitive() || Number.class.isAssignableFrom(type)) {
      return "a whole number";
    }
    return Collection.class.isAssignableFrom(type) ? "a list" : "an object";
  }

  /** Makes Jackson honour {@link OptionalField} and refuse blank strings. */
  private static final class Strict extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public Boolean hasRequiredMarker(AnnotatedMember field) {
      return !field.hasAnnotation(OptionalField.class) && field.getRawType() != boolean.class;
    }

    @Override
    public JsonSetter.Value findSetterInfo(Annotated field) {
      boolean canBeEmpty = field.getRawType() == String.class || field.getType().isContainerType();
      Nulls absent =
          hasRequiredMarker((AnnotatedMember) field)
              ? Nulls.FAIL
              : canBeEmpty ? Nulls.AS_EMPTY : Nulls.SET;
      return JsonSetter.Value.construct(absent, Nulls.FAIL)
          .withOverrides(super.findSetterInfo(field));
    }

    @Override
    public @Nullable Object findDeserializer(Annotated of) {
      return of instanceof AnnotatedMember && of.getRawType() == String.class
          ? NotBlank.class
          : null;
    }
  }

  private static final class NotBlank extends StringDeserializer {
    private static final long serialVersionUID = 1L;

    @Override
    public String deserialize(JsonParser in, DeserializationContext context) throws IOException {
      String text = super.deserialize(in, context);
      return text.isBlank() ? context.reportInputMismatch(String.class, "blank") : text;
    }
  }
}
