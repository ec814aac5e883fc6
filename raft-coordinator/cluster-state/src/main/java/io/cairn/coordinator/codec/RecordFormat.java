package io.cairn.coordinator.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.NotStored;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads a Java record as a protobuf message. The field numbers come from the {@link
 * Field} annotations of the record's components. The bytes are the same as those that the protobuf
 * library would write. The format of each type is derived once, by reflection. This class is
 * immutable.
 *
 * <p>A component that is itself a record may be flattened. Its components then become fields of the
 * outer message, instead of forming a nested message. "The message's record" always means the
 * outermost record.
 */
final class RecordFormat {
  private static final ClassValue<RecordFormat> ALL =
      new ClassValue<>() {
        @Override
        protected RecordFormat computeValue(Class<?> type) {
          return new RecordFormat(type);
        }
      };

  /**
   * A component that is stored as one field, or as one {@code oneof}.
   *
   * @param components the path from the message's record to this component, through any flattened
   *     records
   */
  record Leaf(
      int field, int slot, Getter getter, ValueFormat format, List<RecordComponent> components) {
    /**
     * Returns whether older releases may safely skip the field. Such a field may be written even
     * before the whole cluster has switched to the format version that introduced it.
     */
    boolean isIgnorable() {
      return components.stream()
          .map(component -> component.getAnnotation(Field.class))
          .anyMatch(annotation -> annotation != null && annotation.ignorable());
    }
  }

  /**
   * The path from a message's record to a nested component. It lists the components along the way
   * and their getters.
   */
  private record Path(List<RecordComponent> components, List<Function<Object, Object>> steps) {
    static final Path START = new Path(List.of(), List.of());

    Path into(RecordComponent component) {
      return new Path(plus(components, component), plus(steps, Reflected.getter(component)));
    }

    Path through(StandIn other) {
      return new Path(components, plus(steps, other.to()));
    }

    private static <T> List<T> plus(List<T> list, T last) {
      return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
  }

  /** Gets a component's value from the message's record. It returns null if the value is absent. */
  interface Getter {
    @Nullable Object of(Object message);

    /** Returns a getter that follows the path through flattened records. */
    static Getter along(List<Function<Object, Object>> path) {
      Function<Object, Object> last = path.get(path.size() - 1);
      if (path.size() == 1) {
        return last::apply;
      }
      Getter outer = along(path.subList(0, path.size() - 1));
      return message -> {
        Object value = outer.of(message);
        return value == null ? null : last.apply(value);
      };
    }
  }

  /**
   * Builds a component's value from the fields that were read. It returns null if those fields were
   * absent.
   */
  private interface Assembler {
    @Nullable Object of(@Nullable Object[] read);
  }

  /** The fields, in the order in which they are written. */
  private final Leaf[] leaves;

  private final @Nullable Leaf[] byField;
  private final Assembler whole;

  private RecordFormat(Class<?> type) {
    TreeMap<Integer, Leaf> fields = new TreeMap<>();
    List<Leaf> found = new ArrayList<>();
    this.whole = new Layout(found, fields).group(type, Path.START, new int[0], false);
    this.leaves = fields.values().stream().distinct().toArray(Leaf[]::new);
    this.byField = new @Nullable Leaf[fields.isEmpty() ? 0 : fields.lastKey() + 1];
    fields.forEach((field, leaf) -> byField[field] = leaf);
  }

  static RecordFormat of(Class<?> type) {
    return ALL.get(type);
  }

  /** Returns the fields, in the order in which they are written. */
  List<Leaf> leaves() {
    return List.of(leaves);
  }

  void write(WireBuffer out, Object message) {
    for (Leaf leaf : leaves) {
      Object value = leaf.getter.of(message);
      if (value != null) {
        leaf.format.write(out, leaf.field, value, false);
      }
    }
  }

  /**
   * Reads a message up to the end of the input or its current limit. Unknown fields are skipped.
   */
  Object read(CodedInputStream in) throws IOException {
    @Nullable Object[] read = new @Nullable Object[leaves.length];
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int field = WireFormat.getTagFieldNumber(tag);
      Leaf leaf = field < byField.length ? byField[field] : null;
      if (leaf == null) {
        in.skipField(tag);
      } else {
        read[leaf.slot] = leaf.format.read(in, tag, read[leaf.slot]);
      }
    }
    return built(read);
  }

