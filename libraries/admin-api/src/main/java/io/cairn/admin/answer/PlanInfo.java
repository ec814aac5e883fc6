package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code POST /plans}.
 *
 * @param graph the job's graph; absent if the request named no class
 * @param entryClasses the jobs in the jar; only if the request named no class
 */
public record PlanInfo(
    @JsonInclude(NON_NULL) @Nullable GraphInfo graph,
    @JsonInclude(NON_EMPTY) List<String> entryClasses) {}
