package io.cairn.chaos.linearizability;

import io.cairn.chaos.linearizability.RegisterModel.Call;
import io.cairn.chaos.linearizability.RegisterModel.Read;
import io.cairn.chaos.linearizability.RegisterModel.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes without an answer, told from what was read. Each of them is open until the end of its
 * history, and the search is exponential in how many are open at once; yet the reads decide nearly
 * all of them, and leave the verdict what it was:
 *
 * <ul>
 *   <li>If nobody read the value, no read lies between this write and the next in any order that
 *       fits, so that the order fits without it as well.
 *   <li>If somebody read it, and nobody else wrote it, the write was done when the first such read
 *       returned.
 * </ul>
 */
public final class OpenWrites {
  private OpenWrites() {}

  /**
   * The same history with as few open writes as the reads allow.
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
