package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * The answer of {@code POST /jobs/{job}/state}: everything that an operator has stored for one key.
 * Keys and values have the job's own types, so they remain JSON.
 *
 * @param savepoint the savepoint's name; empty for a checkpoint
 * @param notes what is missing from the answer, and why
 * @param fetchedBytes how much of the operator's {@code stateBytes} was read
 */
public record KeyState(
    long jobId,
    String job,
    long checkpoint,
    long requestedAt,
    @JsonInclude(NON_EMPTY) String savepoint,
    String operator,
    JsonNode key,
    String keySchema,
    int keyGroup,
    String task,
    boolean found,
    List<State> states,
    List<JsonNode> windows,
    List<Timer> timers,
    List<String> notes,
    long fetchedBytes,
    long stateBytes) {
  /** One state of the key. */
  public record State(String name, String kind, String schema, JsonNode value, boolean truncated) {}

  /**
   * A timer of the key.
   *
   * @param time event or processing
   * @param at when it fires, in the format of ISO 8601
   */
  public record Timer(String time, String at, String name) {}
}
