package io.cairn.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the JSON from which a client has read its records. A program can thus pass on exactly
 * what a coordinator sent, including the fields of a later release. See {@link
 * AdminClient#remembering}.
 *
 * <p>The JSON is forgotten when its record is garbage collected. This class is thread-safe.
 */
public final class OriginalJson {
  private final Map<Key, JsonNode> sources = new ConcurrentHashMap<>();
  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

  /** Creates an instance that remembers nothing yet. */
  public OriginalJson() {}

  /**
   * Returns the JSON of a record or a list that the client has returned, or of one inside it. For a
   * list that is the only field of an answer, the result is that whole answer.
   *
   * @throws IllegalArgumentException if the client has not read this very object
   */
  public JsonNode of(Object answer) {
    JsonNode source = sources.get(new Key(answer, null));
    if (source == null) {
      throw new IllegalArgumentException(
          "this " + answer.getClass().getSimpleName() + " did not come from a coordinator");
    }
    return source;
  }

  void remember(Object answer, JsonNode source) {
    for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
      sources.remove((Key) gone);
    }
    sources.put(new Key(answer, collected), source);
  }

  /** Compares by identity, because equal records may come from different JSON. */
  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object answer, @Nullable ReferenceQueue<Object> queue) {
      super(answer, queue);
      this.hash = System.identityHashCode(answer);
    }

    @Override
    public boolean equals(Object other) {
      Object answer = get();
      return this == other || (answer != null && other instanceof Key key && key.refersTo(answer));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
