package io.cairn.process.history;

import java.util.Map;

/**
 * An event to be written to a process's history file, which is a log of what the process does.
 * {@link HistoryWriter} adds the time, the sequence number and the id of the process.
 *
 * @param kind the kind of event
 * @param fields the event's details. Each value is a string, a number or a boolean. Lists, arrays
 *     and maps of such values are allowed too.
 */
public record HistoryLine(String kind, Map<String, ?> fields) {}
