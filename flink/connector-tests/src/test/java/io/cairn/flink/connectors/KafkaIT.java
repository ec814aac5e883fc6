package io.cairn.flink.connectors;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.FlinkCluster;
import io.cairn.flink.FlinkProgram;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.connectors.RunningJob.Place;
import io.cairn.local.LocalJobException;
import io.cairn.local.LocalSavepoint;
import io.cairn.local.RestartingJob;
import io.cairn.localcluster.JobHandle;
import io.cairn.servers.KafkaServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.KafkaSourceBuilder;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs Flink's Kafka source and its exactly-once Kafka sink with a real broker. */
@Tag("full")
class KafkaIT {
  private static final Logger log = LoggerFactory.getLogger(KafkaIT.class);
  private static final int KEYS_PER_PARTITION = 7;

  private static KafkaServer broker;

  @BeforeAll
  static void startBroker(@TempDir Path brokerDirectory) throws Exception {
    broker = KafkaServer.start(brokerDirectory);
  }

  @AfterAll
  static void stopBroker() throws Exception {
    broker.close();
  }

  @Test
  void isExactWhenProcessesAreKilled() throws Exception {
    check("cluster", Place.CLUSTER, TransactionNamingStrategy.INCREMENTING);
  }

  @Test
  void isExactWhenTasksAreKilledAtEachStepOfACheckpoint() throws Exception {
    check("steps", Place.IN_PROCESS, TransactionNamingStrategy.INCREMENTING);
  }

  @Test
  void isExactWithPooledTransactionalIds() throws Exception {
    check("pooled", Place.IN_PROCESS, TransactionNamingStrategy.POOLING);
  }

  @Test
  void withoutAShuffleTheLossOfAnAgentRestartsNoTaskElsewhere() throws Exception {
    String in = "regions";
    String out = "regions-cairn";
    Program program =
        program(in, out, TransactionNamingStrategy.INCREMENTING, false, Attempts::appended);
    try (Topics topics = new Topics(broker.address());
        FlinkCluster cluster =
            FlinkCluster.named(in)
                .agents(2, 1)
                .libraries(program.libraries().toArray(String[]::new))
                .start()) {
      topics.create(in, 2);
      topics.create(out, 2);
      Topics.Reader output = topics.reader(out, READ_COMMITTED);
      JobHandle job = cluster.submit(in, program.configured());
      AtomicInteger written = new AtomicInteger();
      Feeder feeder =
          Feeder.start(
              Duration.ofMillis(40),
              number -> {
                topics.write(in, number % 2, Integer.toString(number));
                written.incrementAndGet();
              });
      try (feeder) {
        FlinkCluster.await(
            () -> "both subtasks commit", () -> Attempts.in(output.values()).size() == 2);
        cluster.killAgent(job, job.agentsOf(Plan.CONTROL_ID).contains("a1") ? "a2" : "a1");
        FlinkCluster.await(
            () -> "a new attempt commits", () -> Attempts.in(output.values()).size() > 2);
        job.awaitNextCheckpoint();
      }
      FlinkCluster.await(
          () -> "all output is committed", () -> output.values().size() >= written.get());
      assertEquals(Set.of("0/0", "1/0", "1/1"), Attempts.in(output.values()));
      assertEquals(
          IntStream.range(0, written.get()).boxed().toList(),
          output.values().stream()
              .map(line -> Integer.valueOf(line.replaceFirst(",.*", "")))
              .sorted()
              .toList());
    }
  }

  @Test
  void aTransactionThatHasExpiredFailsTheJobUnlessItsLossIsAccepted(@TempDir Path directory)
      throws Exception {
    KafkaSink<String> sink = sink("expired", TransactionNamingStrategy.INCREMENTING, 8_000);
    FlinkProgram program =
        FlinkProgram.of(
                flink -> {
                  flink
                      .fromSequence(0, Long.MAX_VALUE)
                      .setParallelism(1)
                      .filter(number -> number < 10)
                      .map(String::valueOf, Types.STRING)
                      .sinkTo(sink);
                  flink.execute("expired");
                })
            .with("execution.checkpointing.interval", "1 h");
    try (Topics topics = new Topics(broker.address())) {
      topics.create("expired", 1);
      Topics.Reader written = topics.reader("expired", READ_UNCOMMITTED);
      LocalSavepoint saved;
      try (RestartingJob job = RestartingJob.of(program.job(), Map.of()).start()) {
        FlinkCluster.await(() -> "the output", () -> written.values().size() == 10);
        saved = job.savepoint(directory.resolve("saved"));
      }
      FlinkCluster.await(() -> "the expiry", () -> topics.openTransactions().isEmpty());

      try (RestartingJob job = RestartingJob.of(program.job(), Map.of()).from(saved).start()) {
        String message = assertThrows(LocalJobException.class, job::checkpoint).getMessage();
        assertTrue(message.contains("refused to commit a transaction"), message);
      }
      FlinkProgram accepting = program.with("cairn.allow-lost-transactions", "true");
      try (RestartingJob job = RestartingJob.of(accepting.job(), Map.of()).from(saved).start()) {
        assertTrue(job.checkpoint() > 0);
      }
    }
  }

