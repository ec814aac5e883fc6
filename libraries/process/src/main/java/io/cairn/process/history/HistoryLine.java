package io.cairn.process.history;

import java.util.Map;

/**
 * An event to be written to the history. {@link HistoryWriter} adds the time, the sequence number
 * and the node.
 *
 * @param kind the kind of event
 * @param fields the event's details: strings, numbers, booleans, or lists, arrays and maps of them
 */
public record HistoryLine(String kind, Map<String, ?> fields) {}
