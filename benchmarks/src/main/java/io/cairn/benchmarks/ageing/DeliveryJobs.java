package io.cairn.benchmarks.ageing;

import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.LibraryRef;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.formats.Csv;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;
import io.cairn.localcluster.JobHandle;
import io.cairn.servers.KafkaServer;
import io.cairn.servers.KafkaTopics;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.Producer;
import org.postgresql.Driver;

/**
 * Drives a {@link DeliveryJob} for Kafka and one for PostgreSQL, which are never restarted. Each of
 * their checkpoints adds a block to an outbox and removes one. Their snapshots are compared with
 * those of fresh copies, under the same load. Only one thread at a time may use an instance.
 */
final class DeliveryJobs implements Closeable {
  private static final String KAFKA = "kafka";
  private static final String DATABASE = "database";
  private static final long INTERVAL_MILLIS = 40;

  /** A fresh job takes this many checkpoints before it is compared. */
  private static final int FRESH_CHECKPOINTS = 40;

  /** This is added to both durations, because a thread's wait for a processor can take as long. */
  private static final double NOISE_MILLIS = 5;

  private final AgeingCluster cluster;
  private final OutputTable table;
  private final KafkaServer broker;
  private final KafkaTopics topics;
  private final List<LibraryRef> libraries = new ArrayList<>();
  private final Map<String, JobHandle> old = new TreeMap<>();
  private final Map<String, String> sinkOfRun = new TreeMap<>();
  private String jar = "";
  private long databaseAttempts = 1;

  /** Starts a broker, and no job yet. */
  DeliveryJobs(AgeingCluster cluster, OutputTable table) throws IOException {
    this.cluster = cluster;
    this.table = table;
    this.broker = KafkaServer.start(cluster.directory("kafka"));
    this.topics = new KafkaTopics(broker);
  }

  /** Submits the two jobs that run until the end, and returns them. */
  List<JobHandle> start() throws Exception {
    Path jars = cluster.directory("delivery");
    for (Class<?> member :
        List.of(Database.class, Csv.class, Driver.class, Kafka.class, Producer.class)) {
      libraries.add(cluster.uploadLibraryOf(member));
    }
    jar = cluster.admin().uploadJar(JobJars.pack(DeliveryJob.class, 0, jars)).sha256();
    for (String sink : List.of(KAFKA, DATABASE)) {
      old.put(sink, submit("to-" + sink, sink));
    }
    old.values().forEach(job -> job.awaitCompletedCount(1));
    return List.copyOf(old.values());
  }

  private JobHandle submit(String run, String sink) throws Exception {
    if (sink.equals(KAFKA)) {
      topics.create(run, 1);
    }
    sinkOfRun.put(run, sink);
    String address = sink.equals(KAFKA) ? broker.address() : table.url();
    var code =
        new JobCode(jar, DeliveryJob.class.getName(), Map.of("run", run, sink, address), libraries);
    GraphInfo graph = Objects.requireNonNull(cluster.admin().plan(code).graph());
    Map<String, Long> settings = Map.of("intervalMillis", INTERVAL_MILLIS);
    return JobHandle.submit(
            cluster::admin, new JobRequest(run, code, graph, settings, Restore.FRESH))
        .within(AgeingCluster.BOUND);
  }

  int submitted() {
    return sinkOfRun.size();
  }

  /** Returns how often a task of the sink for the database has started. */
  long databaseAttempts() {
    return databaseAttempts;
  }

  /** Samples how long the old jobs take for their snapshots, relative to fresh ones. */
  void sampleDurations(Sample sample) throws Exception {
    for (Map.Entry<String, JobHandle> job : old.entrySet()) {
      JobHandle fresh = submit("fresh-to-" + job.getKey() + "-" + submitted(), job.getKey());
      fresh.awaitCompletedCount(FRESH_CHECKPOINTS);
      double ratio = snapshotMillis(job.getValue()) / snapshotMillis(fresh);
      sample.put(Quantity.SNAPSHOT_TIME, job.getValue().name(), ratio);
      fresh.drain();
      databaseAttempts += job.getKey().equals(DATABASE) ? fresh.attempt() : 0;
    }
  }

  private static double snapshotMillis(JobHandle job) throws InterruptedException {
    return VisitsJobs.median(job, CheckpointInfo::maxLocalMillis) + NOISE_MILLIS;
  }

  /** Ends the jobs, and checks their output. Returns the number of records. */
  long finish(BenchReport report) throws Exception {
    for (JobHandle job : old.values()) {
      if (job.attempt() != 1) {
        throw new AssertionError(job.name() + " has restarted: " + job.info().reason());
      }
      report.setting("of the job " + job.name(), job.info().counts().completed());
      job.drain();
    }
    long count = 0;
    for (Map.Entry<String, String> run : sinkOfRun.entrySet()) {
      String name = run.getKey();
      List<String> found =
          run.getValue().equals(KAFKA) ? topics.committed(name) : table.numbers(name);
      // A job without any output is wrong too.
      List<String> expected =
          LongStream.range(0, Math.max(1, found.size())).mapToObj(Long::toString).toList();
      ExactOutput.requireLines(name, expected, found);
      count += found.size();
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    topics.close();
    broker.close();
  }
}
