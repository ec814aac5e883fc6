package io.cairn.storage.state.operator;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A task's operator state, which consists of small named entries that do not belong to a key.
 * Examples are a source's position and a sink's pending transactions. The entries are kept in
 * memory and included in every snapshot. Only the task's own thread may use them.
 *
 * <p>An entry is either a list of byte arrays or a <i>blob</i>, which is a single byte array. In a
 * rescale, lists are redistributed among the new tasks. A blob cannot be redistributed, so the
 * rescale fails unless the blob is the same in all old tasks.
 */
public interface OperatorStateStore {

  /** The maximum total size of all entries, 16 MiB. */
  int MAX_BYTES = 16 << 20;

  /**
   * The name prefix of the runtime's own entries. These entries do not count towards {@link
   * #MAX_BYTES}, because the runtime limits their size itself.
   */
  String RUNTIME_PREFIX = "cairn.";

  /** The list of an unaligned checkpoint's in-flight records. */
  String IN_FLIGHT = RUNTIME_PREFIX + "overtaken";

  /**
   * A flag that a rescale sets if it has given the in-flight records of all old tasks to each new
   * one.
   */
  String IN_FLIGHT_SHARED = IN_FLIGHT + ".shared";

  /**
   * The name prefix of the lists that hold the schema of another entry. They are sets, so a rescale
   * keeps equal elements only once.
   */
  String SCHEMA_PREFIX = RUNTIME_PREFIX + "schema/";

  /** How a list is redistributed when the number of tasks changes. */
  enum Redistribution {
    /**
     * The lists of all old tasks are concatenated and dealt out round-robin, so each element goes
     * to exactly one task. Use this for things that only one task may own, such as the unread rest
     * of a file.
     */
    SPLIT,
    /**
     * Every new task gets the concatenated lists of all old tasks. Use this if the tasks divide the
     * elements among themselves by their own rule.
     */
    UNION
  }

  /**
   * Returns a copy of a blob, or null if there is no entry with this name.
   *
   * @throws IllegalStateException if the entry is a list
   */
  byte @Nullable [] get(String name);

  /**
   * Stores a copy of the bytes as a blob.
   *
   * @throws IllegalArgumentException if all entries together would exceed {@link #MAX_BYTES}
   */
  void put(String name, byte[] bytes);

  /**
   * Returns a copy of a list, or null if there is no entry with this name. The list may be empty.
   *
   * @throws IllegalStateException if the entry is a blob
   */
  default @Nullable List<byte[]> getList(String name) {
    return null;
  }

  /**
   * Stores a copy of the elements as a list.
   *
   * @throws IllegalArgumentException if all entries together would exceed {@link #MAX_BYTES}
   * @throws UnsupportedOperationException if the implementation does not support lists, as may be
   *     the case in tests
   */
  default void putList(String name, Redistribution redistribution, List<byte[]> elements) {
    throw new UnsupportedOperationException(
        "lists are not supported, so " + name + " cannot be stored");
  }

  /** Removes an entry if it exists. */
  void remove(String name);

  /** Returns a sorted copy of the names of all entries. */
  Set<String> names();
}
