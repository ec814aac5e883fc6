package io.cairn.api.bare;

import io.cairn.api.Internal;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An output of a {@link BareOperator} whose records a user can sample with {@code cairn job tap}.
 * Cairn sees only the operator's bytes, so the operator itself must say what the records are.
 */
@Internal
public interface BareTap {
  /** Returns the name of the side output, or an empty string for the main output. */
  String sideOutput();

  /**
   * Sets the watcher, or removes it if the argument is null. Any thread may call this method. The
   * operator passes the watcher one object for each record, on the thread that emits it. Another
   * thread may then call that object's {@code toString}.
   */
  void watch(@Nullable Consumer<Object> watcher);

  /**
   * Returns the event time of the record that is being passed to the watcher, or {@link
   * Long#MIN_VALUE} if it has none.
   */
  long timestampMillis();
}
