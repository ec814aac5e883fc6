package io.cairn.admin.answer;

import java.util.List;

/**
 * The progress of a move.
 *
 * @param kind DRAIN, RESCALE or UPGRADE
 * @param fits false while the move waits for free slots
 * @param targets at most 100 of the agents that copy state
 */
public record MoveInfo(
    String kind,
    boolean fits,
    List<String> targets,
    long missingBytes,
    long totalBytes,
    String trouble) {}
