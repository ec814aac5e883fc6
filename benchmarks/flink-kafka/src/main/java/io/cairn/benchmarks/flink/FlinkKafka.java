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
 * Runs a job for each line of its input, with a checkpoint each second: {@code read TOPIC
 * MESSAGES}, or {@code write TOPIC MESSAGES PER-SECOND}. It answers {@code ran MESSAGES-A-SECOND},
 * from the first record to the last one, so neither the start of the job nor its last commit
 * counts.
 */
public final class FlinkKafka {
  private static final byte[] VALUE = new byte[100];

  /** Of the job's one task; read when it has ended. */
  private static long seen;

  private static long firstNanos;
  private static long lastNanos;

  private FlinkKafka() {}

  /**
   * Runs them.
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

  /** Notes the first and the last of all records; waits if there is a rate. */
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
