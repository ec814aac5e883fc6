package io.cairn.api;

import java.util.List;

/**
 * Operator state: a list that belongs to one task and not to a key, such as offsets, pending
 * requests or the partitions of a service. The list is held in memory and written whole into each
 * checkpoint, so keep it small. All lists of a task together may have at most 16 MiB. Large state
 * belongs in keyed state.
 *
 * <p>Declare it in {@code open} with {@link TaskContext#operatorState}; it then already holds the
 * elements of the restored checkpoint. Only the task's thread may use it.
 *
 * @param <V> the element type
 */
public interface OperatorState<V> {

  /** How the elements are redistributed when the parallelism changes. */
  enum Redistribution {
    /**
     * Each element goes to exactly one task. The elements of all previous tasks are dealt out round
     * robin, in their order. Use it for things that only one task may own, such as a partition.
     */
    SPLIT,

    /**
     * Every task gets the elements of all previous tasks, in their order. Use it when the tasks
     * divide the elements by a rule of their own. Each task then drops those that it does not own.
     */
    UNION,

    /**
     * All tasks hold the same elements, and each new task gets one copy of them. Use it for
     * broadcast state, such as the rules that {@link BroadcastOperator#processBroadcast} received.
     */
    BROADCAST
  }

  /** Returns a copy of the current elements. */
  List<V> get();

  /** Appends an element. */
  void add(V element);

  /** Replaces all elements. */
  void set(List<? extends V> elements);
}
