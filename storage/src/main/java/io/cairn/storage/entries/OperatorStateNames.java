package io.cairn.storage.entries;

import io.cairn.storage.state.operator.OperatorStateStore;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The names under which the runtime stores its entries in a task's operator state. The names belong
 * to the snapshot format and must not change.
 */
public final class OperatorStateNames {
  /** The bytes that the user code's {@code snapshot()} method returned. */
  public static final String USER = "user";

  /**
   * The list of the splits that a source is reading. A rescale distributes them among the new
   * tasks.
   */
  public static final String SPLITS = "splits";

  /**
   * The prefix of the name of each list that user code declares. The user code chooses how a
   * rescale redistributes the list.
   */
  public static final String LIST = "list/";

  /**
   * A flag that is present if the input ended before the snapshot. A source that restores the flag
   * emits nothing.
   */
  public static final String ENDED = "ended";

  /**
   * The list of a sink's prepared transactions, with one element per instance. Every instance
   * restores all elements. See {@code PreparedTransactions}.
   */
  public static final String PREPARED = "prepared";

  /** The list of an unaligned checkpoint's in-flight records. See {@code InFlightRecords}. */
  public static final String IN_FLIGHT = OperatorStateStore.IN_FLIGHT;

  /** The list of the records whose asynchronous calls are open. */
  public static final String OPEN_CALLS = LIST + "in-flight";

  /** The list of the timers that a keyed operator has declared. See {@code DeclaredTimers}. */
  public static final String TIMERS = OperatorStateStore.RUNTIME_PREFIX + "timers";

  /**
   * The list in which a keyed task stores the watermark of each key group. See {@code GroupTimes}.
   */
  public static final String TIME = OperatorStateStore.RUNTIME_PREFIX + "time";

  /** The list of the watermarks of a source's splits. See {@code SplitWatermarks}. */
  public static final String SPLIT_WATERMARKS = OperatorStateStore.RUNTIME_PREFIX + "parts";

  /** The list of the parameters under which the states are written. See {@code TaskParameters}. */
  public static final String PARAMETERS = OperatorStateStore.RUNTIME_PREFIX + "parameters";

  /** The list that takes the place of {@link #PARAMETERS} while older agents may run the task. */
  public static final String PARAMETER_HINTS = PARAMETERS + ".hints";

  /** The list of the hashes of the keys of made-up records. See {@code KeyFingerprints}. */
  public static final String KEYS = OperatorStateStore.RUNTIME_PREFIX + "keys";

  private OperatorStateNames() {}

  /** Returns the names that user code has given to the lists in a task's operator state. */
  public static SortedSet<String> listsIn(OperatorStateStore state) {
    SortedSet<String> lists = new TreeSet<>();
    for (String name : state.names()) {
      if (name.startsWith(LIST)) {
        lists.add(name.substring(LIST.length()));
      }
    }
    return lists;
  }
}
