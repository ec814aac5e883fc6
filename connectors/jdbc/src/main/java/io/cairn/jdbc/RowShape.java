package io.cairn.jdbc;

/**
 * Describes whether a staged change is an upsert or a delete, and which of its values are known.
 *
 * @param code the stored form: {@code u} for an upsert or {@code d} for a delete. If some values
 *     are unknown, one character follows for each component: {@code +} if it is known, and {@code
 *     -} if not.
 */
record RowShape(String code) {
  static final RowShape UPSERT = new RowShape("u");
  static final RowShape DELETE = new RowShape("d");

  RowShape followedBy(boolean known) {
    return new RowShape(code + (known ? '+' : '-'));
  }

  boolean isDelete() {
    return code.charAt(0) == 'd';
  }

  boolean isComplete() {
    return code.length() == 1;
  }

  boolean knows(int component) {
    return isComplete() || code.charAt(component + 1) == '+';
  }
}
