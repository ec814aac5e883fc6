package io.cairn.formats;

import java.lang.invoke.MethodHandle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The type of a Java record class, with access to its components and its canonical constructor. An
 * instance is immutable once {@link ValueTypes} has completed it.
 */
final class RecordType implements ValueType {

  /**
   * One component of a record.
   *
   * @param required whether a null value makes the record broken when it is read
   * @param getter the accessor, adapted to the method type {@code (Object)Object}
   */
  record Component(String name, ValueType type, boolean required, MethodHandle getter) {

    /** Returns the value of this component in the given record. */
    @Nullable Object in(Object record) {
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
  RecordType(Class<?> type, MethodHandle constructor) {
    this.type = type;
    this.constructor = constructor;
  }

  void complete(List<Component> known) {
    components = List.copyOf(known);
    names = components.stream().map(Component::name).toList();
  }

  Class<?> type() {
    return type;
  }

  List<Component> components() {
    return components;
  }

  List<String> names() {
    return names;
  }

  @Override
  public @Nullable Object from(@Nullable Object found, Spelling spelling) {
    if (found == null) {
      return null;
    }
    if (found instanceof @Nullable Object[] parts && parts.length == components.size()) {
      return make(parts, names, spelling);
    }
    throw ValueType.unfit(found, "a record");
  }

  /**
   * Converts raw values and creates a record from them.
   *
   * @param values the raw value of each component; this method overwrites the array
   * @param fileNames the name of each component in the file, for error messages
   */
  Object make(@Nullable Object[] parts, List<String> called, Spelling spelling) {
    for (int i = 0; i < parts.length; i++) {
      try {
        Component component = components.get(i);
        parts[i] = component.type().from(parts[i], spelling);
        if (parts[i] == null && component.required()) {
          throw new UnfitValueException("is required, but it is missing or null", null);
        }
      } catch (UnfitValueException e) {
        throw e.in(called.get(i));
      }
    }
    try {
      return (Object) constructor.invokeExact(parts);
    } catch (RuntimeException e) {
      throw new UnfitValueException("is refused by its record: " + e.getMessage(), e);
    } catch (Error e) {
      throw e;
    } catch (Throwable e) {
      throw new UnfitValueException("is refused by its record: " + e, e);
    }
  }
}