  private void check(String in, Place place, TransactionNamingStrategy naming) throws Exception {
    String out = in + "-cairn";
    String outOfFlink = in + "-flink";
    try (Topics topics = new Topics(broker.address())) {
      topics.create(in, 3);
      topics.create(out, 2);
      topics.create(outOfFlink, 2);
      Topics.Reader output = topics.reader(out, READ_COMMITTED);
      int written;
      try (RunningJob job = place.start(sums(in, out, naming, false))) {
        written = feedThroughFaults(job, topics, in, output);
        job.await("all output", () -> output.values().size() >= written);
        job.await("the source's offsets", () -> topics.committedOffsets(out) == written);
        job.drain();
      }
      assertEquals(List.of(), topics.openTransactions());

      sums(in, outOfFlink, naming, true).runOnFlink();
      List<String> expected = topics.reader(outOfFlink, READ_COMMITTED).values();
      assertEquals(written, expected.size());
      assertIterableEquals(expected, output.values());
      int aborted = topics.reader(out, READ_UNCOMMITTED).values().size() - written;
      log.info("{} messages are exact, and {} more were aborted", written, aborted);
      assertTrue(aborted > 0, "no fault has hit an open transaction");
    }
  }

  /** Adds a partition before the faults and one after them, and returns the size of the input. */
  private static int feedThroughFaults(
      RunningJob job, Topics topics, String in, Topics.Reader output) throws Exception {
    AtomicInteger partitions = new AtomicInteger(3);
    AtomicInteger written = new AtomicInteger();
    Feeder feeder =
        Feeder.start(
            Duration.ofMillis(40),
            number -> {
              int partition = number % partitions.get();
              String key = partition + "-" + number % KEYS_PER_PARTITION;
              topics.write(in, partition, key + "," + number);
              written.incrementAndGet();
            });
    RunningJob.Step addPartition =
        () -> {
          String added = partitions.get() + "-";
          topics.growTo(in, partitions.get() + 1);
          partitions.incrementAndGet();
          job.await(
              "output from the new partition",
              () -> output.values().stream().anyMatch(value -> value.startsWith(added)));
        };
    try (feeder) {
      job.await("the first output", () -> !output.values().isEmpty());
      addPartition.run();
      job.injectFaults(() -> (long) output.values().size());
      addPartition.run();
    }
    return written.get();
  }

  private static Program sums(
      String in, String out, TransactionNamingStrategy naming, boolean bounded) {
    return program(in, out, naming, bounded, RunningSums::of);
  }

  private static KafkaSink<String> sink(
      String out, TransactionNamingStrategy naming, int timeoutMillis) {
    return KafkaSink.<String>builder()
        .setBootstrapServers(broker.address())
        .setRecordSerializer(
            KafkaRecordSerializationSchema.builder()
                .setTopic(out)
                .setValueSerializationSchema(new SimpleStringSchema())
                .build())
        .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
        .setTransactionalIdPrefix(out)
        .setTransactionNamingStrategy(naming)
        .setProperty("transaction.timeout.ms", Integer.toString(timeoutMillis))
        .build();
  }

  /** The name of the output topic is also the consumer group and the transactional id prefix. */
  private static Program program(
      String in,
      String out,
      TransactionNamingStrategy naming,
      boolean bounded,
      UnaryOperator<DataStream<String>> steps) {
    KafkaSourceBuilder<String> source =
        KafkaSource.<String>builder()
            .setBootstrapServers(broker.address())
            .setTopics(in)
            .setGroupId(out)
            .setStartingOffsets(OffsetsInitializer.earliest())
            .setValueOnlyDeserializer(new SimpleStringSchema());
    if (bounded) {
      source.setBounded(OffsetsInitializer.latest());
    } else {
      source.setProperty("partition.discovery.interval.ms", "500");
    }
    // The sink's default of one hour exceeds the most that a broker allows by default.
    KafkaSink<String> sink = sink(out, naming, 900_000);
    return new Program(
        flink -> {
          steps
              .apply(flink.fromSource(source.build(), WatermarkStrategy.noWatermarks(), "in"))
              .sinkTo(sink);
          flink.execute("sums");
        },
        List.of("kafka-clients", "zstd-jni", "jackson-"));
  }
}
