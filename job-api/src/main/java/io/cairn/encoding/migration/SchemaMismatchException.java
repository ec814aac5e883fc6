package io.cairn.encoding.migration;

import io.cairn.api.Internal;

/** Says why stored values cannot be converted to a new schema. It quotes no value. */
@Internal
public final class SchemaMismatchException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String remedy;

  SchemaMismatchException(String difference, String remedy) {
    super(difference);
    this.remedy = remedy;
  }

  /** Returns what would let the job keep its state, or an empty text if nothing would. */
  public String remedy() {
    return remedy;
  }

  SchemaMismatchException within(String place) {
    return new SchemaMismatchException(place + getMessage(), remedy);
  }
}
