package io.cairn.examples.flights;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;

/**
 * The running totals of one key.
 *
 * @param count the number of flights so far
 * @param totalDelayMinutes the sum of their delays, in which early flights count as negative
 * @param late the number of flights that were late
 */
record Totals(long count, long totalDelayMinutes, long late) {

  static final Totals NONE = new Totals(0, 0, 0);

  /** The serializer of totals in keyed state. */
  static final Serializer<Totals> SERIALIZER =
      Serializers.of(
          "flight-totals/1",
          (totals, out) -> {
            out.writeLong(totals.count);
            out.writeLong(totals.totalDelayMinutes);
            out.writeLong(totals.late);
          },
          in -> new Totals(in.readLong(), in.readLong(), in.readLong()));

  Totals plus(Flight flight) {
    return new Totals(
        count + 1, totalDelayMinutes + flight.delayMinutes(), late + (flight.late() ? 1 : 0));
  }

  /** Returns the share of late flights in ten-thousandths, rounded down. */
  long latePerTenThousand() {
    return count == 0 ? 0 : late * 10_000 / count;
  }
}
