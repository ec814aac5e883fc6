package io.cairn.api.files;

/**
 * What a source does with a record that it cannot parse. New jobs use {@link
 * io.cairn.api.BadRecordPolicy} instead.
 *
 * @deprecated use {@link io.cairn.api.BadRecordPolicy}
 */
@Deprecated(since = "0.4.0")
public enum BrokenLines {
  /** The record is skipped and counted. */
  SKIP,
  /** The task fails with a message that says where the record is. */
  FAIL
}
