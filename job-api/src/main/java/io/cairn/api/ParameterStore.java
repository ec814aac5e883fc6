package io.cairn.api;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores the parameters that give a task's state its meaning, such as a TTL or the size of a
 * window, in each checkpoint. They are kept for each key group, so they follow the state in a
 * rescale. Built-in operators use it through {@code ParameterHistory}. All times are in
 * milliseconds since 1970, and are {@link Long#MIN_VALUE} if they are unknown. Only the task's
 * thread may use it.
 */
@Internal
public interface ParameterStore {
  /** The name of the parameter that a state with a TTL has. */
  String TTL = "TTL";

  /**
   * One set of parameters under which a state has been written. A change of the parameters ends one
   * generation and begins the next.
   *
   * @param number grows with each change, and tells which rows belong to this generation
   * @param values the parameters by name, as users read them. It is empty if they are unknown.
   * @param endedMillis the watermark or the processing time at the change that ended it
   * @param endedClockMillis the processing time at that change
   */
  record Generation(
      int number, Map<String, String> values, long endedMillis, long endedClockMillis) {

    /** Copies the values, and keeps their order. */
    public Generation {
      values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** Returns a generation that has not ended. */
    public static Generation current(int number, Map<String, String> values) {
      return new Generation(number, values, Long.MAX_VALUE, Long.MAX_VALUE);
    }
  }

  /**
   * Returns the generations of a state, oldest first. Until {@link #put} is called, they are those
   * of the restored checkpoint. The list is empty if that checkpoint has none.
   */
  List<Generation> get(String state, int keyGroup);

  /** Sets the generations of a state. Checkpoints keep only the states for which this is called. */
  void put(String state, int keyGroup, List<Generation> generations);

  /** Returns whether other code than this may have written the restored state. */
  boolean isNewCode();

  /** Returns whether all agents of the cluster can read a state with several generations. */
  boolean allowsChanges();

  /** Returns the key group of the current key. */
  int keyGroup();

  /** Returns the newest watermark of a key group, other than the one that ends the input. */
  long watermark(int keyGroup);

  /** Returns the first watermark that a key group has ever had. */
  long firstWatermark(int keyGroup);

  /** Returns the processing time. During {@code open}, it is that of the restored checkpoint. */
  long clockMillis();

  /** Returns the time of the earliest event-time timer, or {@link Long#MAX_VALUE} without one. */
  long firstEventTimer();

  /** Returns the schemas of the stored keyed states, by name. */
  Map<String, String> schemas();

  /** Returns whether a stored keyed state has any rows. */
  boolean hasRows(String state);

  /** Deletes a keyed state that has not been declared. */
  void drop(String state);

  /**
   * Lets a new state of panes take back the same changes of its type as an earlier one. Both are
   * declared. A store that records no such changes does nothing.
   */
  default void inheritChanges(String state, String earlier) {}

  /** Runs a visitor for the first keys of a declared value state, each as the current key. */
  void sampleKeys(String state, int most, Runnable visitor);

  /** Runs an action before each snapshot. No key is current then. */
  void beforeSnapshot(Runnable action);

  /** Returns the exception that refuses the restored state for good. */
  RuntimeException refusal(String message);
}
