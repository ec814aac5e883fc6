package io.cairn.benchmarks.flink;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.connector.kafka.source.reader.deserializer.KafkaRecordDeserializationSchema;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Runs the Flink side of {@code bin/bench kafka}. For each line of its standard input, it runs a
 * Flink job that takes a checkpoint every second. A line is either {@code read TOPIC MESSAGES} or
 * {@code write TOPIC MESSAGES PER-SECOND}.
 *
 * <p>After each job, it prints the line {@code ran RATE}, with the rate in messages per second. The
 * rate is measured from the first record to the last, so it includes neither the job's start nor
 * the job's last commit.
 */
public final class FlinkKafka {
  private static final byte[] VALUE = new byte[100];

  /**
   * The job's only task writes this field and the next two. The main thread reads them after the
   * job has ended.
   */
  private static long seen;

  private static long firstNanos;
  private static long lastNanos;

  private FlinkKafka() {}

  /**
   * Runs the requested jobs until the standard input ends.
   *
   * @param args the broker's address
   */
  public static void main(String[] args) throws Exception {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] words = line.split(" ", -1);
      long messages = Long.parseLong(words[2]);
      Map<String, String> settings =
          Map.of(
              "pipeline.object-reuse",
              "true",
              "execution.checkpointing.interval",
              "1 s",
              "restart-strategy.type",
              "none",
              "rest.bind-address",
              "127.0.0.1");
      StreamExecutionEnvironment flink =
          StreamExecutionEnvironment.createLocalEnvironment(1, Configuration.fromMap(settings));
      if (words[0].equals("read")) {
        flink
            .fromSource(source(args[0], words[1]), WatermarkStrategy.noWatermarks(), "in")
            .map(message -> next(messages, 0))
            .sinkTo(new DiscardingSink<>());
      } else {
        long rate = Long.parseLong(words[3]);
        flink
            .fromSequence(1, messages)
            .map(number -> next(messages, rate))
            .sinkTo(sink(args[0], words[1]));
      }
      seen = 0;
      flink.execute(line);
      System.out.println("ran " + seen * 1e9 / (lastNanos - firstNanos));
    }
    System.exit(0);
  }

  /**
   * Counts a record, and notes the times of the first and the last record. If {@code rate} is
   * positive, sleeps as long as needed to stay at that many records per second.
   */
  private static byte[] next(long all, long rate) {
    if (seen++ == 0) {
      firstNanos = System.nanoTime();
    } else if (seen == all) {
      lastNanos = System.nanoTime();
    }
    if (rate > 0) {
      LockSupport.parkNanos(firstNanos + seen * 1_000_000_000 / rate - System.nanoTime());
    }
    return VALUE;
  }

  private static KafkaSource<byte[]> source(String broker, String topic) {
    return KafkaSource.<byte[]>builder()
        .setBootstrapServers(broker)
        .setTopics(topic)
        .setBounded(OffsetsInitializer.latest())
        .setDeserializer(KafkaRecordDeserializationSchema.valueOnly(ByteArrayDeserializer.class))
        .setProperty("isolation.level", "read_committed")
        .setProperty("max.poll.records", "4096")
        .setProperty("receive.buffer.bytes", "" + (1 << 20))
        .build();
  }

  private static KafkaSink<byte[]> sink(String broker, String topic) {
    return KafkaSink.<byte[]>builder()
        .setBootstrapServers(broker)
        .setRecordSerializer((value, context, time) -> new ProducerRecord<>(topic, value))
        .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
        .setTransactionalIdPrefix(topic)
        .setProperty("transaction.timeout.ms", "60000")
        .setProperty("batch.size", "" + (128 << 10))
        .build();
  }
}
