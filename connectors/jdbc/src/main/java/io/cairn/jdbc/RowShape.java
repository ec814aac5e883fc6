package io.cairn.jdbc;

/**
 * What a staged change does, and which of its values are known.
 *
 * @param code as it is staged: {@code u} for an upsert or {@code d} for a delete; then, unless all
 *     values are known, {@code +} or {@code -} for each component that is known or not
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
