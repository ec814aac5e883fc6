package io.cairn.admin.answer;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * Why something has happened, for programs.
 *
 * @param code TASK_FAILED, STORE_OUTAGE, AGENT_LOST, EVICTED, KILLS_AGENTS, CHECKPOINT_ABORTED,
 *     DAMAGED_CHECKPOINT, OLD_LOG, USER, MOVED, CHANGE or JOB_ENDED; a release may add others
 * @param agent the agent concerned, if any
 * @param task the task concerned, if any, as {@code OPERATOR/INSTANCE}
 */
public record CauseInfo(
    String code,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String agent,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String task) {}
