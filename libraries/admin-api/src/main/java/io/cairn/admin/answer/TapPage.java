package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a tap that the client has not confirmed yet.
 *
 * @param next the position with which the next request confirms these entries
 * @param ended why the tap has ended, such as TIME or FAILED; absent while it is open
 * @param reason the same in a sentence
 */
@JsonInclude(NON_NULL)
public record TapPage(
    String tap,
    long jobId,
    String job,
    String operator,
    long next,
    List<Entry> entries,
    @Nullable String ended,
    @Nullable String reason) {
  /**
   * A sampled record or a notice. It has one of {@code value}, {@code text}, {@code trouble} and
   * {@code notice}.
   *
   * @param at when it arose, in milliseconds since 1970
   * @param task the task that emitted the record; absent in a notice
   * @param sideOutput empty for the main output
   * @param timestamp the record's event time, if it is known
   * @param cut whether {@code text} is only the beginning of the record
   * @param trouble why the record cannot be shown
   */
  @JsonInclude(NON_NULL)
  public record Entry(
      long at,
      @Nullable String task,
      @JsonInclude(NON_EMPTY) String sideOutput,
      @Nullable Long timestamp,
      @Nullable JsonNode value,
      @Nullable String text,
      @JsonInclude(NON_DEFAULT) boolean cut,
      @Nullable String trouble,
      @Nullable String notice) {}
}
