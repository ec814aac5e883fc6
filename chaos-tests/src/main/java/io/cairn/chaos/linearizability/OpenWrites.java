package io.cairn.chaos.linearizability;

import io.cairn.chaos.linearizability.RegisterModel.Call;
import io.cairn.chaos.linearizability.RegisterModel.Read;
import io.cairn.chaos.linearizability.RegisterModel.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Simplifies a register's history before it is checked for linearizability, by resolving its open
 * writes. An open write is one that got no answer, so it may take effect at any later time.
 *
 * <p>The linearizability check takes time that is exponential in the number of open writes. The
 * values that the reads returned resolve nearly all of these writes, without changing the result of
 * the check:
 *
 * <ul>
 *   <li>If no read returned the value of an open write, that write is removed. In any valid order,
 *       no read lies between this write and the next write, so the order is also valid without it.
 *   <li>If a read returned the value and no other write wrote the same value, the open write has
 *       taken effect. It is treated as if it had been answered when the first such read returned.
 * </ul>
 */
public final class OpenWrites {
  private OpenWrites() {}

  /**
   * Returns an equivalent history with as few open writes as the reads allow.
   *
   * @param initial the register's value before the first write
   */
  public static List<Operation<Call, Long>> settle(
      long initial, List<Operation<Call, Long>> history) {
    Map<Long, Long> firstRead = new HashMap<>();
    Map<Long, Integer> origins = new HashMap<>(Map.of(initial, 1));
    for (Operation<Call, Long> operation : history) {
      if (operation.input() instanceof Write write) {
        origins.merge(write.value(), 1, Integer::sum);
      } else if (operation.input() instanceof Read && operation.output() != null) {
        firstRead.merge(operation.output(), operation.returned(), Math::min);
      }
    }
    return history.stream().flatMap(each -> settle(each, firstRead, origins)).toList();
  }

  private static Stream<Operation<Call, Long>> settle(
      Operation<Call, Long> operation, Map<Long, Long> firstRead, Map<Long, Integer> origins) {
    if (operation.output() != null || !(operation.input() instanceof Write write)) {
      return Stream.of(operation);
    }
    Long read = firstRead.get(write.value());
    if (read == null) {
      return Stream.empty();
    }
    boolean isItsOwn = origins.getOrDefault(write.value(), 0) == 1 && read >= operation.invoked();
    return Stream.of(
        isItsOwn ? Operation.answered(write, write.value(), operation.invoked(), read) : operation);
  }
}
