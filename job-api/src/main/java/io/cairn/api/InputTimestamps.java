package io.cairn.api;

import java.util.OptionalLong;

/**
 * Lets a source that reads its splits one after the other keep its watermark behind the splits that
 * it has not begun. Only the task's thread may use it.
 */
@Internal
public interface InputTimestamps {
  /**
   * Returns the lowest timestamp that the job would take from a record, without emitting the
   * record. The result is empty if the job would drop or refuse the record.
   */
  OptionalLong of(Object record);

  /**
   * Returns the highest timestamp that the source has emitted since the last call, or {@link
   * Long#MIN_VALUE} if there is none.
   */
  long takeNewest();

  /** Lets the watermark advance only as far as a record with this timestamp would take it. */
  void limit(long millis);
}
