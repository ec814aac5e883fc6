package io.cairn.agent.task;

import io.cairn.api.CheckFinding;
import io.cairn.api.Sink;
import io.cairn.api.bare.StoredJob;
import io.cairn.storage.entries.ListSchemas;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.regex.Pattern;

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
 * @param rollback whether the code is a previous version. The command has then dropped states by
 *     itself, which is no consent to a loss of records.
 * @param keepsLater whether sinks are to keep the transactions of later checkpoints
 * @param continued whether the job returns to a cut from which a later version has gone on
 * @param onTrial whether the job goes back to its old parallelism unless all its operators open
 */
public record InheritedStates(
    boolean checked,
    Set<String> dropped,
    boolean committed,
    Optional<StoredJob> wholeJob,
    boolean rollback,
    boolean keepsLater,
    boolean continued,
    boolean onTrial) {

  /** Follows an operator's id in {@link #dropped} to say that its unfinished work may be lost. */
  public static final String UNFINISHED = "/cairn.unfinished";

  /** The state in which a sink stages its output. */
  public static final String OUTBOX = "outbox";

  /** The rules that keep all states and refuse nothing. */
  public static final InheritedStates KEPT = new InheritedStates(false, Set.of());

  /** Creates the rules for a checkpoint whose transactions may still have to be committed. */
  public InheritedStates(boolean checked, Set<String> dropped) {
    this(checked, dropped, false);
  }

  /** Creates the rules for a job whose tasks see only their own snapshots. */
  public InheritedStates(boolean checked, Set<String> dropped, boolean committed) {
    this(checked, dropped, committed, Optional.empty(), false, false, false, false);
  }

  /** Returns a copy with the snapshots of all old tasks. */
  public InheritedStates with(StoredJob all) {
    return new InheritedStates(
        checked, dropped, committed, Optional.of(all), rollback, keepsLater, continued, onTrial);
  }

  /** Returns a copy that says whether the code is a previous version. */
  public InheritedStates inRollback(boolean returns) {
    return new InheritedStates(
        checked, dropped, committed, wholeJob, returns, keepsLater, continued, onTrial);
  }

  /** Returns a copy that says whether a later version has gone on from the checkpoint. */
  public InheritedStates ofContinuedCut(boolean is) {
    return new InheritedStates(
        checked, dropped, committed, wholeJob, rollback, keepsLater, is, onTrial);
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
    // The transactions of an outbox only count its blocks, and mean nothing to another sink.
    if (committed || dropped.contains(operator + "/" + OUTBOX)) {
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

  /** Tells a new sink which transactions it must keep, and returns it. */
  public <T> Sink<T> instruct(Sink<T> sink) {
    if (keepsLater) {
      sink.keepLaterTransactions();
    }
    return sink;
  }

  /** Returns the same as {@link #mayLose} for a job whose first operator assigns all its state. */
  public boolean mayLoseUnclaimed(String first) {
    return !rollback || mayLose(first);
  }

  /** Returns whether the user accepts the loss of an operator's unfinished work. */
  public boolean mayLose(String operator) {
    // Other names with a dot are those of components.
    Pattern states = Pattern.compile(Pattern.quote(operator) + "(/[^.]+|/cairn\\..+)?");
    return dropped.contains(operator + UNFINISHED)
        || (!rollback && dropped.stream().anyMatch(states.asMatchPredicate()));
  }

  /**
   * Reports that a task gives up restored work.
   *
   * @throws IncompatibleStateException if the user has not agreed to that
   */
  public void lose(StoreContext context, LostWork work) {
    if (!mayLose(context.operatorId())) {
      context.report(work.refused());
      throw new IncompatibleStateException(work.refusal(context.operatorId() + UNFINISHED));
    }
    context.findings().lose(work);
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
   * the code has declared a new list, which suggests a rename, or if it holds open calls.
   *
   * @return one message for the user about each undeclared list that is kept
   * @throws IncompatibleStateException if state would be lost
   */
  public List<String> check(StoreContext context) {
    context.findings().requireConsent();
    if (checked) {
      refuse(context, context.undeclaredStates());
    }
    DeclaredTimers.check(context, this);
    if (!checked) {
      return List.of();
    }
    String operator = context.operatorId();
    SortedSet<String> lists = context.states().undeclaredLists();
    List<byte[]> calls = context.store().operatorState().getList(OperatorStateNames.OPEN_CALLS);
    boolean abandonsCalls =
        calls != null
            && !calls.isEmpty()
            && !context.states().serializers().containsKey(OperatorStateNames.OPEN_CALLS);
    if (context.states().hasNewLists() || abandonsCalls) {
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
    Findings found = context.findings();
    for (CheckFinding finding : checked && context.instance() == 0 ? found.all() : found.losses()) {
      messages.add("operator " + context.operatorId() + ": " + finding.text());
    }
    return messages;
  }

  /** Refuses the code if there are stored states that it does not declare. */
  static void refuse(StoreContext context, SortedSet<String> lost) {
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
