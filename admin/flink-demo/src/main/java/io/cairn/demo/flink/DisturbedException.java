package io.cairn.demo.flink;

import java.io.IOException;

/**
 * Thrown when something other than the demo's kill has disturbed a run, so that its figures would
 * be wrong. Timeouts that are too short for a busy machine have that effect.
 */
final class DisturbedException extends IOException {
  private static final long serialVersionUID = 1L;

  DisturbedException(String what) {
    super(what);
  }
}
