package io.cairn.agent.task;

import io.cairn.api.CheckFinding;
import io.cairn.api.bare.StoredJob;
import io.cairn.storage.entries.ListSchemas;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.IncompatibleStateException;
import io.cairn.storage.state.KeyedStateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * Decides what happens if a checkpoint contains a state that the new version of a job no longer
 * declares. The new version may have renamed that state. The job would then start with an empty
 * state, and the user would not notice the loss. So the restore is refused unless the user has
 * asked to drop the old state.
 *
 * @param checked whether the code must declare all restored states. It is false if the job restarts
 *     with unchanged code; such a restore is never refused.
 * @param dropped the states that the user has asked to drop, each as {@code operator/state}, and
 *     the components, each as {@code operator/state.component} in lower case
 * @param committed whether the transactions that sinks have prepared are known to be committed
 * @param wholeJob the snapshots of all old tasks, if the job assigns its state itself. Any thread
 *     may use them.
 */
public record InheritedStates(
    boolean checked, Set<String> dropped, boolean committed, Optional<StoredJob> wholeJob) {
  /** The rules that keep all states and refuse nothing. */
  public static final InheritedStates KEPT = new InheritedStates(false, Set.of());

  /** Creates the rules for a checkpoint whose transactions may still have to be committed. */
  public InheritedStates(boolean checked, Set<String> dropped) {
    this(checked, dropped, false);
  }

  /** Creates the rules for a job whose tasks see only their own snapshots. */
  public InheritedStates(boolean checked, Set<String> dropped, boolean committed) {
    this(checked, dropped, committed, Optional.empty());
  }

  /** Returns a copy with the snapshots of all old tasks. */
  public InheritedStates with(StoredJob all) {
    return new InheritedStates(checked, dropped, committed, Optional.of(all));
  }

  /** Copies the set. */
  public InheritedStates {
    dropped = Set.copyOf(dropped);
  }

  /**
   * Deletes those states of the operator that the user has asked to drop. This happens before the
   * operator's code is opened, so that the code can declare a new state with the same name.
   *
   * @return one message for the user about each state that was to be dropped
   */
  public List<String> drop(String operator, KeyedStateStore store) {
    if (committed) {
      store.operatorState().remove(OperatorStateNames.PREPARED);
    }
    List<String> messages = new ArrayList<>();
    for (String each : dropped) {
      if (each.startsWith(operator + "/")) {
        String name = each.substring(operator.length() + 1);
        String list = OperatorStateNames.LIST + name;
        boolean wasList = store.operatorState().names().contains(list);
        store.operatorState().remove(list);
        store.operatorState().remove(ListSchemas.entryOf(list));
        if (store.drop(name) || wasList) {
          messages.add("state " + each + " is dropped, as requested");
        } else if (!name.contains(".")) {
          messages.add("state " + each + " cannot be dropped: no state has that name");
        }
      }
    }
    return messages;
  }

  /** Returns whether the code may drop a part of a state, such as {@code account.tier}. */
  boolean allows(String operator, String part) {
    return !checked || dropped.contains(operator + "/" + part.toLowerCase(Locale.ROOT));
  }

  /**
   * Compares the restored states with those that the opened code has declared.
   *
   * <p>Keyed states can only be declared in {@code open}, so an undeclared one is always refused.
   * Lists of operator state may be declared later. An undeclared list is therefore refused only if
   * the code has declared a new list, which suggests a rename.
   *
   * @return one message for the user about each undeclared list that is kept
   * @throws IncompatibleStateException if state would be lost
   */
  public List<String> check(StoreContext context) {
    context.findings().requireConsent();
    if (!checked) {
      return List.of();
    }
    String operator = context.operatorId();
    refuse(context, context.undeclaredStates());
    SortedSet<String> lists = context.undeclaredLists();
    if (context.hasNewLists()) {
      refuse(context, lists);
    }
    String kept =
        "list '%s' of operator %s is not declared any more, but is kept; --drop-state"
            + " %s/%s drops it";
    return lists.stream().map(list -> kept.formatted(list, operator, operator, list)).toList();
  }

  /** Does the same as {@link #check}, and also returns what new code has reported. */
  public List<String> checkAtStart(StoreContext context) {
    List<String> messages = new ArrayList<>(check(context));
    if (checked && context.instance() == 0) {
      for (CheckFinding finding : context.findings().all()) {
        messages.add("operator " + context.operatorId() + ": " + finding.text());
      }
    }
    return messages;
  }

  private static void refuse(StoreContext context, SortedSet<String> lost) {
    if (!lost.isEmpty()) {
      String operator = context.operatorId();
      lost.forEach(
          name -> context.report(new CheckFinding(CheckFinding.Kind.UNDECLARED, name, "")));
      List<String> flags =
          lost.stream().map(name -> "--drop-state " + operator + "/" + name).toList();
      throw new IncompatibleStateException(
          ("the old version kept state %s of operator %s, which the new one does not declare;"
                  + " keep the state's name, or start without the state: %s")
              .formatted(String.join(", ", lost), operator, String.join(" ", flags)));
    }
  }
}
