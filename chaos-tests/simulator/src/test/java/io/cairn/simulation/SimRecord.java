package io.cairn.simulation;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;

/**
 * A record of the simulated job.
 *
 * @param from the task that emits it
 * @param number from 1, see {@link Flow}: who reads it misses none, and sees none again
 * @param position how far the input is read
 */
record SimRecord(int from, long number, Position position) {
  static final Serializer<SimRecord> SERIALIZER =
      Serializers.of(
          "word",
          (record, out) -> {
            out.writeInt(record.from());
            out.writeLong(record.number());
            out.writeLong(record.position().first());
            out.writeLong(record.position().second());
          },
          in ->
              new SimRecord(
                  in.readInt(), in.readLong(), new Position(in.readLong(), in.readLong())));

  /** Another type: whoever takes it for the first one reads nonsense. */
  static final Serializer<SimRecord> BACKWARDS =
      Serializers.of(
          "drow",
          (record, out) -> {
            out.writeLong(record.position().second());
            out.writeLong(record.position().first());
            out.writeLong(record.number());
            out.writeInt(record.from());
          },
          in -> {
            long second = in.readLong();
            Position position = new Position(in.readLong(), second);
            long number = in.readLong();
            return new SimRecord(in.readInt(), number, position);
          });
}
