package io.cairn.flink.savepoint;

import static io.cairn.flink.savepoint.RocksDbRoundTripIT.onRocksDb;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import io.cairn.local.LocalSavepoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.common.typeutils.base.array.BytePrimitiveArraySerializer;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.util.Collector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves a job from Flink's RocksDB backend to Cairn and back, whose state is far larger than
 * Cairn's heap. The system property {@code cairn.state.mebibytes} sets another size than 1 GiB.
 */
@Tag("full")
final class LargeStateIT {
  private static final long STATE_BYTES = Long.getLong("cairn.state.mebibytes", 1_024) << 20;
  private static final int VALUE_BYTES = 4_096;
  private static final long KEYS = STATE_BYTES / VALUE_BYTES;

  /** Each key gets one number in each leg. */
  private static final int LEGS = 3;

  private static final int CAIRN_HEAP_MEBIBYTES = 256;
  private static final int FLINK_HEAP_MEBIBYTES = 512;

  @TempDir Path directory;

  private static Trip trip(Path directory) {
    return new Trip(
        directory,
        LEGS * KEYS,
        numbers ->
            numbers.keyBy(number -> number % KEYS, Types.LONG).process(new Mix()).uid("mix"));
  }

  @Test
  @Timeout(40 * 60)
  void theOutputIsThatOfAnUninterruptedRunOnFlink() throws Exception {
    Trip trip = trip(directory.resolve("trip"));
    String imported =
        OtherProcess.onFlink(
            directory,
            FLINK_HEAP_MEBIBYTES,
            flink -> flink.start(onRocksDb(trip.leg(2, KEYS))).readTo(KEYS).stop().toString());
    assertTrue(sizeOf(Path.of(imported)) > STATE_BYTES);

    List<String> result =
        OtherProcess.run(directory, CAIRN_HEAP_MEBIBYTES, () -> onCairn(trip, Path.of(imported)));
    System.out.println(result.get(1));
    String exported = result.get(0);
    assertTrue(sizeOf(Path.of(exported)) > STATE_BYTES);

    OtherProcess.onFlink(
        directory,
        FLINK_HEAP_MEBIBYTES,
        flink -> flink.finish(onRocksDb(trip.leg(2, trip.end())).from(exported)).size());

    Trip uninterrupted = trip(directory.resolve("flink"));
    OtherProcess.onFlink(
        directory,
        FLINK_HEAP_MEBIBYTES + 2 * (int) (STATE_BYTES >> 20),
        flink -> flink.finish(uninterrupted.leg(1, uninterrupted.end())).size());
    List<String> expected = uninterrupted.output();
    assertEquals(KEYS, expected.size());
    assertTrue(expected.equals(trip.output()), "the output differs from that of Flink");
  }

  /** Returns the exported savepoint, and a line with measurements. */
  private static List<String> onCairn(Trip trip, Path imported) throws Exception {
    long started = System.nanoTime();
    long running;
    LocalSavepoint saved;
    try (OnCairn cairn = OnCairn.start(trip.leg(3, 2 * KEYS).from(imported))) {
      cairn.job().awaitRunning();
      running = System.nanoTime();
      // A job must not count as running, and get checkpoints that expire, while it copies state.
      Files.delete(
          OnFlink.pathOf(
              Savepoints.keyedState(imported, "mix").maybeGetPath().orElseThrow().toString()));
      cairn.readTo(2 * KEYS);
      saved = cairn.stop();
    }
    Directories.delete(imported);
    long stopped = System.nanoTime();
    Path exported = OnCairn.export(saved, trip.path("exported"));
    String measured =
        "%d MiB of state: import %.1f s, export %.1f s, %s"
            .formatted(
                STATE_BYTES >> 20,
                (running - started) / 1e9,
                (System.nanoTime() - stopped) / 1e9,
                peakMemory());
    return List.of(exported.toString(), measured);
  }

  private static String peakMemory() throws IOException {
    Path status = Path.of("/proc/self/status");
    return (Files.exists(status) ? Files.readAllLines(status).stream() : Stream.<String>empty())
        .filter(line -> line.startsWith("VmHWM:"))
        .map(line -> line.replaceFirst("VmHWM:\\s*", "peak resident memory "))
        .findFirst()
        .orElse("peak resident memory unknown");
  }

  private static long sizeOf(Path savepoint) throws IOException {
    try (Stream<Path> files = Files.list(savepoint)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  /**
   * Mixes random bytes into a key's value for each number, and emits the value's checksum after the
   * last one. The first byte of a value counts its numbers.
   */
  @SuppressWarnings("serial")
  private static final class Mix extends KeyedProcessFunction<Long, Long, String> {
    private transient ValueState<byte[]> values;

    @Override
    public void open(OpenContext unused) {
      values =
          getRuntimeContext()
              .getState(new ValueStateDescriptor<>("value", BytePrimitiveArraySerializer.INSTANCE));
    }

    @Override
    public void processElement(Long number, Context context, Collector<String> out)
        throws IOException {
      byte[] value = new byte[VALUE_BYTES];
      new SplittableRandom(number).nextBytes(value);
      byte[] stored = values.value();
      value[0] = (byte) (stored == null ? 1 : stored[0] + 1);
      for (int i = 1; stored != null && i < VALUE_BYTES; i++) {
        value[i] ^= stored[i];
      }
      if (value[0] < LEGS) {
        values.update(value);
      } else {
        CRC32C checksum = new CRC32C();
        checksum.update(value);
        out.collect(context.getCurrentKey() + " " + checksum.getValue());
        values.clear();
      }
    }
  }
}
