package io.cairn.encoding.typed;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The binary formats of {@code Optional}, {@code List}, {@code Set} and {@code Map}. An optional
 * begins with a byte that tells whether it has a value, and a collection begins with its size. The
 * elements follow.
 */
final class ContainerForms {

  /**
   * Limits the first allocation, so that a damaged size cannot exhaust the memory before the input
   * runs out.
   */
  private static final int MAX_INITIAL_CAPACITY = 1024;

  private ContainerForms() {}

  static ValueForm optional(ValueForm content) {
    return new ValueForm(ValueForm.word("optional", content.schema())) {
      @Override
      DeclaredType declared() {
        return declaredAround(content);
      }

      @Override
      void write(Object value, DataOutput out) throws IOException {
        Optional<?> optional = (Optional<?>) value;
        out.writeBoolean(optional.isPresent());
        if (optional.isPresent()) {
          content.write(optional.get(), out);
        }
      }

      @Override
      Object read(DataInput in) throws IOException {
        return in.readBoolean() ? Optional.of(content.read(in)) : Optional.empty();
      }

      @Override
      Object whenAbsent(String component) {
        return Optional.empty();
      }
    };
  }

  static ValueForm list(ValueForm content) {
    return new ValueForm(ValueForm.word("list", content.schema())) {
      @Override
      DeclaredType declared() {
        return declaredAround(content);
      }

      @Override
      void write(Object value, DataOutput out) throws IOException {
        writeAll((List<?>) value, content, out);
      }

      @Override
      Object read(DataInput in) throws IOException {
        int size = Lengths.read(in);
        List<Object> values = new ArrayList<>(Math.min(size, MAX_INITIAL_CAPACITY));
        for (int i = 0; i < size; i++) {
          values.add(content.read(in));
        }
        return Collections.unmodifiableList(values);
      }
    };
  }

  static ValueForm set(ValueForm content) {
    return new ValueForm(ValueForm.word("set", content.schema())) {
      @Override
      DeclaredType declared() {
        return declaredAround(content);
      }

      @Override
      void write(Object value, DataOutput out) throws IOException {
        writeAll((Set<?>) value, content, out);
      }

      @Override
      Object read(DataInput in) throws IOException {
        int size = Lengths.read(in);
        Set<Object> values = new LinkedHashSet<>();
        for (int i = 0; i < size; i++) {
          values.add(content.read(in));
        }
        return Collections.unmodifiableSet(values);
      }
    };
  }

  static ValueForm map(ValueForm key, ValueForm value) {
    return new ValueForm(ValueForm.word("map", key.schema(), value.schema())) {
      @Override
      DeclaredType declared() {
        return declaredAround(key, value);
      }

      @Override
      void write(Object values, DataOutput out) throws IOException {
        Map<?, ?> map = (Map<?, ?>) values;
        Lengths.write(map.size(), out);
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          key.write(notNull(entry.getKey()), out);
          value.write(notNull(entry.getValue()), out);
        }
      }

      @Override
      Object read(DataInput in) throws IOException {
        int size = Lengths.read(in);
        Map<Object, Object> values = new LinkedHashMap<>();
        for (int i = 0; i < size; i++) {
          values.put(key.read(in), value.read(in));
        }
        return Collections.unmodifiableMap(values);
      }
    };
  }

  private static void writeAll(Collection<?> values, ValueForm content, DataOutput out)
      throws IOException {
    Lengths.write(values.size(), out);
    for (Object value : values) {
      content.write(notNull(value), out);
    }
  }

  private static Object notNull(@Nullable Object element) {
    if (element == null) {
      throw new NullElementException();
    }
    return element;
  }
}
