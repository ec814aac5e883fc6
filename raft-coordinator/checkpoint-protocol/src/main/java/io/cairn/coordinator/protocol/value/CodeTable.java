package io.cairn.coordinator.protocol.value;

import org.jspecify.annotations.Nullable;

/**
 * Caches the constants of each {@link Coded} enum, so that they can be found by code. The cache is
 * needed because {@code getEnumConstants} copies its array on every call, and constants are looked
 * up as often as a million times a second.
 */
final class CodeTable extends ClassValue<Coded[]> {
  private static final CodeTable ALL = new CodeTable();

  /** Returns the constant with this code, or null if there is none. */
  static @Nullable Coded find(Class<? extends Coded> type, int code) {
    Coded[] constants = ALL.get(type);
    return code > 0 && code <= constants.length ? constants[code - 1] : null;
  }

  @Override
  protected Coded[] computeValue(Class<?> type) {
    return (Coded[]) type.getEnumConstants();
  }
}
