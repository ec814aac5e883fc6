package io.cairn.admin.answer;

/**
 * A savepoint that is in progress or completed, as the HTTP API shows it.
 *
 * @param checkpointId its id as a checkpoint
 * @param kind SAVEPOINT, or FINAL_SAVEPOINT if the job stopped with it
 * @param requestedAt the time of the request, in milliseconds since 1970 by the leader's clock
 * @param path its directory below the blob store's root
 * @param who the user who asked for it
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
    String who) {}
