package io.cairn.api;

/**
 * The span of time that a {@link Pane} covers, in milliseconds since 1970.
 *
 * @param start the first millisecond of the pane
 * @param end the first millisecond after the pane
 */
record PaneBounds(long start, long end) {

  boolean contains(long timestamp) {
    return start <= timestamp && timestamp < end;
  }
}
