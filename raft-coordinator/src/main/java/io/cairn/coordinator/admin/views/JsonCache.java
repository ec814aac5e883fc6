package io.cairn.coordinator.admin.views;

import io.cairn.coordinator.http.Json;
import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the JSON that was made of parts of the replicated state, for whoever asks the same while
 * those parts are the same objects. They are immutable, and a change puts another object in the
 * place of each that it concerns: so what is kept is never older than the state that the asker was
 * given, and there is nothing to expire.
 *
 * <p>A {@link View} is a constant, and is given nothing but its parts: it can't depend on anything
 * else, as the clock or live progress. Answers are not kept by time, as they could be older than a
 * confirmed write, nor by log index, which changes with each batch of acks.
 *
 * <p>Thread-safe. Bounded: what was not asked for longest goes first. Does not keep the parts.
 */
final class JsonCache {
  /** Some answers of 10,000 rows, or hundreds of 1,000. Twice that in memory, as text and bytes. */
  static final long MAX_BYTES = 8L << 20;

  /** For a part that is not there. */
  private static final Object NONE = new Object();

  /** The components of such a record are parts each for itself; so are the elements of a list. */
  interface Parts {}

  /** How a view is made of its parts; always a constant. */
  record View<P extends Parts>(Function<P, Object> made) {}

  private record Key(View<?> view, String of) {}

  private static final ClassValue<Method[]> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected Method[] computeValue(Class<?> type) {
          return Arrays.stream(type.getRecordComponents())
              .map(RecordComponent::getAccessor)
              .toArray(Method[]::new);
        }
      };

  private record Rendering(List<WeakReference<Object>> of, Json json) {
    boolean isOf(List<?> parts) {
      boolean same = of.size() == parts.size();
      for (int i = 0; same && i < of.size(); i++) {
        same = of.get(i).refersTo(parts.get(i));
      }
      return same;
    }
  }

  private final Map<Key, Rendering> kept = new LinkedHashMap<>(16, 0.75f, true);
  private final long maxBytes;
  private long bytes;

  /** With nothing in it. */
  JsonCache() {
    this(MAX_BYTES);
  }

  /** With nothing in it; one that is larger than the bound is not kept. */
  JsonCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * A view as JSON.
   *
   * @param what tells it from the same view of other things
   * @param parts a record, whose components are compared by identity
   */
  <P extends Parts> Json of(View<P> view, String what, P parts) {
    List<Object> given = new ArrayList<>();
    add(parts, given);
    Key key = new Key(view, what);
    synchronized (this) {
      Rendering known = kept.get(key);
      if (known != null && known.isOf(given)) {
        return known.json();
      }
    }
    Json json = Json.of(view.made().apply(parts));
    keep(key, new Rendering(given.stream().map(WeakReference<Object>::new).toList(), json));
    return json;
  }

  private static void add(@Nullable Object part, List<Object> all) {
    if (part instanceof Parts) {
      for (Method component : COMPONENTS.get(part.getClass())) {
        try {
          add(component.invoke(part), all);
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException(part.getClass() + " is no record of this package", e);
        }
      }
    } else if (part instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof Parts) {
      list.forEach(each -> add(each, all));
    } else {
      all.add(part == null ? NONE : part);
    }
  }

  private synchronized void keep(Key what, Rendering rendering) {
    Rendering before = kept.put(what, rendering);
    bytes += rendering.json().length() - (before == null ? 0 : before.json().length());
    Iterator<Rendering> oldest = kept.values().iterator();
    while (bytes > maxBytes) {
      bytes -= oldest.next().json().length();
      oldest.remove();
    }
  }
}
