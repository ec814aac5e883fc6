package io.cairn.connect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Applies the chain of transforms that the setting {@code transforms} lists. This class is not
 * thread-safe.
 *
 * @param <R> the type of the records that the connector reads or writes
 */
final class Transforms<R extends ConnectRecord<R>> implements AutoCloseable {
  private final List<Step<R>> steps = new ArrayList<>();

  /**
   * One transform.
   *
   * @param only selects the records to which the transform applies, or is null if it applies to all
   * @param negated whether the transform applies to the records that are not selected
   */
  private record Step<R extends ConnectRecord<R>>(
      Transformation<R> transform, @Nullable Predicate<R> only, boolean negated) {}

  private Transforms() {}

  /** Creates the transforms that the settings name. */
  static <R extends ConnectRecord<R>> Transforms<R> of(Map<String, String> settings)
      throws IOException {
    return of(settings, false);
  }

  /**
   * Creates the transforms that the settings name.
   *
   * @param keepsNulls whether to configure the transforms so that they leave NULLs unchanged.
   *     Without this, most transforms replace a NULL with the column's default value. A transform's
   *     explicit settings take precedence.
   */
  // As in Kafka Connect, a transform is assumed to accept any kind of record.
  @SuppressWarnings("unchecked")
  static <R extends ConnectRecord<R>> Transforms<R> of(
      Map<String, String> settings, boolean keepsNulls) throws IOException {
    Transforms<R> all = new Transforms<>();
    Map<String, Predicate<R>> predicates = new HashMap<>();
    for (String name : names(settings.get("predicates"))) {
      Map<String, String> own = within(settings, "predicates." + name + ".");
      Predicate<R> predicate =
          Settings.instantiate(type(name, own), Predicate.class, "the predicate");
      predicate.configure(own);
      predicates.put(name, predicate);
    }
    for (String name : names(settings.get("transforms"))) {
      Map<String, String> own = within(settings, "transforms." + name + ".");
      String only = own.remove("predicate");
      boolean negated = Boolean.parseBoolean(own.remove("negate"));
      if (only != null && !predicates.containsKey(only)) {
        throw new IOException(
            "transforms.%s.predicate: there is no predicate '%s'".formatted(name, only));
      }
      Transformation<R> transform =
          Settings.instantiate(type(name, own), Transformation.class, "the transform");
      if (keepsNulls) {
        own.putIfAbsent("replace.null.with.default", "false");
      }
      transform.configure(own);
      all.steps.add(new Step<>(transform, only == null ? null : predicates.get(only), negated));
    }
    return all;
  }

  private static List<String> names(@Nullable String given) {
    return given == null || given.isBlank() ? List.of() : List.of(given.trim().split("\\s*,\\s*"));
  }

  private static Map<String, String> within(Map<String, String> settings, String prefix) {
    return settings.entrySet().stream()
        .filter(one -> one.getKey().startsWith(prefix))
        .collect(
            Collectors.toMap(one -> one.getKey().substring(prefix.length()), Map.Entry::getValue));
  }

  private static String type(String name, Map<String, String> own) throws IOException {
    String type = own.remove("type");
    if (type == null) {
      throw new IOException("'%s' has no type: set it to the name of a class".formatted(name));
    }
    return type;
  }

  /** Returns the transformed record, or null if a transform has dropped it. */
  @Nullable R apply(R record) {
    R now = record;
    for (Step<R> step : steps) {
      if (step.only() != null && step.only().test(now) == step.negated()) {
        continue;
      }
      R next = step.transform().apply(now);
      if (next == null) {
        return null;
      }
      now = next;
    }
    return now;
  }

  @Override
  public void close() {
    for (Step<R> step : steps) {
      Utils.closeQuietly(step.transform(), "transform");
      if (step.only() != null) {
        Utils.closeQuietly(step.only(), "predicate");
      }
    }
  }
}
