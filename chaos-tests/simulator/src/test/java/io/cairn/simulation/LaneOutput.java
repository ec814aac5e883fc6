package io.cairn.simulation;

import java.util.ArrayList;
import java.util.List;

/**
 * What one {@linkplain Outputs.Lane lane} has made visible. Normally that is a single sequence of
 * transactions, each of which begins where the one before has ended. A user may consent to a step
 * back, which begins another sequence. The earlier sequence stays open, because the step can be
 * undone. No sequence may begin beyond what is visible, so no consent excuses a gap.
 */
final class LaneOutput {
  /** Where each sequence has ended so far. */
  private final List<Position> ends = new ArrayList<>();

  /** All output up to here is visible. */
  private Position visible;

  LaneOutput(Position begin) {
    ends.add(begin);
    visible = begin;
  }

  Position visible() {
    return visible;
  }

  /** Returns whether a transaction that begins here continues a sequence. */
  boolean endsAt(Position position) {
    return ends.contains(position);
  }

  /** Returns whether another sequence may begin here, if users have consented so many times. */
  boolean mayGoBackTo(Position position, int consents) {
    return ends.size() <= consents && position.isWithin(visible);
  }

  void add(Position.Output output) {
    ends.remove(output.from());
    ends.add(output.to());
    visible = visible.later(output.to());
  }
}
