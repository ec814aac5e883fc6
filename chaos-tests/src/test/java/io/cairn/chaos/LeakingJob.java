package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Writes what {@link PacedNumbers} writes. While a file exists, each record leaks native memory.
 */
public final class LeakingJob implements Job {
  private static final int BYTES_PER_RECORD = 4 << 20;
  private static final List<ByteBuffer> LEAKED = new CopyOnWriteArrayList<>();

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI output = arguments.location("output");
    URI schedule = arguments.location("schedule");
    URI leak = arguments.location("leak");
    job.source(
            "numbers", 1, () -> new PacedNumbers.Arrivals(Path.of(schedule)), Serializers.longs())
        .keyBy(number -> number % PacedNumbers.KEYS, Long.class)
        .mapWithState(
            "count", 1, Long.class, (number, total) -> count(number, total, leak), String.class)
        .sink("files", 1, () -> new TransactionalFileSink<>(output, line -> line));
  }

  private static String count(Long number, ValueState<Long> total, URI leak) {
    if (Files.exists(Path.of(leak))) {
      LEAKED.add(ByteBuffer.allocateDirect(BYTES_PER_RECORD));
    }
    total.put(total.getOr(0L) + 1);
    return number + " " + total.getOr(0L);
  }
}
