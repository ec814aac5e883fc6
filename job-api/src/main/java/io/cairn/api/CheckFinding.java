package io.cairn.api;

import java.util.Objects;

/**
 * Something that users should know about a new version of an operator, although the version can
 * run. The check before an upgrade prints it, and a task that starts with new code logs it.
 *
 * @param text one line that contains no value of a record
 * @param consent the part of a state that is dropped only if the user has agreed, as {@code
 *     state.component}. It is empty if no consent is needed.
 * @see TaskContext#report
 */
@Internal
public record CheckFinding(Kind kind, String text, String consent) {

  /** What a finding means for the upgrade. The names are those in the HTTP API. */
  public enum Kind {
    /** Nothing is lost, and nothing needs to be done. */
    NOTE,
    /** The stored state lacks what would be needed to tell whether a change is safe. */
    NOT_CHECKED,
    /** The new version discards a part of the state. */
    DROPS_DATA,
    /** The old version cannot run on the state that the new version leaves. */
    IRREVERSIBLE,
    /** A sink's output is visible before a checkpoint completes, so it cannot be held back. */
    WRITES_AT_ONCE,
    /** The check has failed on a stored state that the code does not declare. The text names it. */
    UNDECLARED,
    /** The check has failed, because records or timers would be lost without the user's consent. */
    UNFINISHED,
    /**
     * The new version cannot take over some unfinished work, which the old one finishes at its cut.
     */
    NEEDS_CUT,
    /** A sink may fail on output that it gets again. Only a return to a cut shows this. */
    REFUSES_REPEATS,
    /** The check has failed, because a rollback would drop state that is not empty. */
    HOLDS_STATE
  }

  /** Checks that nothing is null. */
  public CheckFinding {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(text, "text");
    Objects.requireNonNull(consent, "consent");
  }

  public static CheckFinding note(String text) {
    return new CheckFinding(Kind.NOTE, text, "");
  }

  public static CheckFinding notChecked(String text) {
    return new CheckFinding(Kind.NOT_CHECKED, text, "");
  }

  /** Returns a finding about a loss that needs no further consent. */
  public static CheckFinding dropsData(String text) {
    return new CheckFinding(Kind.DROPS_DATA, text, "");
  }

  /** Returns a finding that refuses the new version unless the user agrees to drop that part. */
  public static CheckFinding dropsData(String text, String consent) {
    return new CheckFinding(Kind.DROPS_DATA, text, consent);
  }

  public static CheckFinding irreversible(String text) {
    return new CheckFinding(Kind.IRREVERSIBLE, text, "");
  }

  public static CheckFinding writesAtOnce(String text) {
    return new CheckFinding(Kind.WRITES_AT_ONCE, text, "");
  }
}
