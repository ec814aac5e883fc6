package io.cairn.api;

/**
 * Describes one operator of a job's graph.
 *
 * @param id the id, which is unique in the graph and stays the same in later versions of the job
 * @param parallelism the number of the operator's tasks, at least 1
 */
@Internal
public record OperatorDescription(String id, OperatorKind kind, int parallelism) {}
