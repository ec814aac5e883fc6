package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.value.Text;
import java.util.regex.Pattern;

/** The rules for the names and directories of savepoints. */
public final class SavepointName {
  /** The pattern that a name must match. */
  public static final Pattern SYNTAX = Pattern.compile("[a-z0-9][a-z0-9-]{0,63}");

  private static final Pattern GIVEN_BY_APPLY = Pattern.compile("savepoint-[0-9]+");

  private SavepointName() {}

  /**
   * Checks a name and returns it. An empty name is allowed, and makes the state machine generate
   * one.
   */
  public static String check(String name) {
    if (!name.isEmpty() && !SYNTAX.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a savepoint's name must match " + SYNTAX + ", is '" + Text.cut(name, 64) + "'");
    }
    return name;
  }

  /** Returns the generated name of a savepoint. */
  public static String of(CheckpointId id) {
    return "savepoint-" + id.value();
  }

  /**
   * Returns whether the name looks like a generated one. Users cannot choose such names, so a
   * generated name is always free.
   */
  public static boolean isReserved(String name) {
    return GIVEN_BY_APPLY.matcher(name).matches();
  }

  /**
   * Returns the savepoint's directory, relative to the job's root. The directory's name contains
   * the checkpoint id, so a directory name is never reused. A late deletion by a former leader
   * therefore cannot delete a newer savepoint with the same name.
   */
  public static String directory(String name, CheckpointId id) {
    return "savepoints/" + name + "-" + id.value();
  }
}
