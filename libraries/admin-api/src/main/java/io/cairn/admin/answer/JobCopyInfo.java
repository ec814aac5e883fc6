package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The standbys and the move of one job, as a row in the answer of {@code GET /copies}. The answer
 * about a single job has the same two fields.
 *
 * <p>The page docs/internals/words.md defines standbys and moves.
 *
 * @param standby absent if the job wants no standbys or has ended
 * @param move absent unless a drain or a rescale is copying state or waiting for slots
 */
@JsonInclude(NON_NULL)
public record JobCopyInfo(
    long id, String name, String state, @Nullable StandbyInfo standby, @Nullable MoveInfo move) {}
