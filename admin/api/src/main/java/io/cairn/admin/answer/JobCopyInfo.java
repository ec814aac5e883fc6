package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The standbys and the move of one job, as a row in the answer of {@code GET /copies}. The answer
 * about a single job has the same two fields.
 *
 * <p>A standby is an agent that keeps a copy of an operator chain's state, so that it can take the
 * chain over. A move is the relocation of tasks for a rescale or for the drain of an agent.
 *
 * @param standby absent if the job wants no standbys or has ended
 * @param move absent unless a drain or a rescale is copying state or waiting for slots
 */
@JsonInclude(NON_NULL)
public record JobCopyInfo(
    long id, String name, String state, @Nullable StandbyInfo standby, @Nullable MoveInfo move) {}
