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
 * Changes records one after the other, as {@code transforms=…} says. Of one thread.
 *
 * @param <R> what a connector reads or writes
 */
final class Transforms<R extends ConnectRecord<R>> implements AutoCloseable {
  private final List<Step<R>> steps = new ArrayList<>();

  /**
   * One transform.
   *
   * @param only the records that it is for; null: all
   * @param negated whether it is for the others
   */
  private record Step<R extends ConnectRecord<R>>(
      Transformation<R> transform, @Nullable Predicate<R> only, boolean negated) {}

  private Transforms() {}

  /** Makes those that the settings name. */
  static <R extends ConnectRecord<R>> Transforms<R> of(Map<String, String> settings)
      throws IOException {
    return of(settings, false);
  }

  /**
   * Makes those that the settings name.
   *
   * @param keepsNulls whether a NULL stays NULL unless a transform's settings say otherwise; most
   *     transforms would put the column's default in its place
   */
  @SuppressWarnings("unchecked") // a transform takes any record, as Kafka Connect has it
  static <R extends ConnectRecord<R>> Transforms<R> of(
      Map<String, String> settings, boolean keepsNulls) throws IOException {
    Transforms<R> all = new Transforms<>();
    Map<String, Predicate<R>> predicates = new HashMap<>();
    for (String name : names(settings.get("predicates"))) {
      Map<String, String> own = within(settings, "predicates." + name + ".");
      Predicate<R> predicate = Settings.made(type(name, own), Predicate.class, "the predicate");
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
          Settings.made(type(name, own), Transformation.class, "the transform");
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
      throw new IOException("'%s' has no type: say which class it is".formatted(name));
    }
    return type;
  }

  /** What becomes of a record; null: it is left out. */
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
