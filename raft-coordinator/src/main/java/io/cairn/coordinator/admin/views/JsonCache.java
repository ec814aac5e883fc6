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
 * Caches the JSON that was made from objects of the replicated state. An entry is valid as long as
 * the caller passes the same objects. The state is immutable, and a change replaces every object
 * that it affects. So a cached entry is never older than the caller's state, and entries need no
 * timeout.
 *
 * <p>A {@link View} is a constant function that gets only these objects. It therefore cannot depend
 * on anything else, such as the clock or heartbeats. Expiring entries after a fixed time would not
 * work, because an answer could then miss a confirmed write. Caching by log index would not help,
 * because the index changes with each batch of acks.
 *
 * <p>This class is thread-safe. It is bounded, and evicts the least recently used entry first. It
 * holds only weak references to the state.
 */
final class JsonCache {
  /**
   * The size limit, which is enough for a few answers of 10,000 rows or for hundreds of answers of
   * 1,000 rows. The memory used is twice as much, because an entry is held as text and as bytes.
   */
  static final long MAX_BYTES = 8L << 20;

  /** Stands for an input that is null. */
  private static final Object NONE = new Object();

  /**
   * Marks a record that holds the inputs of a view. Its components are compared one by one, and so
   * are the elements of a list of such records.
   */
  interface Inputs {}

  /** The function that builds a view from its inputs. It must be a constant. */
  record View<P extends Inputs>(Function<P, Object> made) {}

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
    boolean isOf(List<?> inputs) {
      boolean same = of.size() == inputs.size();
      for (int i = 0; same && i < of.size(); i++) {
        same = of.get(i).refersTo(inputs.get(i));
      }
      return same;
    }
  }

  private final Map<Key, Rendering> kept = new LinkedHashMap<>(16, 0.75f, true);
  private final long maxBytes;
  private long bytes;

  /** Creates an empty cache. */
  JsonCache() {
    this(MAX_BYTES);
  }

  /** Creates an empty cache. An entry that is larger than the limit is not kept. */
  JsonCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Returns a view as JSON, from the cache if possible.
   *
   * @param what a key that distinguishes this entry from the same view of other objects
   * @param inputs a record, whose components are compared by identity
   */
  <P extends Inputs> Json of(View<P> view, String what, P inputs) {
    List<Object> given = new ArrayList<>();
    add(inputs, given);
    Key key = new Key(view, what);
    synchronized (this) {
      Rendering known = kept.get(key);
      if (known != null && known.isOf(given)) {
        return known.json();
      }
    }
    Json json = Json.of(view.made().apply(inputs));
    keep(key, new Rendering(given.stream().map(WeakReference<Object>::new).toList(), json));
    return json;
  }

  private static void add(@Nullable Object input, List<Object> all) {
    if (input instanceof Inputs) {
      for (Method component : COMPONENTS.get(input.getClass())) {
        try {
          add(component.invoke(input), all);
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException(input.getClass() + " is not a record of this package", e);
        }
      }
    } else if (input instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof Inputs) {
      list.forEach(each -> add(each, all));
    } else {
      all.add(input == null ? NONE : input);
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
