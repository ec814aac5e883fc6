package io.cairn.agent.task;

import io.cairn.storage.state.IncompatibleStateException;
import io.cairn.storage.state.KeyedStateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;

/**
 * What becomes of the states that a job's new code finds, and does not declare. A state that was
 * renamed would be empty without a word, so that is refused, unless a person has said that the old
 * one may go.
 *
 * @param checked whether all must be declared; code that has run before is never refused
 * @param dropped what may go, as {@code operator/state}
 */
public record InheritedStates(boolean checked, Set<String> dropped) {
  /** Nothing is dropped, and nothing refused. */
  public static final InheritedStates KEPT = new InheritedStates(false, Set.of());

  /** Copies the set. */
  public InheritedStates {
    dropped = Set.copyOf(dropped);
  }

  /**
   * Deletes what may go, before the code opens: it may declare another state by that name.
   *
   * @return what was done, for people, a line each
   */
  public List<String> drop(String operator, KeyedStateStore store) {
    List<String> told = new ArrayList<>();
    for (String each : dropped) {
      if (each.startsWith(operator + "/")) {
        String name = each.substring(operator.length() + 1);
        String list = OperatorStateNames.LIST + name;
        boolean wasList = store.operatorState().names().contains(list);
        store.operatorState().remove(list);
        if (store.drop(name) || wasList) {
          told.add("state " + each + " is dropped, as it was asked for");
        } else {
          told.add("state " + each + " is to be dropped, but nothing is stored by that name");
        }
      }
    }
    return told;
  }

  /**
   * Looks at what the code has declared. Keyed states are declared in {@code open} or never. Lists
   * may come later: those that are missing are only refused if others have taken their place.
   *
   * @return what is kept and may be forgotten, for people, a line each
   * @throws IncompatibleStateException if something would be lost
   */
  public List<String> check(StoreContext context) {
    if (!checked) {
      return List.of();
    }
    String operator = context.operatorId();
    refuse(operator, context.undeclaredStates());
    SortedSet<String> lists = context.undeclaredLists();
    if (context.hasNewLists()) {
      refuse(operator, lists);
    }
    String kept =
        "list '%s' of operator %s is not declared any more, and stays; --drop-state %s/%s drops it";
    return lists.stream().map(list -> kept.formatted(list, operator, operator, list)).toList();
  }

  private static void refuse(String operator, SortedSet<String> lost) {
    if (!lost.isEmpty()) {
      List<String> flags =
          lost.stream().map(name -> "--drop-state " + operator + "/" + name).toList();
      throw new IncompatibleStateException(
          ("the old version kept state %s of operator %s, which the new one does not declare;"
                  + " keep the name, or begin without it: %s")
              .formatted(String.join(", ", lost), operator, String.join(" ", flags)));
    }
  }
}
