package io.cairn.formats;

import java.lang.invoke.MethodHandle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A Java record. Immutable once {@link ValueTypes} has made it. */
final class RecordType implements ValueType {

  /**
   * One component.
   *
   * @param getter as (Object)Object
   */
  record Component(String name, ValueType type, boolean required, MethodHandle getter) {

    /** Its value in a record. */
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

  /** Known after the type itself: a record may hold others of its own type. */
  private List<Component> components = List.of();

  private List<String> names = List.of();

  /**
   * @param constructor the canonical one, as (Object[])Object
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
   * Makes a record.
   *
   * @param parts what stands in the file for each component; used up
   * @param called what the file calls them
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
