package io.cairn.flink.distribution;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.flink.ClassPaths;
import io.cairn.flink.FlinkCluster;
import io.cairn.flink.distribution.Installation.Program;
import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.servers.KafkaServer;
import io.cairn.servers.KafkaTopics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs one job from Kafka to Kafka on Flink and then on two agents of Cairn, and compares what the
 * Prometheus reporter serves after the job has worked off the same topic.
 */
@Tag("full")
class SameMetricsIT {
  private static final int RECORDS = 600;
  private static final String OPERATOR = "flink_taskmanager_job_task_operator_";
  private static final String CHECKPOINTS = "flink_jobmanager_job_numberOfCompletedCheckpoints";
  private static final Path EXCUSES = Path.of("src/test/resources/missing-series.txt");

  private static List<Series> ofFlink;
  private static List<Series> ofCairn;

  @BeforeAll
  static void runOnBothEngines(@TempDir Path directory) throws Exception {
    Installation installed = new Installation(directory);
    try (KafkaServer broker = KafkaServer.start(directory);
        KafkaTopics topics = new KafkaTopics(broker)) {
      for (String topic : List.of("in", "of-flink", "of-cairn")) {
        topics.create(topic, 2);
      }
      for (int number = 0; number < RECORDS; number++) {
        topics.write("in", Integer.toString(number));
      }
      List<Integer> port = FreePorts.find(1);
      try (ChildProcess flink = installed.startOnFlink(program(broker, "of-flink", port))) {
        ofFlink = scrapeWhenDone(port, flink::described);
      }
      List<Integer> ports = FreePorts.find(2);
      try (FlinkCluster cluster = installed.cluster("metrics").agents(2, 1).start()) {
        installed.startOnCairn(cluster, "counts", program(broker, "of-cairn", ports));
        ofCairn = scrapeWhenDone(ports, () -> cluster.cairn("job", "logs", "counts"));
        assertThat(cluster.job("counts").attempt()).isEqualTo(1);
      }
    }
  }

  @Test
  void cairnHasEachSeriesOfFlinkThatTheListDoesNotExcuse() throws IOException {
    SortedSet<String> missing = missing();
    for (String excuse : excuses()) {
      assertThat(missing.removeIf(series -> nameOf(series).matches(excuse)))
          .as("%s still excuses a series", excuse)
          .isTrue();
    }
    assertThat(missing).isEmpty();
  }

  @Test
  void noSeriesAboutRecordsBackpressureWatermarksLagOrCheckpointsIsMissing() {
    for (String subject : List.of("records", "backpressure", "watermark", "lag", "checkpoint")) {
      String pattern = "(?i).*" + subject + ".*";
      assertThat(shapes(ofFlink)).anyMatch(series -> nameOf(series).matches(pattern));
      assertThat(missing()).noneMatch(series -> nameOf(series).matches(pattern));
    }
  }

  @Test
  void theCountersOfRecordsAgreeForEachSubtaskAndOperator() {
    assertThat(sum(ofFlink, OPERATOR + "numRecordsSend")).isEqualTo(RECORDS * 2 / 3);
    String names = "numRecords(In|Out|Send)(Errors)?";
    assertThat(values(ofCairn, names)).isEqualTo(values(ofFlink, names));
  }

  @Test
  void theWatermarksTheOffsetsAndTheLagAgree() {
    String names = "current(In|Out)putWatermark|(current|committed)Offset|pendingRecords";
    assertThat(values(ofCairn, names)).isNotEmpty().isEqualTo(values(ofFlink, names));
  }

  private static Program program(KafkaServer broker, String output, List<Integer> ports) {
    return new Program(
        KafkaCounts.class,
        ClassPaths.jars("flink-connector-kafka-", "kafka-clients-"),
        Map.of(
            "parallelism.default",
            "2",
            "execution.checkpointing.interval",
            "1s",
            "metrics.reporter.prom.factory.class",
            "org.apache.flink.metrics.prometheus.PrometheusReporterFactory",
            "metrics.reporter.prom.port",
            ports.stream().map(String::valueOf).collect(joining(","))),
        List.of(broker.address(), "in", output));
  }

  /** Waits for the last output, for the commit of the offsets, and for three more checkpoints. */
  private static List<Series> scrapeWhenDone(List<Integer> ports, Supplier<String> log)
      throws Exception {
    FlinkCluster.await(
        () -> "the job has read the topic and written its output: " + log.get(),
        () -> sum(Series.scrape(ports), OPERATOR + "numRecordsSend") >= RECORDS * 2 / 3);
    String committed = OPERATOR + "KafkaSourceReader_topic_partition_committedOffset";
    FlinkCluster.await(
        () -> "the job has committed its offsets: " + log.get(),
        () -> sum(Series.scrape(ports), committed) == RECORDS);
    double before = sum(Series.scrape(ports), CHECKPOINTS);
    FlinkCluster.await(
        () -> "the job completes checkpoints: " + log.get(),
        () -> sum(Series.scrape(ports), CHECKPOINTS) >= before + 3);
    return Series.scrape(ports);
  }

  private static double sum(List<Series> all, String name) {
    return all.stream().filter(one -> one.name().equals(name)).mapToDouble(Series::value).sum();
  }

  private static SortedSet<String> missing() {
    SortedSet<String> missing = shapes(ofFlink);
    missing.removeAll(shapes(ofCairn));
    return missing;
  }

  /** Returns the name, the owner and the label names of each series of a job, task or operator. */
  private static SortedSet<String> shapes(List<Series> all) {
    return all.stream()
        .filter(one -> one.name().matches("flink_(job|task)manager_job_.*"))
        .map(one -> identity(one) + " " + one.labels().keySet())
        .collect(toCollection(TreeSet::new));
  }

  private static SortedMap<String, Double> values(List<Series> all, String lastWord) {
    SortedMap<String, Double> values = new TreeMap<>();
    all.stream()
        .filter(one -> one.name().matches(".*_(" + lastWord + ")"))
        // The committer's input is not the job's records, but some messages for each checkpoint.
        .filter(one -> !identity(one).matches(".*_numRecordsIn .* out:_Committer \\d"))
        .forEach(one -> values.merge(identity(one), one.value(), Double::sum));
    return values;
  }

  private static String identity(Series series) {
    return String.join(
        " ",
        series.name(),
        series.label("task_name"),
        series.label("operator_name"),
        series.label("subtask_index"));
  }

  private static String nameOf(String shape) {
    return shape.substring(0, shape.indexOf(' '));
  }

  private static List<String> excuses() throws IOException {
    return Files.readAllLines(EXCUSES).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }
}
