package io.cairn.admin.answer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The result of {@code POST /checks} for one operator.
 *
 * @param result PASSED, FAILED or SKIPPED
 * @param findings what users should know, although the operator can run
 */
public record OperatorCheck(
    String operator,
    String result,
    String detail,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Finding> findings) {

  /**
   * One finding about an operator.
   *
   * @param kind NOTE, NOT_CHECKED, DROPS_DATA, IRREVERSIBLE, WRITES_AT_ONCE, UNFINISHED, NEEDS_CUT,
   *     REFUSES_REPEATS, HOLDS_STATE, or UNDECLARED, whose text is the name of a stored state that
   *     the code lacks
   */
  public record Finding(String kind, String text) {}

  /** Creates a result without findings. */
  public OperatorCheck(String operator, String result, String detail) {
    this(operator, result, detail, List.of());
  }

  /** Returns whether there is a finding of this kind. */
  public boolean has(String kind) {
    return findings.stream().anyMatch(finding -> finding.kind().equals(kind));
  }
}
