package io.cairn.api;

/**
 * The start and the end of a {@link Pane}, in milliseconds since 1970. A pane is a slice of time
 * whose records are aggregated together. A window consists of one or more panes.
 *
 * @param start the first millisecond of the pane
 * @param end the first millisecond after the pane
 */
record PaneBounds(long start, long end) {

  boolean contains(long timestamp) {
    return start <= timestamp && timestamp < end;
  }
}
