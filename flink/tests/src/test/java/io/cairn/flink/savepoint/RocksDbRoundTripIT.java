package io.cairn.flink.savepoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves a job from Flink's RocksDB backend to Cairn and back. */
@Tag("full")
final class RocksDbRoundTripIT {
  private static final long END = RoundTripTest.END;
  private static final int HEAP_MEBIBYTES = 512;

  @TempDir Path directory;

  static Trip.Leg onRocksDb(Trip.Leg leg) {
    return leg.with("state.backend.type", "rocksdb");
  }

  @Test
  void aCanonicalSavepointGoesBothWays() throws Exception {
    Trip trip = new Trip(directory.resolve("trip"), END, Medley::first);
    String savepoint =
        OtherProcess.onFlink(
            directory,
            HEAP_MEBIBYTES,
            flink -> {
              OnFlink.Job job = flink.start(onRocksDb(trip.leg(2, 500))).readTo(200);
              return job.awaitEndedSubtask(Medley.RULES)
                  .readTo(500)
                  .savepointAndCancel()
                  .toString();
            });

    String exported;
    try (OnCairn cairn = OnCairn.start(onRocksDb(trip.leg(3, 1_100)).from(savepoint))) {
      cairn.readTo(700);
      cairn.job().checkpoint();
      cairn.kill();
      cairn.readTo(1_100);
      exported = cairn.export(cairn.savepoint()).toString();
    }

    Trip uninterrupted = new Trip(directory.resolve("flink"), END, Medley::first);
    OtherProcess.onFlink(
        directory,
        HEAP_MEBIBYTES,
        flink -> {
          flink.finish(onRocksDb(uninterrupted.leg(1, END)));
          return flink.finish(onRocksDb(trip.leg(2, END)).from(exported));
        });
    assertFalse(uninterrupted.output().isEmpty());
    assertEquals(uninterrupted.output(), trip.output());
  }
}
