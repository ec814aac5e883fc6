package io.cairn.flink.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.FlinkProgram;
import io.cairn.local.RestartingJob;
import io.cairn.localcluster.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.filesystem.legacy.StreamingFileSink;
import org.apache.flink.table.api.TableDescriptor;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flink's file sinks close their files at a cut, although their policies would keep them open. */
@SuppressWarnings("deprecation")
@Tag("slow")
final class FilesAtACutTest {
  private static final AtomicLong seen = new AtomicLong();

  @TempDir Path directory;

  private static void define(StreamExecutionEnvironment flink, String sink, String output) {
    var source =
        new DataGeneratorSource<Long>(
            n -> seen.incrementAndGet(),
            Long.MAX_VALUE,
            RateLimiterStrategy.perSecond(50),
            Types.LONG);
    DataStream<Long> numbers = flink.fromSource(source, WatermarkStrategy.noWatermarks(), "in");
    var path = new org.apache.flink.core.fs.Path(output);
    var lines = new SimpleStringEncoder<Long>();
    switch (sink) {
      case "FileSink" -> numbers.sinkTo(FileSink.forRowFormat(path, lines).build());
      case "StreamingFileSink" ->
          numbers.addSink(StreamingFileSink.forRowFormat(path, lines).build());
      default -> {
        var tables = StreamTableEnvironment.create(flink);
        var table =
            TableDescriptor.forConnector("filesystem")
                .option("path", output)
                .format("json")
                .build();
        tables
            .createStatementSet()
            .addInsert(table, tables.fromDataStream(numbers))
            .attachAsDataStream();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"FileSink", "StreamingFileSink", "SQL"})
  void allOutputBeforeTheCutIsCommitted(String sink) throws Exception {
    seen.set(0);
    FlinkProgram program =
        FlinkProgram.of(
                flink -> {
                  define(flink, sink, directory.toUri().toString());
                  flink.execute();
                })
            .with("parallelism.default", "1")
            .with("execution.checkpointing.interval", "1h");
    try (RestartingJob job = RestartingJob.of(program.job(), Map.of()).start()) {
      Await.until(Duration.ofMinutes(1), () -> seen.get() > 0, () -> "the job reads nothing");
      job.checkpoint();
      job.checkpoint();
      assertEquals(0, committed(directory.toFile()), "a checkpoint leaves the file open");
      long before = seen.get();
      job.rescale(2);
      job.checkpoint();
      assertTrue(committed(directory.toFile()) >= before);
    }
  }

  private static long committed(File place) throws IOException {
    long lines =
        place.getName().startsWith("part-") ? Files.readAllLines(place.toPath()).size() : 0;
    for (File entry : Objects.requireNonNullElse(place.listFiles(), new File[0])) {
      lines += committed(entry);
    }
    return lines;
  }
}
