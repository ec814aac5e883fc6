package io.cairn.admin.answer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The answer of {@code POST /checks}.
 *
 * @param operators the result for each operator, in the order of the graph
 * @param warnings the warnings that the submission would get
 */
public record CheckInfo(
    List<OperatorCheck> operators,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {

  /** Returns the ids of the operators whose check has failed. */
  public List<String> failed() {
    return operators.stream()
        .filter(one -> one.result().equals("FAILED"))
        .map(OperatorCheck::operator)
        .toList();
  }

  /** Returns the ids of the operators that have a finding of this kind, such as IRREVERSIBLE. */
  public List<String> operatorsWith(String kind) {
    return operators.stream().filter(one -> one.has(kind)).map(OperatorCheck::operator).toList();
  }
}
