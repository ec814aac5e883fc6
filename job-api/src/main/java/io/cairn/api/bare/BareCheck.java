package io.cairn.api.bare;

import io.cairn.api.CheckFinding;
import io.cairn.api.Internal;
import java.util.Set;

/** What the first {@link BareOperator} of a new version gets in the check before an upgrade. */
@Internal
public interface BareCheck {
  /**
   * Returns an outline of the checkpoint from which the version would start. It has only the first
   * task of each operator, with its operator state and the names of its tables.
   */
  StoredJob outline();

  /** Returns the states that the user has asked to drop, each as {@code operator/state}. */
  Set<String> droppedStates();

  /** Adds a finding. One of the kind {@code UNDECLARED} names a state that can be dropped. */
  void report(CheckFinding finding);

  /**
   * Returns whether unfinished work in the state that this version drops may be lost. That is so
   * unless a rollback has dropped the state without the user's consent.
   */
  default boolean mayLoseWork() {
    return true;
  }

  /**
   * Returns whether the job returns to a cut from which a later version has gone on. That version
   * may have appended to the files that were open in the cut.
   */
  default boolean isCutContinued() {
    return false;
  }
}
