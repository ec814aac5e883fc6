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
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {}
