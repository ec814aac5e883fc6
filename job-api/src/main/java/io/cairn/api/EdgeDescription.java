package io.cairn.api;

/**
 * An edge of a job's graph, along which records flow from one operator to another.
 *
 * @param from the id of the sending operator
 * @param to the id of the receiving operator
 */
@Internal
public record EdgeDescription(String from, String to, Partitioning partitioning) {}
