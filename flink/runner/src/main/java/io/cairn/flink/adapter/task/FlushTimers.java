package io.cairn.flink.adapter.task;

import io.cairn.api.bare.SinkGate;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses the timers with which a sink flushes its buffer on a thread of its own, as Flink's sink
 * for JDBC does. Such a timer passes no gate, and would write outdated rows as much as an interval
 * after the pause has begun.
 *
 * <p>Sinks have no common way to name their timers, so this class looks for schedulers in the
 * fields of the sink. It leaves out those that a static field shares with others.
 */
final class FlushTimers {
  private static final Logger log = LoggerFactory.getLogger(FlushTimers.class);

  /** The way from an operator leads over its writer, a wrapper and a format to a scheduler. */
  private static final int MOST_STEPS = 4;

  /** Matches the classes that a sink uses, but that are not a part of it. */
  private static final Pattern FOREIGN =
      Pattern.compile(
          "(java|jdk|sun|ch\\.qos|io\\.cairn\\.(agent|api|storage|flink\\.adapter)"
              + "|org\\.apache\\.(hadoop|logging|flink\\.(core|fs|runtime|streaming\\.runtime"
              + "|streaming\\.api\\.operators)))\\..*");

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<Object> shared = Collections.newSetFromMap(new IdentityHashMap<>());

  private FlushTimers() {}

  /** Keeps the sink's schedulers busy until the gate opens, and ends them if it never does. */
  static void hold(Object sink, SinkGate gate) {
    for (ScheduledExecutorService timers : new FlushTimers().find(sink)) {
      int threads = timers instanceof ThreadPoolExecutor pool ? pool.getCorePoolSize() : 1;
      try {
        for (int i = 0; i < Math.max(1, threads); i++) {
          timers.execute(() -> await(gate, timers));
        }
      } catch (RejectedExecutionException e) {
        log.debug("the scheduler of a sink has ended already", e);
      }
    }
  }

  private static void await(SinkGate gate, ScheduledExecutorService timers) {
    try {
      gate.enter();
      gate.exit();
    } catch (CancellationException e) {
      var unused = timers.shutdownNow();
    }
  }

  private List<ScheduledExecutorService> find(Object sink) {
    List<Object> parts = List.of(sink);
    for (int step = 0; step < MOST_STEPS; step++) {
      parts =
          parts.stream()
              .flatMap(part -> fieldsOf(part).stream())
              .filter(value -> !FOREIGN.matcher(value.getClass().getName()).matches())
              .filter(value -> !(value instanceof ClassLoader) && !shared.contains(value))
              .toList();
    }
    return seen.stream()
        .filter(value -> value instanceof ScheduledExecutorService && !shared.contains(value))
        .map(ScheduledExecutorService.class::cast)
        .toList();
  }

  /** Returns the values of an object's fields that have not been seen before. */
  private List<Object> fieldsOf(Object part) {
    List<Object> values = new ArrayList<>();
    try {
      for (Class<?> type = part.getClass(); type != null; type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          Object value =
              !field.getType().isPrimitive() && field.trySetAccessible() ? field.get(part) : null;
          if (value != null && Modifier.isStatic(field.getModifiers())) {
            shared.add(value);
          } else if (value != null && seen.add(value)) {
            values.add(value);
          }
        }
      }
    } catch (IllegalAccessException | LinkageError e) { // A field's class may be missing.
      log.debug("cannot look for timers in {}", part.getClass().getName(), e);
    }
    return values;
  }
}
