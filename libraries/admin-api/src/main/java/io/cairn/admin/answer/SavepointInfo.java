package io.cairn.admin.answer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A savepoint that is in progress or completed, as the HTTP API shows it.
 *
 * @param checkpointId its id as a checkpoint
 * @param kind SAVEPOINT, or FINAL_SAVEPOINT if the job stopped with it
 * @param requestedAt the time of the request, in milliseconds since 1970 by the leader's clock
 * @param path its directory below the blob store's root
 * @param who the user who asked for it
 * @param jobId the job that took it, or 0 if the coordinator is older than 0.5.0
 * @param neededBy the job names that cannot continue exactly from any other state
 * @param awaitsCheckpoint whether its job needs it for a restart until a newer checkpoint has
 *     completed. A copy is not safe before that, unless the savepoint stays too
 */
public record SavepointInfo(
    String name,
    long checkpointId,
    String kind,
    String state,
    long requestedAt,
    long durationMillis,
    int acks,
    int tasks,
    long stateBytes,
    String path,
    String who,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) long jobId,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> neededBy,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean awaitsCheckpoint) {}