  /** Returns the record that results from decoding an empty message. */
  Object empty() {
    return built(new @Nullable Object[leaves.length]);
  }

  private Object built(@Nullable Object[] read) {
    Object value = whole.of(read);
    if (value == null) {
      throw new IllegalStateException("decoding a message produced no record");
    }
    return value;
  }

  /** Collects the fields of a record, including the fields of its flattened records. */
  private record Layout(List<Leaf> found, TreeMap<Integer, Leaf> fields) {
    /**
     * Collects the fields of a record whose components are stored directly in the message, and not
     * in a nested message.
     *
     * @param numbers the field numbers of its components; empty if the components declare their own
     */
    Assembler group(Class<?> type, Path path, int[] numbers, boolean nullable) {
      RecordComponent[] components = type.getRecordComponents();
      Assembler[] assemblers = new Assembler[components.length];
      int first = found.size();
      for (int i = 0; i < components.length; i++) {
        int[] number = numbers.length == 0 ? numbers : new int[] {numberOf(numbers, i)};
        assemblers[i] = assembler(components[i], path, number);
      }
      int end = found.size();
      MethodHandle constructor = Reflected.constructor(type);
      return read -> {
        boolean isThere = !nullable;
        for (int i = first; i < end && !isThere; i++) {
          isThere = read[i] != null;
        }
        if (!isThere) {
          return null;
        }
        @Nullable Object[] values = new @Nullable Object[assemblers.length];
        for (int i = 0; i < assemblers.length; i++) {
          values[i] = assemblers[i].of(read);
        }
        return Reflected.make(constructor, values);
      };
    }

    /**
     * Returns a component's field number. If fewer numbers are given than there are components, the
     * remaining components are numbered consecutively after the last given number.
     */
    private static int numberOf(int[] numbers, int component) {
      int last = numbers.length - 1;
      return component <= last ? numbers[component] : numbers[last] + component - last;
    }

    private Assembler assembler(RecordComponent component, Path outer, int[] number) {
      Field field = component.getAnnotation(Field.class);
      boolean numbered = field != null || number.length > 0;
      if (numbered == component.isAnnotationPresent(NotStored.class)) {
        throw new IllegalStateException(
            "%s.%s must have either a number (@Field) or a reason to have none (@NotStored)"
                .formatted(component.getDeclaringRecord().getSimpleName(), component.getName()));
      }
      if (!numbered) {
        Object nothing = Reflected.nothing(component.getType());
        return read -> nothing;
      }
      int[] numbers = number.length > 0 || field == null ? number : field.value();
      boolean nullable = isNullable(component.getAnnotatedType());
      Path path = outer.into(component);
      StandIn other = StandIn.of(component.getType());
      Class<?> type = other == null ? component.getType() : other.type();
      if (!type.isRecord() || numbers.length == 1) {
        return leaf(numbers, path, TypeFormats.of(component.getGenericType(), field), nullable);
      }
      if (other == null) {
        return group(type, path, numbers, nullable);
      }
      Assembler stood = group(type, path.through(other), numbers, nullable);
      return read -> {
        Object value = stood.of(read);
        return value == null ? null : other.from().apply(value);
      };
    }

    private Assembler leaf(int[] numbers, Path path, ValueFormat format, boolean nullable) {
      int slot = found.size();
      Iterable<Integer> all =
          format instanceof OneOfFormat oneOf ? oneOf.fields() : List.of(numbers[0]);
      Leaf leaf =
          new Leaf(
              all.iterator().next(), slot, Getter.along(path.steps()), format, path.components());
      found.add(leaf);
      for (int field : all) {
        if (fields.put(field, leaf) != null) {
          throw new IllegalStateException("two components have the field number " + field);
        }
      }
      return read -> nullable && read[slot] == null ? null : format.finish(read[slot]);
    }

    private static boolean isNullable(AnnotatedElement type) {
      return type.isAnnotationPresent(Nullable.class);
    }
  }
}
