package io.cairn.encoding.typed;

import io.cairn.encoding.schema.Schema;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the binary format ({@link ValueForm}) of a class and of all types within it, by
 * reflection. This class is not thread-safe.
 */
final class Forms {

  private final Deque<Class<?>> within = new ArrayDeque<>();
  private final Map<Class<?>, OwnSerializer> own;

  /**
   * Makes a builder of formats.
   *
   * @param own the custom serializers that the job supplies, by class. A custom serializer takes
   *     precedence over the built-in format of its class, if there is one.
   */
  Forms(Map<Class<?>, OwnSerializer> own) {
    this.own = own;
  }

  /**
   * Returns the format of a Java record class.
   *
   * @throws IllegalArgumentException if one of its fields has an unsupported type; the message
   *     names the field
   */
  RecordForm record(Class<?> type) {
    if (within.contains(type)) {
      throw unsupported(type, "record " + type.getSimpleName() + " contains itself");
    }
    within.push(type);
    try {
      MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
      List<RecordComponentForm> components = new ArrayList<>();
      for (RecordComponent component : type.getRecordComponents()) {
        components.add(component(component, lookup));
      }
      List<DeclaredType> others = own.values().stream().map(Forms::declaredOf).toList();
      return new RecordForm(
          type,
          List.copyOf(components),
          constructor(type, lookup),
          Annotations.ofRecord(type, components, others));
    } catch (IllegalAccessException | NoSuchMethodException e) {
      throw new IllegalArgumentException(
          "record " + type.getName() + " is not accessible: " + e, e);
    } finally {
      within.pop();
    }
  }

  private RecordComponentForm component(RecordComponent component, MethodHandles.Lookup lookup)
      throws IllegalAccessException {
    ValueForm form;
    try {
      form = form(component.getGenericType());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          component.getDeclaringRecord().getSimpleName()
              + "."
              + component.getName()
              + ": "
              + e.getMessage(),
          e);
    }
    MethodHandle accessor = lookup.unreflect(component.getAccessor());
    return new RecordComponentForm(component.getName(), form, accessor);
  }

  private static MethodHandle constructor(Class<?> type, MethodHandles.Lookup lookup)
      throws NoSuchMethodException, IllegalAccessException {
    Class<?>[] parameters =
        Arrays.stream(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    return lookup.findConstructor(type, MethodType.methodType(void.class, parameters));
  }

  private ValueForm form(Type type) {
    if (type instanceof Class<?> plain) {
      return plainForm(plain);
    }
    if (type instanceof ParameterizedType container) {
      Type[] arguments = container.getActualTypeArguments();
      Type raw = container.getRawType();
      if (raw == Optional.class) {
        return ContainerForms.optional(form(arguments[0]));
      } else if (raw == List.class) {
        return ContainerForms.list(form(arguments[0]));
      } else if (raw == Set.class) {
        return ContainerForms.set(form(arguments[0]));
      } else if (raw == Map.class) {
        return ContainerForms.map(form(arguments[0]), form(arguments[1]));
      }
    }
    throw unsupported(type, type.getTypeName() + " cannot be written");
  }

  ValueForm plainForm(Class<?> type) {
    OwnSerializer given = own.get(type);
    if (given != null) {
      return ownForm(type, given);
    }
    @Nullable ValueForm scalar = ScalarForms.of(type);
    if (scalar != null) {
      return scalar;
    }
    if (type.isEnum()) {
      return new EnumForm(type);
    }
    if (type.isRecord() && type.getTypeParameters().length == 0) {
      return record(type);
    }
    if (ProtobufClass.is(type)) {
      return new ProtobufForm(ProtobufClass.of(type));
    }
    throw unsupported(type, type.getTypeName() + " cannot be written");
  }

  /** Only records and enums have the same bytes within a record as on their own. */
  private static DeclaredType declaredOf(OwnSerializer given) {
    DeclaredType type = given.declaredType();
    if (!(type.schema() instanceof Schema.Plain)) {
      return type;
    }
    DeclaredType opaque = DeclaredType.opaque(given.schema(), given);
    for (DeclaredType.Migration migration : type.migrations()) {
      opaque = opaque.with(migration);
    }
    return opaque;
  }

  private static ValueForm ownForm(Class<?> type, OwnSerializer given) {
    Schema schema = Schema.parse(given.schema());
    Schema within = new Schema.RecordType("R", List.of(new Schema.Component("c", schema)));
    if (!Schema.parse(within.text()).equals(within)) {
      throw new IllegalArgumentException(
          "the schema '"
              + given.schema()
              + "' of the serializer for "
              + type.getSimpleName()
              + " cannot be embedded in a record's schema; use letters, digits and spaces");
    }
    return new ValueForm(schema) {
      @Override
      DeclaredType declared() {
        return declaredOf(given);
      }

      @Override
      void write(Object value, DataOutput out) throws IOException {
        given.write(value, out);
      }

      @Override
      Object read(DataInput in) throws IOException {
        return given.read(in);
      }
    };
  }

  private static IllegalArgumentException unsupported(Type type, String problem) {
    return new IllegalArgumentException(
        problem
            + "; a record may hold "
            + ScalarForms.names()
            + ", enums, other records without type parameters, protobuf messages, and Optional,"
            + " List, Set and Map of these ("
            + type.getTypeName()
            + " can have a serializer of your own: see Serializers.records)");
  }
}
