package io.cairn.process.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ConnectorLinesTest {
  private static final String KAFKA = "org.apache.kafka.clients.producer.KafkaProducer";

  private final AtomicLong nanos = new AtomicLong();
  private final ConnectorLines lines = new ConnectorLines(nanos::get);

  /** Returns how many of the lines of an hour pass, at fifty a second. */
  private long passing(long job, String logger, Level level) {
    return LongStream.range(0, 180_000)
        .filter(
            i -> {
              nanos.addAndGet(20_000_000);
              return lines.passes(job, logger, level, "[Producer clientId=x" + i + "] epoch " + i);
            })
        .count();
  }

  @Test
  void aConnectorsLineForEachCheckpointPassesSeldomAndEachJobCountsByItself() {
    assertEquals(32 + 11, passing(1, KAFKA, Level.INFO));
    assertEquals(32 + 11, passing(2, KAFKA, Level.INFO));
  }

  @Test
  void warningsAndTheJobsOwnLinesAllPass() {
    assertEquals(180_000, passing(1, KAFKA, Level.WARN));
    assertEquals(180_000, passing(1, "com.shop.Payments", Level.INFO));
  }
}
