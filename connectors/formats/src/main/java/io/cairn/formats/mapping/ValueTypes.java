package io.cairn.formats.mapping;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link RecordType} of a record class, and the types of all its components, by
 * reflection. This class is not thread-safe.
 */
public final class ValueTypes {
  private final Map<Class<?>, RecordType> known = new HashMap<>();

  private final Predicate<RecordComponent> isRequired;

  private ValueTypes(Predicate<RecordComponent> isRequired) {
    this.isRequired = isRequired;
  }

  /**
   * Returns the type of a record class.
   *
   * @param isRequired selects the components that must not be null when a record is read
   */
  public static RecordType of(Class<? extends Record> type, Predicate<RecordComponent> isRequired) {
    return new ValueTypes(isRequired).record(type);
  }

  /** Returns the type of a record class in which no component is required. */
  public static RecordType of(Class<? extends Record> type) {
    return of(type, component -> false);
  }

  private RecordType record(Class<?> type) {
    RecordType before = known.get(type);
    if (before != null) {
      return before;
    }
    RecordComponent[] declared = type.getRecordComponents();
    try {
      MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
      Class<?>[] parameters =
          Arrays.stream(declared).map(RecordComponent::getType).toArray(Class<?>[]::new);
      MethodHandle constructor =
          lookup
              .findConstructor(type, MethodType.methodType(void.class, parameters))
              .asSpreader(Object[].class, parameters.length)
              .asType(MethodType.methodType(Object.class, Object[].class));
      RecordType record = new RecordType(type, constructor);
      known.put(type, record);
      List<RecordType.Component> components = new ArrayList<>();
      for (RecordComponent component : declared) {
        MethodHandle getter =
            lookup
                .unreflect(component.getAccessor())
                .asType(MethodType.methodType(Object.class, Object.class));
        components.add(
            new RecordType.Component(
                component.getName(),
                value(component.getGenericType()),
                component.getGenericType(),
                isRequired.test(component),
                getter));
      }
      record.complete(components);
      return record;
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("the record " + type.getName() + " is not accessible", e);
    }
  }

  private ValueType value(Type type) {
    if (type instanceof Class<?> plain) {
      return plain(plain);
    }
    if (type instanceof WildcardType wildcard) {
      return value(wildcard.getUpperBounds()[0]);
    }
    if (type instanceof GenericArrayType array
        && array.getGenericComponentType() instanceof ParameterizedType element) {
      return SequenceType.arrayOf(value(element), (Class<?>) element.getRawType());
    }
    if (type instanceof ParameterizedType generic) {
      ValueType container = container((Class<?>) generic.getRawType(), generic);
      if (container != null) {
        return container;
      }
    }
    return new OtherType(type);
  }

  private @Nullable ValueType container(Class<?> raw, ParameterizedType generic) {
    Type[] declared = generic.getActualTypeArguments();
    if (raw == Optional.class) {
      return new OptionalType(value(declared[0]));
    }
    if (declared.length == 1) {
      Supplier<Collection<Object>> maker = SequenceType.maker(raw);
      return maker == null ? null : new SequenceType(value(declared[0]), maker, Object.class);
    }
    Supplier<Map<Object, Object>> maker = MapType.maker(raw);
    return maker == null || declared.length != 2
        ? null
        : new MapType(value(declared[0]), value(declared[1]), maker);
  }

  private ValueType plain(Class<?> type) {
    ScalarType scalar = ScalarTypes.of(type);
    if (scalar != null) {
      return scalar;
    }
    if (type.isArray()) {
      return SequenceType.arrayOf(value(type.getComponentType()), type.getComponentType());
    }
    return type.isRecord() && type.getTypeParameters().length == 0
        ? record(type)
        : new OtherType(type);
  }
}
