package io.cairn.benchmarks.runtime;

import io.cairn.api.Aggregates;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Serializers;
import io.cairn.api.Windows;
import io.cairn.api.generator.GeneratorSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A variant of the job {@link KeyedCount} for the {@link OpenWindows} benchmark. One task counts
 * records in tumbling windows. The windows are a day long, so they never close during a run. The
 * source uses all keys in rotation.
 */
public final class WindowedCount implements Job {
  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    long keys = arguments.integer(KeyedCount.KEYS, 1, Long.MAX_VALUE, 1);
    long rate = arguments.integer(KeyedCount.RATE, 0, 1_000_000_000, 0);
    Noted one = new Noted(Path.of(arguments.text(KeyedCount.PROGRESS)));
    var unused =
        job.source(
                "numbers", 1, () -> new GeneratorSource<Long>(n -> n, 0, rate), Serializers.longs())
            .withWatermarksMillis(number -> number / 1_000, Duration.ZERO)
            .keyBy(number -> KeyedCount.key(number % keys, Long.MAX_VALUE), Serializers.longs())
            .window(Windows.tumbling(Duration.ofDays(1)))
            .aggregate(
                "count", 1, Aggregates.sum(one), (key, window, sum) -> sum, Serializers.longs());
  }

  /** Maps each record to 1 for the sum, and reports the record to a {@link ProgressFile}. */
  private static final class Noted implements ToLongFunction<Long> {
    private final Path directory;
    private @Nullable ProgressFile progress;

    Noted(Path directory) {
      this.directory = directory;
    }

    @Override
    public long applyAsLong(Long number) {
      if (progress == null) {
        try {
          progress = ProgressFile.open(directory, 0);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        progress.begin();
      }
      progress.processed(System.nanoTime());
      return 1;
    }
  }
}
