package io.cairn.coordinator.inspection;

import java.util.OptionalLong;

/**
 * One thing that a tap has to show: a sampled record, or a notice about the tap.
 *
 * @param atMillis when the record was emitted or the notice arose, in milliseconds since 1970
 * @param instance the task that emitted the record; 0 for a notice
 * @param sideOutput the id of the record's side output; empty for the main output
 * @param timestampMillis the record's event time, if it is known
 * @param content the text, which {@code kind} explains; JSON from an agent is not validated yet
 */
public record TapEntry(
    long atMillis,
    int instance,
    String sideOutput,
    OptionalLong timestampMillis,
    Kind kind,
    String content) {

  /** What the content of an entry is. */
  public enum Kind {
    /** A record as JSON. */
    JSON,
    /** A record as text. */
    TEXT,
    /** The beginning of a record's text. */
    CUT_TEXT,
    /** The reason why a record cannot be shown. */
    TROUBLE,
    /** A sentence about the tap, such as that the job has restarted. */
    NOTICE
  }

  static TapEntry notice(long atMillis, String text) {
    return new TapEntry(atMillis, 0, "", OptionalLong.empty(), Kind.NOTICE, text);
  }
}
