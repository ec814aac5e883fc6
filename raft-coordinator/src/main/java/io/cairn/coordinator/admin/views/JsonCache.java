package io.cairn.coordinator.admin.views;

import io.cairn.coordinator.http.Json;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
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
 * Caches the JSON that was built from objects of the replicated state. These objects are called the
 * <em>inputs</em>, and the function that builds the JSON from them is called a {@link View}. A
 * cache entry is valid as long as the caller passes the very same inputs. The state is immutable,
 * and a change replaces every object that it affects. So a cached entry is never older than the
 * caller's state, and entries need no timeout.
 *
 * <p>A view is stored in a constant and receives only its inputs. It therefore cannot depend on
 * anything else, such as the clock or heartbeats.
 *
 * <p>Two simpler designs would not work. If entries expired after a fixed time, an answer could
 * miss a write that was already acknowledged. If entries were tied to a log index, they would
 * hardly ever be reused, because the index changes with each batch of checkpoint acks.
 *
 * <p>This class is thread-safe. The cache's size is bounded, and the least recently used entry is
 * evicted first. The cache holds only weak references to the inputs. An entry is dropped when one
 * of its inputs has been collected, so the answers about forgotten jobs do not fill it.
 */
final class JsonCache {
  /**
   * The limit for the total size of the cached JSON. It is enough for a few answers that list
   * 10,000 tasks, or for hundreds of answers that list 1,000 tasks. The cache may use twice this
   * much memory, because an entry is held both as text and as bytes.
   */
  static final long MAX_BYTES = 8L << 20;

  /** Stands for an input that is null. */
  private static final Object NONE = new Object();

  /**
   * Marks a Java record whose fields are the inputs of a view. The cache compares these fields one
   * by one, by identity. If a field holds a list of such records, the cache compares each element
   * in the same way.
   */
  interface Inputs {}

  /**
   * The function that turns inputs into the object that is serialized as JSON. It must be stored in
   * a constant.
   */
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

  /** A reference to one input of the entry with this key. */
  private static final class Input extends WeakReference<Object> {
    private final Key key;

    Input(Object input, Key key, ReferenceQueue<Object> collected) {
      super(input, collected);
      this.key = key;
    }
  }

  private record Rendering(List<Input> of, Json json) {
    boolean isOf(List<?> inputs) {
      boolean same = of.size() == inputs.size();
      for (int i = 0; same && i < of.size(); i++) {
        same = of.get(i).refersTo(inputs.get(i));
      }
      return same;
    }
  }

  private final Map<Key, Rendering> kept = new LinkedHashMap<>(16, 0.75f, true);
  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();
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
   * Returns the JSON that a view builds from the inputs, from the cache if possible.
   *
   * @param what a key that distinguishes this entry from other entries of the same view, such as a
   *     job's id
   * @param inputs a Java record, whose fields are compared by identity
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
    keep(
        key,
        new Rendering(
            given.stream().map(input -> new Input(input, key, collected)).toList(), json));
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
    dropOutdated();
    Rendering before = kept.put(what, rendering);
    bytes += rendering.json().length() - (before == null ? 0 : before.json().length());
    Iterator<Rendering> oldest = kept.values().iterator();
    while (bytes > maxBytes) {
      bytes -= oldest.next().json().length();
      oldest.remove();
    }
  }

  private void dropOutdated() {
    for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
      Key key = ((Input) gone).key;
      Rendering entry = kept.get(key);
      if (entry != null && entry.of().stream().anyMatch(input -> input.refersTo(null))) {
        kept.remove(key);
        bytes -= entry.json().length();
      }
    }
  }

  /** Returns the total size of the cached JSON. */
  synchronized long bytes() {
    return bytes;
  }
}
