package io.cairn.api;

/**
 * A record that a job could not process, on its way to the job's {@link JobBuilder#deadLetters
 * dead-letter sink}.
 *
 * @param kind why the record was set aside
 * @param operator the id of the operator that set it aside
 * @param position where the record came from, such as a topic with partition and offset, or a file
 *     with a byte offset; empty if that is not known
 * @param text the record as text, cut off after {@value #MAX_CHARACTERS} characters
 * @param reason what is wrong with the record
 */
public record DeadLetter(Kind kind, String operator, String position, String text, String reason) {
  /** The maximum length of {@link #text}, so that a huge record cannot block the sink. */
  public static final int MAX_CHARACTERS = 10_000;

  /**
   * The maximum length of the reason. A limit is needed because a parser or a store may quote a
   * huge record.
   */
  private static final int MAX_REASON_CHARACTERS = 2_000;

  private static final int REPLACEMENT_CHARACTER = 0xFFFD;

  /**
   * The side output that leads to the dead-letter sink. A source of your own can emit to it if
   * {@link TaskContext#hasDeadLetterSink} is true. Operators use {@link Output#reject}.
   */
  public static final SideOutput<DeadLetter> OUTPUT =
      new SideOutput<>("cairn-dead-letters", Serializers.records(DeadLetter.class));

  /** Why a record was set aside. */
  public enum Kind {
    /** A source could not parse the record, or the record has no usable timestamp. */
    BROKEN,

    /** The record came after the watermark had closed its window or its join. */
    LATE,

    /** The job's code, or the system that a sink writes to, refused the record. */
    REFUSED
  }

  /**
   * Makes the text and the reason acceptable to any store. A record is often bad because it is
   * binary, and PostgreSQL refuses text with a NUL character. So NUL characters and unpaired
   * surrogates are replaced by U+FFFD. The reason is cut off after 2,000 characters.
   */
  public DeadLetter {
    text = storable(text, MAX_CHARACTERS);
    reason = storable(reason, MAX_REASON_CHARACTERS);
  }

  private static String storable(String text, int maxCharacters) {
    StringBuilder result = new StringBuilder();
    text.codePoints()
        .limit(maxCharacters)
        .map(c -> c == 0 || Character.getType(c) == Character.SURROGATE ? REPLACEMENT_CHARACTER : c)
        .forEach(result::appendCodePoint);
    return result.toString();
  }

  /** Returns a dead letter for {@link #OUTPUT}. The runtime fills in the operator's id. */
  public static DeadLetter of(Kind kind, String position, String text, String reason) {
    return new DeadLetter(kind, "", position, text, reason);
  }

  DeadLetter from(String operatorId) {
    return new DeadLetter(kind, operatorId, position, text, reason);
  }
}
