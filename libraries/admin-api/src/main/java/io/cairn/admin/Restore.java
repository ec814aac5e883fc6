package io.cairn.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Selects the state that a job starts from.
 *
 * @param fresh whether the job starts without state
 * @param savepoint the savepoint to start from, given as {@code JOB/NAME} or as a directory
 *     relative to the blob store's root. If it is empty and an earlier job had the same name, the
 *     new job starts from that job's newest checkpoint.
 * @param dropState the state that is not restored. Each element is either an operator's id, which
 *     drops all states of that operator, or {@code OPERATOR/STATE}, which drops one state.
 * @param older whether the job may continue from an older state, and so repeat output, if the state
 *     that matches its name's committed output has been deleted
 * @param returnsTo the number of the previous version to which a new version rolls back, or 0
 * @param irreversible whether the check has found that the old code cannot use the new state
 * @param urgent whether an upgrade may start from a recent checkpoint if its cut is slow
 */
public record Restore(
    boolean fresh,
    String savepoint,
    List<String> dropState,
    boolean older,
    long returnsTo,
    boolean irreversible,
    boolean urgent) {
  /** Starts the job without state. */
  public static final Restore FRESH = new Restore(true, "", List.of(), false, 0, false);

  /**
   * Starts the job from the newest checkpoint of the last job with the same name, if there is one.
   */
  public static final Restore CONTINUE = new Restore("", List.of());

  /** Copies the list. */
  public Restore {
    dropState = List.copyOf(dropState);
  }

  /** Creates a choice that is not urgent. */
  public Restore(
      boolean fresh,
      String savepoint,
      List<String> dropState,
      boolean older,
      long returnsTo,
      boolean irreversible) {
    this(fresh, savepoint, dropState, older, returnsTo, irreversible, false);
  }

  /** Starts the job with state. */
  public Restore(String savepoint, List<String> dropState) {
    this(false, savepoint, dropState, false, 0, false);
  }

  /** Returns a copy that accepts, or does not accept, an older state. */
  public Restore withOlder(boolean accepted) {
    return new Restore(fresh, savepoint, dropState, accepted, returnsTo, irreversible, urgent);
  }

  /** Returns a copy for a rollback to this version, on today's state. */
  public Restore returningTo(long version) {
    return new Restore(fresh, savepoint, dropState, older, version, irreversible, urgent);
  }

  /** Returns a copy that records whether the change of the code cannot be reversed. */
  public Restore withIrreversible(boolean found) {
    return new Restore(fresh, savepoint, dropState, older, returnsTo, found, urgent);
  }

  /** Returns a copy for an upgrade that does, or does not, give up a slow cut. */
  public Restore withUrgent(boolean now) {
    return new Restore(fresh, savepoint, dropState, older, returnsTo, irreversible, now);
  }

  void into(ObjectNode field) {
    if (urgent) {
      field.put("urgent", true);
    }
    if (older) {
      field.put("older", true);
    }
    if (returnsTo > 0) {
      field.put("returnsTo", returnsTo);
    }
    if (irreversible) {
      field.put("irreversible", true);
    }
    if (fresh) {
      field.put("fresh", true);
    } else {
      dropState.forEach(
          Calls.putUnlessEmpty(field, "savepoint", savepoint).putArray("dropState")::add);
    }
  }
}
