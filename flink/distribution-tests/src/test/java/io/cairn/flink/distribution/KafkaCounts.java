package io.cairn.flink.distribution;

import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * A program from Kafka to Kafka. It drops a third of the numbers that it reads, and writes the
 * largest one so far for each last digit. So its operators count different numbers of records.
 */
public final class KafkaCounts {
  private KafkaCounts() {}

  /** Takes the broker's address, the input topic and the output topic. */
  public static void main(String[] args) throws Exception {
    String output = args[2];
    KafkaSource<String> source =
        KafkaSource.<String>builder()
            .setBootstrapServers(args[0])
            .setTopics(args[1])
            .setGroupId(output)
            .setStartingOffsets(OffsetsInitializer.earliest())
            .setValueOnlyDeserializer(new SimpleStringSchema())
            .build();
    KafkaSink<String> sink =
        KafkaSink.<String>builder()
            .setBootstrapServers(args[0])
            .setRecordSerializer(
                KafkaRecordSerializationSchema.builder()
                    .setTopic(output)
                    .setValueSerializationSchema(new SimpleStringSchema())
                    .build())
            .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
            .setTransactionalIdPrefix(output)
            // The sink's default of one hour exceeds the most that a broker allows by default.
            .setProperty("transaction.timeout.ms", "900000")
            .build();
    StreamExecutionEnvironment flink = StreamExecutionEnvironment.getExecutionEnvironment();
    flink
        .fromSource(source, WatermarkStrategy.forMonotonousTimestamps(), "in")
        .filter(number -> Long.parseLong(number) % 3 != 0)
        .name("filter")
        .keyBy(number -> Long.parseLong(number) % 10, Types.LONG)
        .reduce((one, other) -> Long.parseLong(one) > Long.parseLong(other) ? one : other)
        .name("largest")
        .sinkTo(sink)
        .name("out");
    flink.execute("counts");
  }
}
