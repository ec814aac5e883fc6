package io.cairn.coordinator.state.model;

import java.util.List;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The recent {@linkplain Operation operations}. Like the timeline, they survive elections, but no
 * rule reads them, and they are left out of the state's hash.
 *
 * @param all by their ids
 * @param pending the ids of those without an outcome; derived from {@code all}
 */
public record Operations(TreePMap<Long, Operation> all, TreePSet<Long> pending) {
  public static final Operations NONE = new Operations(TreePMap.empty(), TreePSet.empty());

  /** So many are kept. An operation takes about 1 KB, or 5 KB if it rescales 1,000 operators. */
  public static final int MOST = 1_000;

  /** Returns the operations of a snapshot. */
  public static Operations of(List<Operation> stored) {
    Operations operations = NONE;
    for (Operation one : stored) {
      operations = operations.plus(one);
    }
    return operations;
  }

  /**
   * Adds or replaces an operation. The oldest one with an outcome makes room, or else the oldest.
   */
  public Operations plus(Operation one) {
    TreePMap<Long, Operation> more = all.plus(one.id(), one);
    TreePSet<Long> open = one.isPending() ? pending.plus(one.id()) : pending.minus(one.id());
    if (more.size() <= MOST) {
      return new Operations(more, open);
    }
    Long dropped =
        all.keySet().stream()
            .filter(id -> !pending.contains(id))
            .findFirst()
            .orElse(all.firstKey());
    return new Operations(more.minus(dropped), open.minus(dropped));
  }

  /** Returns the id of the operation that a request has begun, or 0 if none is known. */
  public long idOf(String requestId) {
    return all.descendingMap().values().stream()
        .filter(one -> one.requestId().equals(requestId))
        .mapToLong(Operation::id)
        .findFirst()
        .orElse(0);
  }
}
