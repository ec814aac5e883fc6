package io.cairn.trial;

import io.cairn.api.Timestamped;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a value with the copy that its serializer has made. The classes need no {@code equals}
 * method, because the comparison descends into records, collections, arrays and fields.
 *
 * <p>Some differences are ignored: fields that are {@code transient}, the classes of collections,
 * the order of sets and maps, and the scale of a {@link BigDecimal}.
 */
final class ValueComparison {
  /** Deeper values count as equal. The limit protects the stack from a long linked list. */
  private static final int MAX_DEPTH = 64;

  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Loss> losses = new ArrayList<>();
  private final boolean repairs;

  /**
   * A part of a value that the copy does not have.
   *
   * @param text says which part it is, and how it differs
   * @param isCertain whether the value's own class says that the part matters. It is false for a
   *     field that no {@code equals} method covers, because such a field may be a cache.
   */
  record Loss(String text, boolean isCertain) {}

  /** The position of a part in the value. */
  private record Place(String path, int depth, boolean isCertain) {
    Place below(String step) {
      return new Place(path + step, depth + 1, isCertain);
    }
  }

  private ValueComparison(boolean repairs) {
    this.repairs = repairs;
  }

  /** Returns what the copy has lost. */
  static List<Loss> losses(@Nullable Object given, @Nullable Object copy) {
    return new ValueComparison(false).of(given, copy);
  }

  /** Works like {@link #losses}, and also sets the lost fields of the copy's plain objects. */
  static List<Loss> repair(@Nullable Object given, @Nullable Object copy) {
    return new ValueComparison(true).of(given, copy);
  }

  private List<Loss> of(@Nullable Object given, @Nullable Object copy) {
    String name = given == null ? "null" : given.getClass().getSimpleName();
    compare(given, copy, new Place(given instanceof Collection<?> ? "value" : name, 0, true));
    return losses;
  }

  @SuppressWarnings("ReferenceEquality") // the same object needs no comparison
  private void compare(@Nullable Object given, @Nullable Object copy, Place at) {
    if (given == copy || at.depth() > MAX_DEPTH) {
      return;
    }
    if (given == null || copy == null) {
      lose(given, copy, at);
    } else if (given instanceof Timestamped<?> one && copy instanceof Timestamped<?> other) {
      losses.addAll(new ValueComparison(repairs).of(one.record(), other.record()));
    } else if (given instanceof BigDecimal one && copy instanceof BigDecimal other) {
      if (one.compareTo(other) != 0) {
        lose(one, other, at);
      }
    } else if (given instanceof Optional<?> one && copy instanceof Optional<?> other) {
      compare(one.orElse(null), other.orElse(null), at);
    } else if (given instanceof Map.Entry<?, ?> one && copy instanceof Map.Entry<?, ?> other) {
      compare(one.getKey(), other.getKey(), at.below(".key"));
      compare(one.getValue(), other.getValue(), at.below(".value"));
    } else if (given instanceof Map<?, ?> one && copy instanceof Map<?, ?> other) {
      compareMaps(one, other, at);
    } else if (given instanceof Collection<?> one && copy instanceof Collection<?> other) {
      compareCollections(one, other, at);
    } else if (given.getClass().isArray() && copy.getClass().isArray()) {
      if (!Objects.deepEquals(given, copy)) {
        compareInOrder(elements(given), elements(copy), at);
      }
    } else {
      compareObjects(given, copy, at);
    }
  }

  private static List<?> elements(Object array) {
    return IntStream.range(0, Array.getLength(array)).mapToObj(i -> Array.get(array, i)).toList();
  }

  private void compareMaps(Map<?, ?> given, Map<?, ?> copy, Place at) {
    if (given.size() == copy.size() && copy.keySet().containsAll(given.keySet())) {
      given.forEach((key, value) -> compare(value, copy.get(key), at.below("[…]")));
    } else {
      compareInAnyOrder(given.entrySet(), copy.entrySet(), at);
    }
  }

  private void compareCollections(Collection<?> given, Collection<?> copy, Place at) {
    boolean ordered =
        (given instanceof List<?> || given instanceof Deque<?>) && !(copy instanceof Set<?>);
    if (ordered) {
      compareInOrder(new ArrayList<>(given), new ArrayList<>(copy), at);
    } else if (!(given instanceof Set<?> one
        && copy instanceof Set<?> other
        && one.equals(other))) {
      compareInAnyOrder(given, copy, at);
    }
  }

  private void compareInOrder(List<?> given, List<?> copy, Place at) {
    compare(given.size(), copy.size(), at.below(".size()"));
    for (int i = 0; i < given.size() && given.size() == copy.size(); i++) {
      compare(given.get(i), copy.get(i), at.below("[" + i + "]"));
    }
  }

  /** Pairs the elements that are alike, and compares the rest in the order of iteration. */
  private void compareInAnyOrder(Collection<?> given, Collection<?> copy, Place at) {
    if (given.size() != copy.size()) {
      lose(given.size(), copy.size(), at.below(".size()"));
      return;
    }
    List<Object> unmatched = new ArrayList<>();
    List<Object> candidates = new ArrayList<>(copy);
    for (Object element : given) {
      OptionalInt match =
          IntStream.range(0, candidates.size())
              .filter(i -> isAlike(element, candidates.get(i), at))
              .findFirst();
      if (match.isPresent()) {
        candidates.remove(match.getAsInt());
      } else {
        unmatched.add(element);
      }
    }
    for (int i = 0; i < unmatched.size(); i++) {
      compare(unmatched.get(i), candidates.get(i), at.below("[…]"));
    }
  }

  private boolean isAlike(@Nullable Object given, @Nullable Object copy, Place at) {
    ValueComparison inner = new ValueComparison(false);
    inner.visited.addAll(visited);
    inner.compare(given, copy, at.below(""));
    return inner.losses.isEmpty();
  }

  private void compareObjects(Object given, Object copy, Place at) {
    Class<?> type = given.getClass();
    Optional<List<Field>> fields = ComparedFields.of(type);
    boolean hasEquals = ComparedFields.hasEquals(type);
    if (fields.isEmpty() || type != copy.getClass()) {
      if (hasEquals && !given.equals(copy)) {
        lose(given, copy, at);
      } else if (!hasEquals && (given instanceof Number || given instanceof CharSequence)) {
        // AtomicLong and StringBuilder have no equals method, but their text is their value.
        compare(given.toString(), copy.toString(), at);
      }
    } else if (visited.add(given)) {
      boolean matters = type.isRecord() || (hasEquals && !given.equals(copy));
      Place inside = new Place(at.path(), at.depth(), at.isCertain() && matters);
      fields.get().forEach(field -> compareField(field, given, copy, inside));
      visited.remove(given);
    }
  }

  private void compareField(Field field, Object given, Object copy, Place at) {
    int known = losses.size();
    try {
      compare(field.get(given), field.get(copy), at.below("." + field.getName()));
      if (repairs && losses.size() > known && !given.getClass().isRecord()) {
        field.set(copy, field.get(given));
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("the field " + field + " cannot be compared", e);
    }
  }

  private void lose(@Nullable Object given, @Nullable Object copy, Place at) {
    String text =
        "%s was %s, and is read back as %s"
            .formatted(at.path(), OutputDifference.quote(given), OutputDifference.quote(copy));
    losses.add(new Loss(text, at.isCertain()));
  }
}
