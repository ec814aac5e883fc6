package io.cairn.jdbc;

/**
 * Describes a change to a table row: whether it is an upsert or a delete, and which of the row's
 * values the change contains.
 *
 * @param code the form that is stored in checkpoints. It starts with {@code u} for an upsert or
 *     {@code d} for a delete. If the change lacks some values, one more character follows for each
 *     value: {@code +} if the value is present, and {@code -} if not.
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
