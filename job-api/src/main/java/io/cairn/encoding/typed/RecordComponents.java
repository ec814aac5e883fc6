package io.cairn.encoding.typed;

import io.cairn.api.Internal;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives reflective access to one Java record class. It reads the components (the fields) of an
 * instance, and builds an instance from the values of its components. This class is immutable.
 */
@Internal
public final class RecordComponents {
  private static final ClassValue<RecordComponents> BY_CLASS =
      new ClassValue<>() {
        @Override
        protected RecordComponents computeValue(Class<?> type) {
          try {
            return new RecordComponents(type);
          } catch (IllegalAccessException | NoSuchMethodException e) {
            throw new IllegalArgumentException(
                "record " + type.getName() + " is not accessible: " + e, e);
          }
        }
      };

  private final String recordName;
  private final List<String> names;
  private final List<Class<?>> boxedTypes = new ArrayList<>();
  private final List<MethodHandle> accessors = new ArrayList<>();
  private final MethodHandle constructor;

  private RecordComponents(Class<?> type) throws IllegalAccessException, NoSuchMethodException {
    MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
    List<String> all = new ArrayList<>();
    List<Class<?>> types = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      all.add(component.getName());
      types.add(component.getType());
      boxedTypes.add(MethodType.methodType(component.getType()).wrap().returnType());
      accessors.add(
          lookup
              .unreflect(component.getAccessor())
              .asType(MethodType.methodType(Object.class, Object.class)));
    }
    recordName = type.getSimpleName();
    names = List.copyOf(all);
    constructor =
        lookup
            .findConstructor(type, MethodType.methodType(void.class, types))
            .asSpreader(Object[].class, types.size())
            .asType(MethodType.methodType(Object.class, Object[].class));
  }

  /** Returns the components of a record class. The result is cached. */
  public static RecordComponents of(Class<? extends Record> type) {
    return BY_CLASS.get(type);
  }

  /** Returns the names of the components, in the order of their declaration. */
  public List<String> names() {
    return names;
  }

  /**
   * Returns the position of a component.
   *
   * @throws IllegalArgumentException if the class has no component of this name
   */
  public int indexOf(String name) {
    int index = names.indexOf(name);
    if (index < 0) {
      throw new IllegalArgumentException(
          "%s has no component '%s'; it has %s".formatted(recordName, name, names));
    }
    return index;
  }

  /** Returns the class of a component. For a primitive type, it returns the wrapper class. */
  public Class<?> boxedType(int index) {
    return boxedTypes.get(index);
  }

  /** Returns the value of one component of a record of this class. */
  public Object get(Record record, int index) {
    try {
      return (Object) accessors.get(index).invokeExact((Object) record);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("an accessor of record " + recordName + " failed", e);
    }
  }

  /** Builds a record from the values of all its components. */
  public Object build(Object[] values) {
    try {
      return (Object) constructor.invokeExact(values);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("the constructor of record " + recordName + " failed", e);
    }
  }
}
