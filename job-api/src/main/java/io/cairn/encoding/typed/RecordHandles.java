package io.cairn.encoding.typed;

import static java.lang.invoke.MethodType.methodType;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Builds method handles that serialize and deserialize a Java record as fast as handwritten code.
 * One method handle covers all components (fields) of the record, so the JIT compiler can inline
 * the code for all of them. The common primitive types are not boxed.
 */
final class RecordHandles {
  private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

  /**
   * For each primitive type, the suffix of its methods in {@code DataInput} and {@code DataOutput}.
   */
  private static final Map<Class<?>, String> NUMBERS =
      Map.of(
          long.class, "Long",
          int.class, "Int",
          double.class, "Double",
          boolean.class, "Boolean",
          float.class, "Float");

  private RecordHandles() {}

  /**
   * Returns a handle of type (DataInput)Object that reads all components and builds the record.
   *
   * @param constructor the canonical constructor
   */
  static MethodHandle reader(MethodHandle constructor, List<RecordComponentForm> components)
      throws IllegalAccessException, NoSuchMethodException {
    MethodHandle[] readers = new MethodHandle[components.size()];
    for (int i = 0; i < readers.length; i++) {
      readers[i] = reader(constructor.type().parameterType(i), components.get(i).form());
    }
    MethodHandle all = MethodHandles.filterArguments(constructor, 0, readers);
    return MethodHandles.permuteArguments(
        all.asType(all.type().changeReturnType(Object.class)),
        methodType(Object.class, DataInput.class),
        new int[readers.length]);
  }

  private static MethodHandle reader(Class<?> type, ValueForm form)
      throws IllegalAccessException, NoSuchMethodException {
    String number = NUMBERS.get(type);
    if (number != null) {
      return LOOKUP.findVirtual(DataInput.class, "read" + number, methodType(type));
    }
    return LOOKUP
        .findVirtual(ValueForm.class, "read", methodType(Object.class, DataInput.class))
        .bindTo(form)
        .asType(methodType(type, DataInput.class));
  }

  /**
   * Returns a handle of type (Object, DataOutput)void that writes all components in their order.
   */
  static MethodHandle writer(List<RecordComponentForm> components)
      throws IllegalAccessException, NoSuchMethodException {
    MethodHandle all = MethodHandles.empty(methodType(void.class, Object.class, DataOutput.class));
    for (int i = components.size() - 1; i >= 0; i--) {
      all = MethodHandles.foldArguments(all, writer(components.get(i)));
    }
    return all;
  }

  /** Returns a handle of type (Object)boolean that tells whether any component is null. */
  static MethodHandle nullFinder(List<RecordComponentForm> components)
      throws IllegalAccessException, NoSuchMethodException {
    MethodHandle isNull =
        LOOKUP.findStatic(Objects.class, "isNull", methodType(boolean.class, Object.class));
    MethodHandle any = constant(false);
    for (RecordComponentForm component : components) {
      if (!component.accessor().type().returnType().isPrimitive()) {
        MethodHandle value = component.accessor().asType(methodType(Object.class, Object.class));
        any =
            MethodHandles.guardWithTest(
                MethodHandles.filterReturnValue(value, isNull), constant(true), any);
      }
    }
    return any;
  }

  private static MethodHandle constant(boolean value) {
    return MethodHandles.dropArguments(
        MethodHandles.constant(boolean.class, value), 0, Object.class);
  }

  /** Returns a handle of type (Object, DataOutput)void that writes one component of a record. */
  private static MethodHandle writer(RecordComponentForm component)
      throws IllegalAccessException, NoSuchMethodException {
    MethodHandle accessor = component.accessor();
    Class<?> type = accessor.type().returnType();
    MethodType whole = methodType(void.class, Object.class, DataOutput.class);
    String number = NUMBERS.get(type);
    MethodHandle write;
    if (number != null) {
      MethodHandle target =
          LOOKUP.findVirtual(DataOutput.class, "write" + number, methodType(void.class, type));
      write = MethodHandles.permuteArguments(target, whole.insertParameterTypes(0, type), 2, 0);
    } else {
      write = LOOKUP.findVirtual(ValueForm.class, "write", whole).bindTo(component.form());
      write =
          MethodHandles.dropArguments(write, 1, Object.class)
              .asType(whole.insertParameterTypes(0, type));
    }
    return MethodHandles.foldArguments(write, accessor.asType(methodType(type, Object.class)));
  }

  /**
   * Handles an exception from a method handle. An {@code IOException} or an unchecked exception is
   * rethrown. Any other exception is wrapped in an {@code IOException}, which is returned for the
   * caller to throw.
   */
  static IOException thrown(String what, Throwable thrown) throws IOException {
    if (thrown instanceof IOException e) {
      throw e;
    } else if (thrown instanceof RuntimeException e) {
      throw e;
    } else if (thrown instanceof Error e) {
      throw e;
    }
    return new IOException(what + " failed", thrown);
  }
}
