package io.cairn.formats.mapping;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The type of a Java record class, with access to its components and its canonical constructor. An
 * instance is immutable once {@link ValueTypes} has completed it.
 */
public final class RecordType implements ValueType {

  /**
   * One component of a record.
   *
   * @param declaredType the generic Java type of the component, for error messages
   * @param required whether a null value makes the record broken when it is read
   * @param getter the accessor, adapted to the method type {@code (Object)Object}
   */
  public record Component(
      String name, ValueType type, Type declaredType, boolean required, MethodHandle getter) {

    /** Returns the value of this component in the given record. */
    public @Nullable Object in(Object record) {
      try {
        return (Object) getter.invokeExact(record);
      } catch (RuntimeException | Error e) {
        throw e;
      } catch (Throwable e) {
        throw new IllegalStateException("the accessor of " + name + " failed", e);
      }
    }
  }

  private final Class<?> type;
  private final MethodHandle constructor;

  /** The components. They are set after construction, because a record may contain its own type. */
  private List<Component> components = List.of();

  private List<String> names = List.of();

  /**
   * Creates a type that has no components until {@link #complete} is called.
   *
   * @param constructor the canonical constructor, adapted to the method type {@code
   *     (Object[])Object}
   */
  public RecordType(Class<?> type, MethodHandle constructor) {
    this.type = type;
    this.constructor = constructor;
  }

  public void complete(List<Component> known) {
    components = List.copyOf(known);
    names = components.stream().map(Component::name).toList();
  }

  public Class<?> type() {
    return type;
  }

  public List<Component> components() {
    return components;
  }

  public List<String> names() {
    return names;
  }

  @Override
  public @Nullable Object from(@Nullable Object found, SpellingRules spelling) {
    if (found == null) {
      return null;
    }
    if (found instanceof @Nullable Object[] values && values.length == components.size()) {
      return make(values, names, spelling);
    }
    throw ValueType.unfit(found, "a record");
  }

  /**
   * Converts the values that a format has read to the types of the components, and creates a record
   * from them.
   *
   * @param values the unconverted value of each component; this method overwrites the array
   * @param fileNames the name of each component in the file, for error messages
   */
  Object make(@Nullable Object[] values, List<String> fileNames, SpellingRules spelling) {
    for (int i = 0; i < values.length; i++) {
      try {
        Component component = components.get(i);
        values[i] = component.type().from(values[i], spelling);
        if (values[i] == null && component.required()) {
          throw new UnfitValueException("is required, but it is missing or null", null);
        }
      } catch (UnfitValueException e) {
        throw e.in(fileNames.get(i));
      }
    }
    try {
      return (Object) constructor.invokeExact(values);
    } catch (RuntimeException e) {
      throw new UnfitValueException("is refused by its record's constructor: " + e.getMessage(), e);
    } catch (Error e) {
      throw e;
    } catch (Throwable e) {
      throw new UnfitValueException("is refused by its record's constructor: " + e, e);
    }
  }
}
