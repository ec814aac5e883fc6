package io.cairn.agent.task;

import io.cairn.agent.task.time.KeyTimers;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a timer from firing in a version that does not declare it. All timers of one clock share a
 * state, so the comparison of states does not notice that a name is gone.
 *
 * <p>A task stores the names that its code has declared. The next version therefore searches the
 * timers only if it lacks one of those names, or if the checkpoint is older than that list. Each
 * element of the list is the name of the state, a slash and the name of the timer, in UTF-8.
 */
public final class DeclaredTimers {
  private DeclaredTimers() {}

  /** Cancels the restored timers that the opened code lacks, if the user has agreed to that. */
  static void check(StoreContext context, InheritedStates inherited) {
    OperatorStateStore state = context.store().operatorState();
    List<byte[]> stored = state.getList(OperatorStateNames.TIMERS);
    List<byte[]> declared = new ArrayList<>();
    for (KeyTimers timers : context.clocks().allTimers()) {
      boolean searches =
          stored == null
              ? inherited.checked() || inherited.mayLose(context.operatorId())
              : !gone(stored, timers).isEmpty();
      SortedSet<String> lost =
          searches ? timers.cancelAll(lacking(stored, timers)) : new TreeSet<>();
      if (!lost.isEmpty()) {
        // Code that merely restarts had the user's consent when it first restored this checkpoint.
        if (inherited.checked()) {
          inherited.lose(context, loss(lost));
        } else {
          context.findings().lose(loss(lost));
        }
      }
      timers
          .declared()
          .forEach(
              name -> declared.add((timers.state() + "/" + name).getBytes(StandardCharsets.UTF_8)));
    }
    state.remove(OperatorStateNames.TIMERS);
    if (!declared.isEmpty()) {
      state.putList(OperatorStateNames.TIMERS, OperatorStateStore.Redistribution.UNION, declared);
    }
  }

  /**
   * Returns a test for the names that the code no longer has. A name that the old code has not
   * declared in {@code open} either is one that the code asks for later.
   *
   * @param stored the stored list, or null if the checkpoint has none
   */
  public static Predicate<String> lacking(@Nullable List<byte[]> stored, KeyTimers timers) {
    return stored == null
        ? name -> !timers.declared().contains(name)
        : gone(stored, timers)::contains;
  }

  private static Set<String> gone(List<byte[]> stored, KeyTimers timers) {
    String prefix = timers.state() + "/";
    return stored.stream()
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .filter(entry -> entry.startsWith(prefix))
        .map(entry -> entry.substring(prefix.length()))
        .filter(name -> !timers.declared().contains(name))
        .collect(Collectors.toSet());
  }

  /** Describes the loss of the timers with these names. */
  public static LostWork loss(Collection<String> names) {
    String which =
        names.stream()
            .map(name -> name.isEmpty() ? "without a name" : "'" + name + "'")
            .collect(Collectors.joining(" and "));
    return new LostWork(
        "the timers " + which + ", which this version does not declare",
        "declare them until they have fired");
  }
}
