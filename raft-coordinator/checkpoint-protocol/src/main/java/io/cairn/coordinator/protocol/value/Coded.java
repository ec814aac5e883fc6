package io.cairn.coordinator.protocol.value;

/**
 * An enum whose constants have a code in the log, in snapshots and in hashes. The code is the
 * constant's position, counted from 1. So new constants must be added at the end, and none may be
 * removed.
 */
public interface Coded {
  /** Returns the constant's code. */
  @SuppressWarnings("EnumOrdinal") // a test pins the order of the constants
  default int code() {
    return ((Enum<?>) this).ordinal() + 1;
  }

  /**
   * Returns the constant with this code.
   *
   * @throws IllegalArgumentException if there is none
   */
  static <E extends Enum<E> & Coded> E of(Class<E> type, int code) {
    Coded constant = CodeTable.find(type, code);
    if (constant == null) {
      String name = type.getName().substring(type.getPackageName().length() + 1);
      throw new IllegalArgumentException(name.replace('$', '.') + " has no code " + code);
    }
    return type.cast(constant);
  }
}
